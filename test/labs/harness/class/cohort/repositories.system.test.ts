/** The versions in a student's repository over several runs, and commit times that an earlier run contradicts. */
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { takeAll } from '#labs/harness/class/cohort/entrants.ts';
import { flagsIn } from '#labs/harness/class/cohort/flags.ts';
import { withReadings } from '#labs/harness/class/cohort/readings.ts';
import { bestVersionOf } from '#labs/harness/class/cohort/versions/best.ts';
import { withCandidates } from '#labs/harness/class/cohort/versions/find.ts';
import { keepVersions } from '#labs/harness/class/cohort/versions/kept.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { CLASS, commit, gitAt, writeFiles } from '../classes.ts';

afterAll(cleanUp);

const [LAB] = labsNamed('02');
const at = (day: number, hour = 9) => new Date(Date.UTC(2026, 2, day, hour)).toISOString();
const TERM = { ...CLASS, due: at(5), penalty: { percentPerDay: 10 } };

let [download, out, ann] = ['', '', ''];
let history;
beforeEach(() => {
  [download, out] = [temporary(), temporary()];
  ann = join(download, 'ann');
  history = { punctual: [], late: [], readings: [] };
});

/** Commits a program that earns the points with which its text begins. */
const work = (text: string, time: string) => commit(ann, { [`${LAB.name}/frames.ts`]: text }, time);
const git = (time: string, words: string) => gitAt(time, ann, ...words.split(' '));

const run = async ({ decisions = [], student = {}, classFile = TERM } = {}) => {
  const list = [{ name: 'ann', also: [], ...student }];
  const request = { folder: { path: download }, labs: [LAB], list, classFile };
  const taken = await takeAll(request, temporary());
  const decided = { ...taken, entrants: [{ ...taken.entrants[0], decisions }] };
  const { entrants, readings } = await withReadings(decided, history.readings);
  history = { ...keepVersions(out, entrants, history), readings };
  const records = [...history.punctual, ...history.late];
  const all = await withCandidates(entrants, records, out, temporary());
  const graded = [];
  const best = await bestVersionOf(all.entrants[0], LAB, classFile.penalty, (each) => {
    const folder = each.taken.folderOf(LAB);
    graded.push(folder ? readFileSync(join(folder, 'frames.ts'), 'utf8') : '0');
    return Promise.resolve({ points: Number.parseInt(graded.at(-1)), pointsMax: 100, checks: [] });
  });
  const flags = flagsIn(all)(best.entrant, { labs: [best.result] });
  return {
    graded,
    isEmpty: flags.some(({ empties = [] }) => empties.length > 0),
    notes: flags.map(({ text }) => text).join('; '),
  };
};

it('grades the last version of each day, until no other can win', async () => {
  work('99', at(4));
  work('50', at(5));
  work('60', at(5, 10));
  work('70', at(6));
  work('100', at(7));
  work('100 // tidied', at(8));
  const { graded, notes } = await run();
  expect(graded).toEqual(['50', '70', '100']);
  expect(notes).toMatch(/^2 days late.* 20%; an earlier version counts, with 100 points less 20%/);
});

it('keeps a late version that the student has removed from the history', async () => {
  work('100', at(6));
  await run();
  rmSync(ann, { recursive: true });
  work('100 // tidied', at(20));
  expect(await run()).toMatchObject({ graded: ['100'], isEmpty: false });
});

it.each([
  ['new work', () => work('100', at(4)), /did not find this work/],
  [
    'an amended commit',
    () => [
      writeFiles(ann, { [`${LAB.name}/frames.ts`]: '100' }),
      git(at(9), 'commit -a --amend -m x'),
    ],
    /did not find this work/,
  ],
  ['new work below a late commit', () => [work('100', at(4)), work('0', at(9))], /did not find/],
])('does not believe a punctual time of %s, in any later run', async (_, act, note) => {
  work('50', at(3));
  await run();
  act();
  for (const _ of ['first', 'second'])
    expect(await run()).toMatchObject({ isEmpty: true, notes: expect.stringMatching(note) });
});

it('does not believe an earlier time for the same work', async () => {
  work('100', at(9));
  await run();
  git(at(9), `commit --amend -m x --date=${at(6)}`);
  expect(await run()).toMatchObject({ isEmpty: true, notes: expect.stringMatching(/later time/) });
});

it("notices work in a repository that had no commit, and ends with the teacher's decision", async () => {
  writeFiles(ann, {});
  git(at(1), 'init');
  await run();
  work('100', at(4));
  expect((await run()).isEmpty).toBe(true);
  for (const decision of [{ due: at(5) }, { points: 80 }]) {
    const decisions = [{ labs: [LAB], text: '', ...decision }];
    expect([(await run({ decisions })).isEmpty, (await run({ decisions })).isEmpty]).toEqual([
      false,
      false,
    ]);
  }
  expect((await run({ student: { handedIn: at(4) } })).isEmpty).toBe(false);
});

it.each([
  ['a branch that is merged later', () => git(at(9), 'merge other')],
  ['squashed commits', () => [git(at(9), 'reset --soft HEAD~'), git(at(9), 'commit --amend -m x')]],
  ['late work', () => work('100 // late', at(7))],
])('believes %s', async (_, act) => {
  work('40', at(2));
  work('50', at(3));
  git(at(4), 'switch -c other');
  work('100', at(4));
  git(at(4), 'switch -');
  await run();
  act();
  expect((await run()).isEmpty).toBe(false);
});

it('believes work that the deadline had not come for at the earlier run', async () => {
  work('50', at(3));
  await run({ classFile: { ...TERM, due: '2999-01-01T00:00:00Z' } });
  work('100', at(4));
  expect(await run()).toMatchObject({ graded: ['100'], isEmpty: false });
});
