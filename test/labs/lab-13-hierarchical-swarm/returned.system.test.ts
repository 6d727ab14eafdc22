/** What `groups` returns and how long it needs: strange results are the learner's mistakes, and never a defect of the kit. */
import { expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import type { Check } from '#labs/checkpoint.ts';
import { gradeSeeds } from '#labs/harness/matrix/grade-seeds.ts';
import { inFile } from '#labs/harness/matrix/mutant.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';
import { createRandom } from '#reference/sim/random.ts';
import { GROUPS_LOOP } from '#solutions/lab-13-hierarchical-swarm/mutants/mutants.ts';
import * as solution from '#solutions/lab-13-hierarchical-swarm/overlay.ts';

const lab = findLab('13')!;
const { checks } = await lab.checkpoint();

/** The checks that look at what a function returns. */
const LOOKING = {
  groups: ['13.1', '13.7'],
  ambassadors: ['13.2'],
  levels: ['13.3', '13.4'],
  design: ['13.5', '13.6'],
};

const STRANGE = [
  undefined,
  [],
  [[]],
  [[[]]],
  Object.assign([], { 1: [0, 1] }),
  Object.assign([], { 1: [[0, 1]] }),
  [Number.NaN],
  [[Number.NaN]],
  [[[-1]]],
  [1e9],
  [[1e9]],
  [[[0, 1e9]]],
  [[[0], [], [1]], [[0, 1]]],
  { size: 1e9, ambassadors: 1e9 },
];

/** Whether a check finds fault with it. It refuses it at once, or judges it after its way as JSON. */
const isRefused = (check: Check, overlay: object): boolean => {
  const random = createRandom('strange');
  return check.inputs({ random, own: random }).some((input) => {
    let seen: string;
    try {
      seen = JSON.stringify(check.observe({ overlay: { ...overlay } }, input));
    } catch (error) {
      expect(error).toBeInstanceOf(TypeError);
      expect(String(error)).toMatch(
        /(groups|ambassadors|levels|design) must return .+, and returned/,
      );
      return true;
    }
    return check.judge(input, JSON.parse(seen)) !== undefined;
  });
};

it.each(Object.entries(LOOKING))('finds fault with strange results of %s', (name, ids) => {
  for (const value of STRANGE) {
    const overlay = { ...solution, [name]: () => value };
    const refusing = checks
      .filter(({ id }) => ids.includes(id))
      .filter((check) => isRefused(check, overlay));
    expect(refusing.length, `${name} returns ${JSON.stringify(value)}`).toBeGreaterThan(0);
  }
});

const resultsFor = async (groups: string) => {
  const edits = inFile('overlay.ts')(GROUPS_LOOP, groups);
  const target = { lab, subject: 'mutant', folder: solutionOf(lab), edits };
  const [result] = await gradeSeeds(target, { checks, seeds: ['1'], untilFirst: false });
  return result!.checks;
};

it('shows the holes in a list', async () => {
  const byNumber = `const made: number[][] = [];
  for (const member of members) (made[Math.floor(member / size)] ??= []).push(member);
  if (size > 0) return made;`;
  expect((await resultsFor(byNumber))[0]).toMatchObject({
    id: '13.1',
    verdict: 'fail',
    reason: expect.stringContaining(
      'groups must return a list of groups, and returned [undefined,undefined,undefined,[7]',
    ),
  });
});

it('fails only 13.7 for a list that is moved once for each group, however fast that is', async () => {
  const moving = `for (let at = 0; at < members.length; at += size) all.unshift(members.slice(at, at + size));`;
  expect((await resultsFor(moving)).filter(({ verdict }) => verdict !== 'pass')).toMatchObject([
    { id: '13.7', finding: { diagnosis: 'work-grows-too-fast' } },
  ]);
});
