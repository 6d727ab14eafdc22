/**
 * Check 13.3 of lab 13 (hierarchical swarm) tests `levels`: the lowest level must have all agents, and each higher
 * level exactly the super-peers of the level below.
 */
import { LEVELS_MAX } from '#contracts/hierarchy.ts';
import {
  check,
  type Check,
  type Finding,
  type Parts,
  type Probe,
  type TraceLine,
} from '#checkpoint';
import type { Growth } from '#labs/harness/checks/growth.ts';
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { rankBy, type Group } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';
import { membersIn, type Levels } from '../swarm.ts';
import { haveSameMembers } from './ambassadors.ts';
import { agentsFrom, listText } from './groups.ts';
import { unreachedIn } from './reach.ts';
import { AMBASSADORS, GROUPS } from './slips.ts';
import { BEYOND_SHORT_STACK, overflowsShortStack } from './stack.ts';
import {
  askedText,
  DEGENERATE,
  drawAsked,
  FIXED,
  isPossible,
  levelsOf,
  levelsText,
  PLAIN,
  type Asked,
} from './swarms.ts';
import { slowGrowthOf, whyTooSlow } from './work.ts';

export interface Seen {
  readonly levels: Levels;
  /** An agent that does not reach the highest level with any of the seeds that were tried. */
  readonly neverAtTop?: number;
  readonly rigged?: Election;
  /**
   * The counts (see `work.ts`) of a `groups` that is too slow. That function would run out of steps with this many
   * agents, so the input fails at once.
   */
  readonly slow?: Growth;
}

/** A group, and its members that are in the next level. */
interface Election {
  readonly level: number;
  readonly group: Group;
  readonly sent: Group;
}

const LARGE: Asked = { agents: BEYOND.bits16, size: 100, ambassadors: 5, seed: 1 };

const pairs = (count: number): Asked => ({ agents: 2 * count, size: 2, ambassadors: 1, seed: 1 });

/** This swarm is run only if the code overflows a nearly full stack with fewer groups (see `stack.ts`). */
const MANY_GROUPS = pairs(BEYOND.spread);

/** Each agent of this swarm reaches the highest level with a chance of 1 in 4 or more. */
const SAMPLED: Asked = { agents: 8, size: 2, ambassadors: 1, seed: 0 };
const SAMPLED_SEEDS = 100;
/** A fair choice is the same with all of these seeds less than once in a billion. */
const RIGGED_SEEDS = 30;
/** Larger swarms take too long for many seeds. */
const RIGGED_AGENTS_MAX = 250;

const electionsIn = (levels: Levels): readonly Election[] =>
  levels.slice(1).flatMap((above, level) => {
    const present = new Set(membersIn(above));
    return levels[level]!.map((group) => ({
      level,
      group,
      sent: group.filter((agent) => present.has(agent)),
    }));
  });

/**
 * Finds a group that has the same super-peers with every seed tried, although `ambassadors` chooses others. A
 * difference from `ambassadors` is not a mistake by itself, because each level may derive its own ranks.
 */
const riggedIn = (functions: Functions, asked: Asked, levels: Levels): Election | undefined => {
  const keyOf = (election: Election): string => JSON.stringify(election);
  const rank = rankBy(asked.seed);
  let suspects = electionsIn(levels).filter(
    ({ group, sent }) =>
      sent.length < group.length &&
      !haveSameMembers(sent, functions.ambassadors([...group], asked.ambassadors, rank)),
  );
  for (let step = 1; step <= RIGGED_SEEDS && suspects.length > 0; step++) {
    const other = levelsOf(functions, { ...asked, seed: asked.seed + step });
    const keys = new Set(electionsIn(other).map(keyOf));
    suspects = suspects.filter((each) => keys.has(keyOf(each)));
  }
  return suspects[0];
};

const neverAtTop = (functions: Functions): number | undefined => {
  const seeds = agentsFrom(0, SAMPLED_SEEDS);
  const top = new Set(
    seeds.flatMap((seed) =>
      levelsOf(functions, { ...SAMPLED, seed })
        .at(-1)!
        .flat(),
    ),
  );
  return agentsFrom(0, SAMPLED.agents).find((agent) => !top.has(agent));
};

/** The groups of a small level, or their number. */
const lineOf = (groups: readonly Group[], level: number): TraceLine => {
  const members = membersIn(groups).length;
  const text =
    members > 12 || groups.length === 0
      ? `${counted(groups.length, 'group')}, ${counted(members, 'member')}`
      : groups.map((group) => `[${group.join(', ')}]`).join(' ');
  return { text: `level ${level}: ${text}` };
};

type Mistake = Omit<Finding, 'input' | 'trace'> & {
  /** What a picture marks. */
  readonly spot?: { readonly level: number; readonly group?: Group | undefined };
};

const LOWEST: Pick<Mistake, 'spot' | 'expected' | 'because'> = {
  spot: { level: 0 },
  expected: 'each agent once in the lowest level',
  because: 'every agent needs a group of the lowest level, and a super-peer stays in its own',
};

const mistakeBelow = ({ agents }: Asked, lowest: readonly Group[]): Mistake | undefined => {
  const members = membersIn(lowest);
  const isPresent = new Uint8Array(agents);
  for (const agent of members) isPresent[agent] = 1;
  const saw = `the groups of the lowest level have ${counted(members.length, 'member')} together`;
  const missing = isPresent.indexOf(0);
  if (missing >= 0) {
    const headline = `Agent ${missing} is not in the lowest level`;
    return { diagnosis: 'missing-in-the-lowest-level', headline, saw, ...LOWEST };
  }
  if (members.length === agents) return undefined;
  const headline = 'The lowest level has agents that it should not have';
  return { diagnosis: 'too-many-in-the-lowest-level', headline, saw, ...LOWEST };
};

/** Finds a mistake in a level by comparing it with the level below. */
const mistakeAbove = (
  { ambassadors }: Asked,
  below: readonly Group[],
  groups: readonly Group[],
  level: number,
): Mistake | undefined => {
  const members = membersIn(groups);
  const present = new Set(members);
  const common = {
    diagnosis: 'not-the-ambassadors',
    because: 'a level has the super-peers of all groups below it, once each, and nobody else',
  };
  let total = 0;
  for (const group of below) {
    const sent = group.filter((agent) => present.has(agent));
    const right = Math.min(ambassadors, group.length);
    total += right;
    if (sent.length === right) continue;
    return {
      ...common,
      spot: { level: level - 1, group },
      headline: `A group of level ${level - 1} has ${counted(sent.length, 'member')} one level up, and should have ${right}`,
      saw: `of the group [${listText(group)}], level ${level} has [${listText(sent)}]`,
      expected: `${right}, its super-peers`,
    };
  }
  if (members.length === total) return undefined;
  return {
    ...common,
    spot: { level },
    headline: `Level ${level} has ${counted(members.length, 'member')}, and should have ${total}`,
    saw: `[${listText(members)}]`,
    expected: `the ${counted(total, 'super-peer')} of level ${level - 1}`,
  };
};

/** What is wrong with the members of these levels. */
export const mistakeIn = (asked: Asked, levels: Levels): Mistake | undefined => {
  if (levels.length > LEVELS_MAX) {
    return {
      diagnosis: 'too-many-levels',
      spot: { level: LEVELS_MAX, group: levels[LEVELS_MAX]![0] },
      headline: `There are ${levels.length} levels, and at most ${LEVELS_MAX} are allowed`,
      saw: levelsText(levels),
      expected: `at most ${LEVELS_MAX} levels`,
      because: 'an agent that is in every level makes one contact in each of them in every round',
    };
  }
  const [lowest = [], ...upper] = levels;
  const wrong = mistakeBelow(asked, lowest);
  if (wrong) return wrong;
  const large = lowest.find(({ length }) => length > asked.size);
  if (large && upper.length > 0) {
    return {
      diagnosis: 'lowest-group-too-large',
      spot: { level: 0, group: large },
      headline: `A group of the lowest level has ${large.length} members, and design.size is ${asked.size}`,
      saw: `[${listText(large)}]`,
      expected: `groups of at most ${asked.size}`,
      because: 'levels must work with every design that it is given, not only with your own',
    };
  }
  for (const [index, groups] of upper.entries()) {
    const mistake = mistakeAbove(asked, levels[index]!, groups, index + 1);
    if (mistake) return mistake;
  }
  return undefined;
};

const FORESEEN = {
  diagnosis: 'levels-ignore-the-seed',
  expected:
    'in each level, super-peers that are chosen with the given rank, or with ranks derived from it',
  because: 'nobody may know the super-peers of any level before the seed',
} as const;

const foreseenIn = ({ neverAtTop: never, rigged }: Seen): Mistake | undefined => {
  if (rigged) {
    return {
      ...FORESEEN,
      headline: `A group of level ${rigged.level} has the same super-peers with each of ${RIGGED_SEEDS + 1} seeds`,
      saw: `with ${RIGGED_SEEDS + 1} rank functions, the group [${listText(rigged.group)}] always sends [${listText(rigged.sent)}]`,
    };
  }
  if (never === undefined) return undefined;
  return {
    ...FORESEEN,
    headline: `Agent ${never} is in the highest level with none of ${SAMPLED_SEEDS} seeds`,
    saw: `with ${SAMPLED_SEEDS} different rank functions, the highest level never has agent ${never}`,
  };
};

const observeLevels = (parts: Parts, asked: Asked): Seen => {
  const functions = functionsOf(parts);
  const levels = levelsOf(functions, asked);
  if (asked.agents > RIGGED_AGENTS_MAX || mistakeIn(asked, levels)) return { levels };
  const isSampled = JSON.stringify(asked) === JSON.stringify(SAMPLED);
  const never = isSampled ? neverAtTop(functions) : undefined;
  const rigged = riggedIn(functions, asked, levels);
  return { levels, ...(never !== undefined && { neverAtTop: never }), ...(rigged && { rigged }) };
};

const judge = (asked: Asked, seen: Seen | null): Finding | undefined => {
  if (!seen) return undefined;
  const { levels, slow } = seen;
  if (slow) return { ...whyTooSlow(slow), place: { file: 'overlay.ts', symbol: 'groups' } };
  const mistake = mistakeIn(asked, levels) ?? foreseenIn(seen);
  if (!mistake) return undefined;
  const { spot: _, ...words } = mistake;
  return { ...words, input: askedText(asked), trace: levels.slice(0, 8).map(lineOf) };
};

const SMALL = { agents: 12, size: 4, ambassadors: 2, seed: 1 };

/**
 * These cases are probes, which cost no points, because a real swarm calls `levels` once, with a new `rank` and a copy
 * of the learner's own design.
 */
const PROBES: readonly Probe<Asked, Seen | null>[] = [
  {
    name: 'degenerate-design',
    inputs: () => DEGENERATE,
    text: ({ agents, size, ambassadors }) =>
      `levels(${agents}, { size: ${size}, ambassadors: ${ambassadors} }) fails`,
    judge: (asked, seen) =>
      seen ? (judge(asked, seen) ?? unreachedIn({ ...asked, source: 0 }, seen.levels)) : undefined,
  },
  {
    name: 'frozen-design',
    inputs: () => [4, 13, 100].map((agents) => ({ ...SMALL, agents, isFrozen: true })),
    text: () => 'levels changes its argument design',
  },
  {
    name: 'same-rank-again',
    inputs: () =>
      [{ agents: 9 }, { size: 2 }, { ambassadors: 1 }].map((other) => ({
        ...SMALL,
        earlier: { ...SMALL, ...other },
      })),
    text: () => 'levels fails in a second call with the same rank',
  },
  {
    name: 'many-groups',
    inputs: () => [MANY_GROUPS],
    text: () => 'levels fails for 400 000 agents in groups of 2',
  },
];

export const levelCheck: Check = check({
  id: '13.3',
  law: 'Each level has the super-peers of all groups below it, and nobody else',
  points: 16,
  place: { file: 'overlay.ts', symbol: 'levels' },
  inputs: ({ random }): readonly Asked[] => [
    { agents: 8, size: 4, ambassadors: 2, seed: 1 },
    { agents: 81, size: 3, ambassadors: 1, seed: 1 },
    ...PLAIN,
    ...FIXED,
    { agents: 700, size: 300, ambassadors: 20, seed: 1 },
    SAMPLED,
    ...Array.from({ length: 20 }, () => drawAsked(random, 1_000)).filter(isPossible),
    LARGE,
  ],
  uses: [GROUPS, AMBASSADORS],
  observe(parts, asked): Seen | null {
    const slow = asked.agents >= LARGE.agents && slowGrowthOf(parts);
    if (slow) return { levels: [], slow };
    const withFewerGroups = (): Levels => levelsOf(functionsOf(parts), pairs(BEYOND_SHORT_STACK));
    if (asked.agents === MANY_GROUPS.agents && !overflowsShortStack(withFewerGroups)) return null;
    return observeLevels(parts, asked);
  },
  judge,
  probes: PROBES,
  smaller: ({ agents }) => FIXED.filter((each) => each.agents < agents),
  inputText: (asked: Asked) => askedText(asked),
  proves: (count) => `${count} swarms of up to 65 537 agents, in one to three levels`,
});
