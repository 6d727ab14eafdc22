/**
 * 12.6 needs four functions that have checks of their own. A function has a slip if it fails its own check, and is right
 * far from any border. The reference's then takes its place in 12.6, so that the slip is charged once.
 */
import type { Check, Parts } from '#checkpoint';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import type { Memory } from '../given.ts';
import { functionsOf, unroundedQuorum, type AgentRules } from '../parts.ts';
import { acceptCheck, fixedCounts } from './accepting.ts';
import { FIXED_CRASHES, silenceCheck } from './crashes.ts';
import { FIXED_SIZES, quorumCheck } from './quorums.ts';
import { series, STATES, votesIn } from './states.ts';
import { fixedNews, vouchCheck } from './vouching.ts';

const { a, b } = STATES;
const [SELF, QUORUM] = [9, 7];

/** Of ten members, the agent and one more have voted for `b`, and so many for `a`. Nothing is frozen. */
const memoryWith = (votes: number): Memory => ({
  states: [b, a],
  votes: votesIn(`${SELF}b 1b ${series('a', 0, votes)}`),
  vouched: b,
});

interface Tested {
  readonly name: keyof AgentRules;
  readonly check: Check;
  /** Inputs that this check has under every seed. */
  inputs(): readonly unknown[];
  hasTheIdea(parts: Parts): boolean;
}

const TESTED: readonly Tested[] = [
  {
    name: 'votesMin',
    check: quorumCheck,
    inputs: () => FIXED_SIZES,
    hasTheIdea: (parts) => Math.abs(unroundedQuorum(parts, 100) - 67) <= 2,
  },
  {
    name: 'vouch',
    check: vouchCheck,
    inputs: fixedNews,
    hasTheIdea(parts) {
      const { vouch } = functionsOf(parts);
      return vouch({ states: [b], votes: [] }) === b && vouch(memoryWith(5)) !== a;
    },
  },
  {
    name: 'accepts',
    check: acceptCheck,
    inputs: fixedCounts,
    hasTheIdea(parts) {
      const { accepts } = parts['agent'] as unknown as AgentRules;
      const [early, ...late] = [1, 7, 8, 9].map((votes) => accepts(memoryWith(votes), QUORUM));
      return !early && late.includes(a);
    },
  },
  {
    name: 'tells',
    check: silenceCheck,
    inputs: () => FIXED_CRASHES,
    hasTheIdea: (parts) => functionsOf(parts).tells(memoryWith(9), SELF).length >= QUORUM,
  },
];

/** Code that throws has not passed. What it prints is not shown. */
const passes = (test: () => boolean): boolean => {
  try {
    return quietly(test);
  } catch {
    return false;
  }
};

/** The names of the functions that have a slip. */
export const slipsIn = (load: () => Parts): readonly (keyof AgentRules)[] =>
  TESTED.filter((tested) => {
    const { check } = tested;
    const parts = load();
    const isRight = (input: unknown): boolean => !check.judge(input, check.observe(parts, input));
    return passes(() => tested.hasTheIdea(load())) && !passes(() => tested.inputs().every(isRight));
  }).map(({ name }) => name);
