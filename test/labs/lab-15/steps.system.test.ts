/** The page of lab 15 is four steps. Each can be passed without the next, and its two runs are real. */
import { afterAll, describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { grade, replay, stop } from '#labs/harness/grading/grade.ts';
import { writeToken } from '#labs/harness/grading/token.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { sectionOf } from '#test/docs/manual/page.ts';
import { afterStep, editsOf } from './unwritten.ts';

const lab = findLab('lab-15-replicated-log');
const seed = 'steps';
const terms = { lab, subject: 'mine', folder: `solutions/${lab.name}`, seed, ownSeed: seed };

/** The input that each step shows, and the mutant of its first run. */
const SHOWN = [
  ['15.2', 1, 'votes-for-all'],
  ['15.5', 3, 'heartbeat-without-check'],
  ['15.9', 0, 'figure-8'],
  ['15.10', 1, 'no-sessions'],
];

afterAll(stop);

it('charges two mistakes once each, and the first does not hide the second', async () => {
  const { checks } = await grade({
    ...terms,
    edits: ['vote-in-memory', 'figure-8'].flatMap(editsOf),
  });
  expect(checks.filter(({ verdict }) => verdict !== 'pass').map(({ id }) => id)).toEqual([
    '15.4',
    '15.9',
  ]);
});

describe('a slip that no scene of its check shows', () => {
  const edit = inFile('raft.ts');
  const keepsVotes = [
    ...edit("role = 'candidate';", "if (role === 'candidate') votes.clear();\nrole = 'candidate';"),
    ...edit('votes = new Set([self]);', 'votes.add(self);'),
  ];

  it.each([
    ['is charged once', [], ['15.2']],
    ['is charged once beside a mistake in every run', editsOf('vote-in-memory'), ['15.2', '15.4']],
  ])('%s', async (_, more, failing) => {
    const { checks } = await grade({ ...terms, seed: '1', edits: [...keepsVotes, ...more] });
    expect(checks.filter(({ verdict }) => verdict !== 'pass').map(({ id }) => id)).toEqual(failing);
    expect(checks.find(({ id }) => id === '15.9').leftOut.reportedBy).toContain(failing.at(-1));
  });
});

describe.each(lab.steps.map((step, index) => ({ ...step, index })))(
  '$title',
  ({ title, index }) => {
    const section = sectionOf(`labs/${lab.name}/README.md`, `Step ${index + 1}: ${title}`);
    const [check, input, mutant] = SHOWN[index];

    it('passes with its own rules alone, and earns no points of a later step', async () => {
      const { checks } = await grade({ ...terms, edits: afterStep(index) });
      const idsOf = (wanted) =>
        checks
          .filter(({ verb, verdict }) => verb === 'implement' && verdict === wanted)
          .map(({ id }) => id);
      expect(idsOf('pass')).toEqual(lab.steps.slice(0, index + 1).flatMap((step) => step.checks));
      expect(idsOf('fail')).toEqual(title === 'Replication' ? lab.steps[2].checks : []);
    });

    it.each([
      ['fail', 0, editsOf(mutant)],
      ['pass', 1, afterStep(index)],
    ])('quotes a run with the verdict %s', async (verdict, block, edits) => {
      const quoted = [...section.matchAll(/```text\n(.*?)\n```/gs)][block][1].split('\n');
      const token = writeToken({ check, seed, choices: [input], code: '000000' });
      const run = await replay(token, { ...terms, edits });
      expect(run.verdict).toBe(verdict);
      for (const { text } of run.events) if (text === quoted[0]) quoted.shift();
      expect(quoted).toEqual([]);
    });
  },
);
