/** The rules of 04.7 and the figure of the lab, as the grader reports them. */
import { expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { grade } from '#labs/harness/grading/grade.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';
import { mutants } from '#solutions/lab-04-trust-gate/mutants/mutants.ts';

const lab = findLab('04')!;

/** Grades the solution with the mistakes of these mutants. */
const resultOf = async (names: readonly string[], seed = '1') => {
  const edits = names.flatMap((name) => mutants.find((each) => each.name === name)!.edits);
  const terms = { seed, ownSeed: seed, checks: ['04.7'], withProgress: true };
  const { checks } = await grade({
    lab,
    subject: 'solution',
    folder: solutionOf(lab),
    edits,
    ...terms,
  });
  return checks[0]!;
};

it.each([
  [['friends-never-leave'], ['memory is bounded']],
  [['forgets-the-silent'], ['strangers share a limit']],
  [['clears-a-large-map'], ['strangers share a limit']],
  [['idle-friends-stay'], ['idle peers make room']],
  [['once-a-stranger'], ['friends get no extra tokens']],
  [['friend-pays-for-strangers'], ['friends get through']],
  [
    ['forgets-the-silent', 'idle-friends-stay'],
    ['strangers share a limit', 'idle peers make room'],
  ],
  [['full-is-full'], ['idle peers make room', 'friends get through']],
])('%j breaks only %j', async (names, broken) => {
  const { rules = [] } = await resultOf(names);
  expect(rules).toHaveLength(5);
  expect(rules.filter(({ holds }) => !holds).map(({ name }) => name)).toEqual(broken);
});

it.each(['1', 'other'])('has the same figure under the seed %s', async (seed) => {
  const { figure } = await resultOf([], seed);
  expect(figure).toMatchObject({ value: 183, reference: 195, better: 'more' });
});
