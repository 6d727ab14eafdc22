/** The page of lab 15 is four steps. Each can be passed without the next, and its two runs are real. */
import { describe, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { describeSteps, termsFor } from '../steps.ts';
import { afterStep, editsOf } from './unwritten.ts';

const lab = findLab('lab-15-replicated-log');
const terms = termsFor(lab);

describeSteps(terms, [
  { shown: ['15.2', 1], failing: editsOf('votes-for-all'), done: afterStep(0) },
  {
    shown: ['15.5', 3],
    failing: editsOf('heartbeat-without-check'),
    done: afterStep(1),
    failsLater: lab.steps[2].checks,
  },
  { shown: ['15.9', 0], failing: editsOf('figure-8'), done: afterStep(2) },
  { shown: ['15.10', 1], failing: editsOf('no-sessions'), done: afterStep(3) },
]);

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
