/** What the teacher is told about the members of a team: decisions for only one of them, and shared code. */
import { expect, it } from 'vitest';
import { flagsIn } from '#labs/harness/class/cohort/flags.ts';
import { withSimilarFlags } from '#labs/harness/class/cohort/similar.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { CLASS } from '../classes.ts';

const labs = labsNamed('02');
const [dan, eve, zoe] = ['dan', 'eve', 'zoe'].map((name) => ({ name }));
const taken = { submission: { files: {} }, seedOf: () => undefined, doubtsOf: () => [] };
const entrantOf = (student, partners, decisions = []) => ({
  student,
  partners,
  decisions,
  taken,
  own: [],
  disputed: [],
  flags: [],
});

const [OVERRIDE, EXTENSION] = [{ points: 50 }, { due: '2026-03-08T23:59:00' }];

it.each([
  [[OVERRIDE], [], ['the override does not apply to eve']],
  [[EXTENSION], [], ['the extension does not apply to eve']],
  [[EXTENSION], [{ due: '2026-03-07T23:59:00' }], ['the extension does not apply to eve']],
  [[OVERRIDE, EXTENSION], [{ points: 70 }, EXTENSION], []],
  [[], [OVERRIDE, EXTENSION], []],
])("with %j for dan and %j for eve, dan's notes are %j", (ofDan, ofEve, notes) => {
  const rows = (decisions) => decisions.map((decision) => ({ labs, ...decision }));
  const entrants = [entrantOf(dan, [eve], rows(ofDan)), entrantOf(eve, [dan], rows(ofEve))];
  const grade = { labs: [{ checks: [] }] };
  const flags = flagsIn({ labs, classFile: CLASS, entrants })(entrants[0], grade);
  expect(flags.filter(({ kind }) => kind === 'team').map(({ text }) => text)).toEqual(
    notes.map((note) => expect.stringContaining(note)),
  );
});

it('takes shared code for a copy only outside the team', () => {
  const all = [entrantOf(dan, [eve]), entrantOf(eve, [dan]), entrantOf(zoe, [])];
  const notesIf = (students) =>
    withSimilarFlags(all, [{ lab: labs[0], students, share: 1 }]).map(({ flags }) =>
      flags.map(({ text }) => text.replace('lab 02 has the same structure as the work of ', '')),
    );
  expect(notesIf(all.slice(0, 2))).toEqual([[], [], []]);
  expect(notesIf(all)).toEqual([['zoe (100%)'], ['zoe (100%)'], ['dan and eve (100%)']]);
});
