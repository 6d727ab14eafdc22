/**
 * Lists the four functions that check 12.6 of lab 12 (swarm consensus) uses, and that have their own checks. If one has
 * a slip (a small mistake), the reference's function replaces it, so that the slip costs points only once.
 */
import type { Replaceable } from '#checkpoint';
import type { Memory } from '../given.ts';
import { functionsOf, unroundedQuorum, type AgentRules } from '../parts.ts';
import { series, STATES, votesIn } from './states.ts';

const { a, b } = STATES;
const [SELF, QUORUM] = [9, 7];

/**
 * Makes the memory of one of ten members. It has two votes for `b`, including the agent's own, and `votes` votes for
 * `a`. Nothing is frozen.
 */
const memoryWith = (votes: number): Memory => ({
  states: [b, a],
  votes: votesIn(`${SELF}b 1b ${series('a', 0, votes)}`),
  vouched: b,
});

export const AGENT_RULES: readonly Replaceable[] = [
  {
    file: 'quorum.ts',
    symbols: ['votesMin'],
    checks: ['12.1'],
    hasTheIdea: (parts) => Math.abs(unroundedQuorum(parts, 100) - 67) <= 2,
  },
  {
    file: 'agent.ts',
    symbols: ['vouch'],
    checks: ['12.2'],
    hasTheIdea(parts) {
      const { vouch } = functionsOf(parts);
      return vouch({ states: [b], votes: [] }) === b && vouch(memoryWith(5)) !== a;
    },
  },
  {
    file: 'agent.ts',
    symbols: ['accepts'],
    checks: ['12.3'],
    hasTheIdea(parts) {
      const { accepts } = parts['agent'] as unknown as AgentRules;
      const [early, ...late] = [1, 7, 8, 9].map((votes) => accepts(memoryWith(votes), QUORUM));
      return !early && late.includes(a);
    },
  },
  {
    file: 'agent.ts',
    symbols: ['tells'],
    checks: ['12.5'],
    hasTheIdea: (parts) => functionsOf(parts).tells(memoryWith(9), SELF).length >= QUORUM,
  },
];
