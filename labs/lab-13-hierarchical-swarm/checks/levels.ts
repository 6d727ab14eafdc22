/** 13.3: which agents take part in each level. */
import { LEVELS_MAX } from '#contracts/hierarchy.ts';
import { check, type Check, type Finding, type TraceLine } from '#checkpoint';
import { around, BEYOND, combinations } from '#labs/harness/checks/awkward.ts';
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import { rankBy, type Design, type Group } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';
import { membersIn, type Levels } from '../swarm.ts';
import { haveSameMembers } from './ambassadors.ts';
import { agentsFrom, listText } from './groups.ts';
import { BEYOND_SHORT_STACK, overflowsShortStack } from './stack.ts';
import { growsTooFast, readsOf } from './work.ts';

export interface Asked extends Design {
  readonly agents: number;
  readonly seed: number;
  /** There is a call before, with the same `rank` and these numbers. */
  readonly earlier?: Design & { readonly agents: number };
}

interface Seen {
  readonly levels: Levels;
  /** An agent that is in the highest level with no seed at all. */
  readonly neverAtTop?: number;
  readonly rigged?: Election;
}

/** A group, and its members that are in the next level. */
interface Election {
  readonly level: number;
  readonly group: Group;
  readonly sent: Group;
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
export const BORDERS: readonly Asked[] = combinations({
  agents: [...around(3), ...around(9), ...around(27)],
  size: [3],
  ambassadors: [1, 2, 4],
  seed: [1],
});

/** Every small swarm, and larger ones at the round numbers that code may have in place of the design. */
export const SWEPT: readonly Asked[] = [
  ...combinations({
    agents: [1, 2, 3, 4, 5, 6, 9, 17],
    size: [1, 2, 4],
    ambassadors: [1, 2, 3],
    seed: [2],
  }),
  ...combinations({ agents: [100, 101, 201], size: [1, 10, 100], ambassadors: [1, 5], seed: [3] }),
  { agents: 1_001, size: 2, ambassadors: 2, seed: 4 },
];

const LARGE: Asked = { agents: BEYOND.bits16, size: 100, ambassadors: 5, seed: 1 };

const pairs = (count: number): Asked => ({ agents: 2 * count, size: 2, ambassadors: 1, seed: 1 });

/** Only a program that overflows a short stack with fewer groups gets this swarm. */
const MANY_GROUPS = pairs(BEYOND.spread);

/** Each agent of this swarm reaches the highest level with a chance of 1 in 4 or more. */
const SAMPLED: Asked = { agents: 8, size: 2, ambassadors: 1, seed: 0 };
const SAMPLED_SEEDS = 100;
/** A fair choice is the same with all of these seeds less than once in a billion. */
const RIGGED_SEEDS = 30;
/** Larger swarms take too long for many seeds. */
const RIGGED_AGENTS_MAX = 250;

export const levelsOf = ({ levels }: Functions, asked: Asked): Levels => {
  const rank = rankBy(asked.seed);
  const call = ({ agents, size, ambassadors }: Omit<Asked, 'seed'>): Levels =>
    levels(agents, Object.freeze({ size, ambassadors }), rank);
  if (asked.earlier) call(asked.earlier);
  return call(asked);
};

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
 * A group that sends the same members with every seed, although `ambassadors` chooses others. To differ from
 * `ambassadors` is no mistake by itself: each level may derive ranks of its own.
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
  // If `ambassadors` itself ignores the seed, that is the subject of 13.2.
  const chosen = new Set(seeds.flatMap((seed) => functions.ambassadors([0, 1], 1, rankBy(seed))));
  if (chosen.size < 2) return undefined;
  const top = new Set(
    seeds.flatMap((seed) =>
      levelsOf(functions, { ...SAMPLED, seed })
        .at(-1)!
        .flat(),
    ),
  );
  return agentsFrom(0, SAMPLED.agents).find((agent) => !top.has(agent));
};

/** `200 groups, 10 groups, 1 group`, the lowest level first. */
export const levelsText = (levels: Levels): string =>
  levels.map((groups) => counted(groups.length, 'group')).join(', ');

/** The groups of a small level, or their number. */
const lineOf = (groups: readonly Group[], level: number): TraceLine => {
  const members = membersIn(groups).length;
  const text =
    members > 12 || groups.length === 0
      ? `${counted(groups.length, 'group')}, ${counted(members, 'member')}`
      : groups.map((group) => `[${group.join(', ')}]`).join(' ');
  return { text: `level ${level}: ${text}` };
};

type Mistake = Omit<Finding, 'input' | 'trace'>;

const LOWEST: Pick<Mistake, 'expected' | 'because'> = {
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

/** What is wrong with a level, seen from the one below it. */
const mistakeAbove = (
  { ambassadors }: Asked,
  below: readonly Group[],
  groups: readonly Group[],
  level: number,
): Mistake | undefined => {
  const members = membersIn(groups);
  const present = new Set(members);
  if (present.size < members.length) {
    return {
      diagnosis: 'twice-in-a-level',
      headline: `Level ${level} has an agent twice`,
      saw: `${counted(members.length, 'member')} in its groups, and only ${counted(present.size, 'agent')}`,
      expected: 'each agent at most once in a level',
      because: 'an agent in two groups of one level makes twice as many contacts there',
    };
  }
  const strangers = new Set(present);
  for (const group of below) {
    const sent = group.filter((agent) => present.has(agent));
    for (const agent of sent) strangers.delete(agent);
    const right = Math.min(ambassadors, group.length);
    if (sent.length === right) continue;
    return {
      diagnosis: sent.length === 0 ? 'group-without-ambassadors' : 'not-the-ambassadors',
      headline: `A group of level ${level - 1} has ${counted(sent.length, 'member')} one level up, and should have ${right}`,
      saw: `of the group [${listText(group)}], level ${level} has [${listText(sent)}]`,
      expected: `${right}, its super-peers`,
      because: 'a level has the super-peers of all groups below it, and nobody else',
    };
  }
  const [stranger] = strangers;
  if (stranger === undefined) return undefined;
  return {
    diagnosis: 'not-from-below',
    headline: `Agent ${stranger} is in level ${level}, and not in the level below`,
    saw: `agent ${stranger} in level ${level}`,
    expected: 'only super-peers of groups in the level below',
    because: 'an agent can only bring an update to a group in which it is',
  };
};

const mistakeIn = (asked: Asked, levels: Levels): Mistake | undefined => {
  if (levels.length > LEVELS_MAX) {
    return {
      diagnosis: 'too-many-levels',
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
  expected: 'in each level, the members that ambassadors chooses with the given rank',
  because: 'nobody may know the super-peers of any level before the seed',
} as const;

const foreseenIn = ({ neverAtTop: never, rigged }: Seen): Mistake | undefined => {
  if (rigged) {
    return {
      ...FORESEEN,
      headline: `A group of level ${rigged.level} has the same super-peers, whatever the seed is`,
      saw: `with ${RIGGED_SEEDS + 1} rank functions, the group [${listText(rigged.group)}] always sends [${listText(rigged.sent)}]`,
    };
  }
  if (never === undefined) return undefined;
  return {
    ...FORESEEN,
    headline: `Agent ${never} is never in the highest level, whatever the seed is`,
    saw: `with ${SAMPLED_SEEDS} different rank functions, the highest level never has agent ${never}`,
  };
};

export const levelCheck: Check = check({
  id: '13.3',
  law: 'Each level has the super-peers of all groups below it, and nobody else',
  points: 16,
  place: { file: 'overlay.ts', symbol: 'levels' },
  inputs: ({ random }): readonly Asked[] => [
    { agents: 4, size: 5, ambassadors: 1, seed: 1 },
    { agents: 8, size: 4, ambassadors: 2, seed: 1 },
    { agents: 81, size: 3, ambassadors: 1, seed: 1 },
    { agents: 1_000, size: 10, ambassadors: 2, seed: 1 },
    { agents: 1, size: 3, ambassadors: 1, seed: 1 },
    { agents: 100, size: 2, ambassadors: 2, seed: 1 },
    ...Array.from({ length: 20 }, () => drawAsked(random, 1_000)),
    ...BORDERS,
    { agents: 700, size: 300, ambassadors: 20, seed: 1 },
    { agents: 3, size: 1, ambassadors: 1, seed: 1 },
    SAMPLED,
    ...SWEPT,
    ...[{ agents: 9 }, { size: 2 }, { ambassadors: 1 }].map((other) => {
      const numbers = { agents: 12, size: 4, ambassadors: 2 };
      return { ...numbers, seed: 1, earlier: { ...numbers, ...other } };
    }),
    LARGE,
    MANY_GROUPS,
  ],
  observe(parts, asked): Seen | null {
    // A slow `groups` fails 13.7. Here it would run out of time, and `levels` would get the blame.
    if (asked.agents >= LARGE.agents && growsTooFast(readsOf(parts))) return null;
    const functions = functionsOf(parts);
    const withFewerGroups = (): Levels => levelsOf(functions, pairs(BEYOND_SHORT_STACK));
    if (asked.agents === MANY_GROUPS.agents && !overflowsShortStack(withFewerGroups)) return null;
    const levels = levelsOf(functions, asked);
    const isSampled = JSON.stringify(asked) === JSON.stringify(SAMPLED);
    const never = isSampled ? neverAtTop(functions) : undefined;
    const isSearched = asked.agents <= RIGGED_AGENTS_MAX && !mistakeIn(asked, levels);
    const rigged = isSearched ? riggedIn(functions, asked, levels) : undefined;
    return { levels, ...(never !== undefined && { neverAtTop: never }), ...(rigged && { rigged }) };
  },
  judge(asked, seen): Finding | undefined {
    if (!seen) return undefined;
    const { levels } = seen;
    const mistake = mistakeIn(asked, levels) ?? foreseenIn(seen);
    return (
      mistake && { ...mistake, input: askedText(asked), trace: levels.slice(0, 8).map(lineOf) }
    );
  },
  smaller: ({ agents }) => [...BORDERS, ...SWEPT].filter((each) => each.agents < agents),
  inputText: (asked: Asked) => askedText(asked),
  proves: (count) => `${count} swarms of up to 65 537 agents, in one to three levels`,
});
