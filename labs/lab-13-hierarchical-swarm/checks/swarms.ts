/** Defines the swarm sizes and designs with which the checks of lab 13 (hierarchical swarm) call `levels`. */
import { around, combinations } from '#labs/harness/checks/awkward.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import { rankBy, type Design } from '../given.ts';
import type { Functions } from '../parts.ts';
import type { Levels } from '../swarm.ts';

export interface Asked extends Design {
  readonly agents: number;
  readonly seed: number;
  /** If set, `levels` is first called with these numbers and the same `rank`. */
  readonly earlier?: Design & { readonly agents: number };
  /** Whether the design is frozen, so that changing it throws. */
  readonly isFrozen?: boolean;
}

export const askedText = ({ agents, size, ambassadors, earlier }: Omit<Asked, 'seed'>): string =>
  `${counted(agents, 'agent')} in groups of ${size}, with ${counted(ambassadors, 'super-peer')} each${earlier ? `; the call before had the same rank, and ${askedText(earlier)}` : ''}`;

export const drawAsked = (random: Random, agentsMax: number): Asked => ({
  agents: 1 + random.integer(agentsMax),
  size: 2 + random.integer(30),
  ambassadors: 1 + random.integer(5),
  seed: random.integer(1_000_000),
});

/** Small swarms that fill one, two or three levels exactly, with one agent less and one more. */
const BORDERS: readonly Asked[] = combinations({
  agents: [...around(3), ...around(9), ...around(27)],
  size: [3],
  ambassadors: [1, 2, 4],
  seed: [1],
});

/**
 * A grid of small swarms, and larger ones at round numbers that a program may have hard-coded instead of reading the
 * design.
 */
const SWEPT: readonly Asked[] = [
  ...combinations({
    agents: [1, 2, 3, 4, 5, 6, 9, 17],
    size: [1, 2, 4],
    ambassadors: [1, 2, 3],
    seed: [2],
  }),
  ...combinations({ agents: [100, 101, 201], size: [1, 10, 100], ambassadors: [1, 5], seed: [3] }),
  { agents: 1_001, size: 2, ambassadors: 2, seed: 4 },
];

/** Whether `npm run swarm` accepts these numbers. */
export const isPossible = ({ agents, size, ambassadors }: Asked): boolean =>
  2 <= size && size <= agents && ambassadors <= size;

/** Swarms in which every group is full. The last one has large upper levels. */
export const PLAIN: readonly Asked[] = [
  { agents: 200, size: 5, ambassadors: 2, seed: 1 },
  { agents: 3_000, size: 10, ambassadors: 2, seed: 1 },
  { agents: 10_000, size: 50, ambassadors: 25, seed: 1 },
];

/** The edge cases that `npm run swarm` accepts. */
export const FIXED: readonly Asked[] = [...BORDERS, ...SWEPT].filter(isPossible);

/** Swarms that `npm run swarm` refuses, or in which every agent is a super-peer. */
export const DEGENERATE: readonly Asked[] = [
  ...[...SWEPT, ...BORDERS].filter((each) => !isPossible(each) || each.ambassadors === each.size),
  { agents: 10_001, size: 50, ambassadors: 50, seed: 5 },
];

export const levelsOf = ({ levels }: Functions, asked: Asked): Levels => {
  const rank = rankBy(asked.seed);
  const call = ({ agents, size, ambassadors }: Omit<Asked, 'seed'>): Levels =>
    levels(
      agents,
      asked.isFrozen ? Object.freeze({ size, ambassadors }) : { size, ambassadors },
      rank,
    );
  if (asked.earlier) call(asked.earlier);
  return call(asked);
};

/** Formats levels like `200 groups, 10 groups, 1 group`, the lowest first. */
export const levelsText = (levels: Levels): string =>
  levels.map((groups) => counted(groups.length, 'group')).join(', ');
