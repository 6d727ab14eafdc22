/**
 * Check 13.2 of lab 13 (hierarchical swarm) tests `ambassadors`, which chooses the super-peers of a group. The choice
 * must be fair, and must follow from the seed.
 */
import { check, type Check, type Finding, type Parts, type Probe } from '#checkpoint';
import { around } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Random } from '#reference/sim/random.ts';
import { rankBy, type Group, type Rank } from '../given.ts';
import { functionsOf } from '../parts.ts';
import { agentsFrom, listText } from './groups.ts';

interface Asked {
  readonly group: Group;
  readonly count: number;
  /** There are only this many different ranks, so that some agents have the same one. */
  readonly ranks?: number;
  /** Whether the ranks are the highest possible ones. Otherwise they begin with 0. */
  readonly areHigh?: boolean;
  /** Whether the case is tried with enough seeds to compare the chances of the members. */
  readonly isCounted?: boolean;
  /** If set, a call with these arguments precedes each call. Both get the same list object and the same `rank`. */
  readonly earlier?: Pick<Asked, 'group' | 'count'>;
}

interface Seen {
  /** The super-peers by seed, up to the first wrong answer. */
  readonly all: readonly Group[];
  /** The group after a call that changed it, as a literal for each item. */
  readonly changed: readonly string[] | null;
  /** A seed for which a new copy of the code, in its first call, chooses other members. */
  readonly alone?: { readonly seed: number; readonly chosen: Group };
}

/** With this many seeds, a member with a fair chance is chosen with some of them, and not with others. */
const SEEDS = 200;
const COUNTED_SEEDS = 2_000;
/** The number of seeds for a case in which no chances are compared. */
const SEEDS_PLAIN = 30;
/** A fair choice is further from its mean than this many standard deviations less than once in a million. */
const DEVIATIONS_MAX = 5;
const RANKS = 2 ** 32;
/** A larger group is compared by tenths, and seeds are tried only until each tenth has had a super-peer. */
const SMALL_MAX = 100;
/**
 * If the chances look wrong, this many seeds are tried again, each with a fresh copy of the code, because a cache can
 * be the cause.
 */
const SEEDS_ALONE = 20;

const askedText = ({ group, count, ranks, earlier }: Asked): string =>
  [
    `the group [${listText(group)}]${group.length > SMALL_MAX ? ` of ${group.length} members` : ''}`,
    `count is ${count}`,
    ...(ranks !== undefined ? ['ranks can be equal'] : []),
    ...(earlier
      ? [
          `the call before had the same rank, the same list object with [${listText(earlier.group)}], and count ${earlier.count}`,
        ]
      : []),
  ].join('; ');

const rankIn = ({ ranks, areHigh }: Asked, seed: number): Rank => {
  const rank = rankBy(seed);
  return ranks === undefined
    ? rank
    : (agent) => (areHigh ? RANKS - ranks : 0) + (rank(agent) % ranks);
};

const drawAsked = (random: Random): Asked => {
  const first = random.integer(1_000);
  const group = Array.from({ length: 1 + random.integer(8) }, (_, place) => first + place);
  return { group, count: 1 + random.integer(4) };
};

const FIXED: readonly Asked[] = [
  { group: [0, 1, 2, 3], count: 1 },
  { group: [0, 1, 2, 3, 4, 5], count: 2 },
  { group: [8, 9], count: 5 },
  { group: [0], count: 1 },
  ...around(4).map((count) => ({ group: [999_999, 10, 0, 9], count })),
  { group: agentsFrom(100, 30), count: 20 },
  { group: [7, 2, 11], count: 1, isCounted: true },
  { group: agentsFrom(0, 4), count: 2, isCounted: true },
  { group: agentsFrom(100, 12), count: 3, isCounted: true },
  { group: agentsFrom(0, 300), count: 290 },
  { group: agentsFrom(0, 600), count: 1 },
  { group: agentsFrom(997_500, 2_500), count: 30 },
];

/** Whether each member must be chosen with some seeds, and not with others. */
const isLottery = ({ group, count, ranks, earlier }: Asked): boolean =>
  ranks === undefined && count < group.length && !earlier;

const callOf = (seed: number): string => `seed ${seed}`;

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'saw' | 'expected' | 'because'>;

const mistakeIn = ({ group, count }: Asked, chosen: Group): Mistake | undefined => {
  const saw = `[${listText(chosen)}]`;
  const stranger = chosen.find((agent) => !group.includes(agent));
  if (stranger !== undefined) {
    return {
      diagnosis: 'ambassador-of-another-group',
      headline: `Agent ${stranger} is a super-peer, but not a member of the group`,
      saw,
      expected: 'members of the group',
      because: 'a super-peer brings updates into its own group',
    };
  }
  const twice = chosen.find((agent, place) => chosen.indexOf(agent) !== place);
  if (twice !== undefined) {
    return {
      diagnosis: 'ambassador-twice',
      headline: `Agent ${twice} is a super-peer twice`,
      saw: `${saw}, with agent ${twice} at index ${chosen.indexOf(twice)} and at index ${chosen.lastIndexOf(twice)}`,
      expected: 'each super-peer once',
      because: 'if this agent crashes, the group loses two super-peers at once',
    };
  }
  const right = Math.min(count, group.length);
  if (chosen.length === right) return undefined;
  return {
    diagnosis: 'wrong-number-of-ambassadors',
    headline: `The group has ${counted(chosen.length, 'super-peer')}, and should have ${right}`,
    saw,
    expected: `${right} of ${counted(group.length, 'member')}`,
    because: 'the number decides how likely it is that all of them crash',
  };
};

/** A tenth of a large group that has had no super-peer. With fair chances, this is rarer than 1 in 100 million. */
const overlookedIn = ({ group }: Asked, all: readonly Group[]): Group | undefined => {
  const chosen = new Set(all.flat());
  const length = group.length / 10;
  return agentsFrom(0, 10)
    .map((tenth) => group.slice(tenth * length, (tenth + 1) * length))
    .find((tenth) => !tenth.some((agent) => chosen.has(agent)));
};

const GUESSED =
  'an attacker who can guess the super-peers before the seed attacks exactly these agents';

/** A member that is chosen always or never, or much more or less often than its share. */
const biasIn = (asked: Asked, all: readonly Group[]): Mistake | undefined => {
  const { group, count, isCounted } = asked;
  if (!isLottery(asked)) return undefined;
  if (group.length > SMALL_MAX) {
    const tenth = overlookedIn(asked, all);
    return (
      tenth && {
        diagnosis: 'part-is-never-chosen',
        headline: `In a group of ${group.length}, no seed that was tried chooses one of agents ${tenth[0]} to ${tenth.at(-1)}`,
        saw: `with ${all.length} seeds, none of them is chosen`,
        expected: 'the same chance for each member, also in a large group',
        because: GUESSED,
      }
    );
  }
  const times = group.map((agent) => all.filter((chosen) => chosen.includes(agent)).length);
  const chance = count / group.length;
  const mean = all.length * chance;
  const found = {
    saw: `with ${all.length} seeds, the members are chosen ${listText(times)} times`,
    expected: `about ${Math.round(mean)} times for each member`,
    because: GUESSED,
  };
  const known = times.findIndex((each) => each === 0 || each === all.length);
  if (known >= 0) {
    const headline = `Agent ${group[known]} is a super-peer with ${times[known] === 0 ? 'none' : 'each'} of ${all.length} seeds`;
    return { ...found, diagnosis: 'known-before-the-seed', headline };
  }
  const deviation = Math.sqrt(mean * (1 - chance));
  if (!isCounted || times.every((each) => Math.abs(each - mean) <= DEVIATIONS_MAX * deviation))
    return undefined;
  const headline = 'The members do not have the same chance to be a super-peer';
  return { ...found, diagnosis: 'unequal-chances', headline };
};

export const haveSameMembers = (one: Group, other: Group): boolean =>
  one.length === other.length && one.every((agent) => other.includes(agent));

/** Two calls with the same ranks that choose different members. */
const disagreementIn = ({ all, alone }: Seen): Mistake | undefined =>
  alone && {
    diagnosis: 'not-determined-by-the-seed',
    headline: 'With the same ranks, the super-peers depend on earlier calls',
    saw: `for seed ${alone.seed}, [${listText(all[alone.seed]!)}] after other calls, and [${listText(alone.chosen)}] as the first call`,
    expected: 'the same members both times; a variable outside the function remembers something',
    because: 'each agent computes the super-peers by itself, and all must get the same result',
  };

/** A list that is not as it was before the call. */
const changeIn = ({ group }: Asked, changed: Seen['changed']): Mistake | undefined =>
  changed === null
    ? undefined
    : {
        diagnosis: 'changes-the-group',
        headline: 'ambassadors changes the group that it is given',
        saw: `after the call, the group is ${listText(changed) || 'empty'}`,
        expected: `the group as it was: ${listText(group)}`,
        because: 'the list belongs to the caller, which goes on using it',
      };

const hasEnough = (asked: Asked, all: readonly Group[]): boolean => {
  if (!isLottery(asked)) return all.length >= SEEDS_PLAIN;
  if (asked.group.length > SMALL_MAX && !overlookedIn(asked, all)) return true;
  return all.length >= (asked.isCounted ? COUNTED_SEEDS : SEEDS);
};

const observeAsked = (parts: Parts, asked: Asked, load: () => Parts): Seen => {
  const { group, count, earlier } = asked;
  const { ambassadors } = functionsOf(parts);
  const reused: number[] = [];
  const all: Group[] = [];
  while (!hasEnough(asked, all)) {
    const rank = rankIn(asked, all.length);
    const given = earlier ? reused : [...group];
    if (earlier) {
      given.splice(0, given.length, ...earlier.group);
      named('the call before', () => ambassadors(given, earlier.count, rank));
      given.splice(0, given.length, ...group);
    }
    all.push([...named(callOf(all.length), () => ambassadors(given, count, rank))]);
    const isChanged =
      given.length !== group.length || given.some((agent, index) => agent !== group[index]);
    if (isChanged || mistakeIn(asked, all.at(-1)!))
      return { all, changed: isChanged ? Array.from(given, (agent) => literalOf(agent)) : null };
  }
  for (const seed of [...all.keys()].slice(biasIn(asked, all) ? -SEEDS_ALONE : -1)) {
    const chosen = named(`${callOf(seed)} alone`, () =>
      functionsOf(load()).ambassadors([...group], count, rankIn(asked, seed)),
    );
    if (!haveSameMembers(all[seed]!, chosen))
      return { all, changed: null, alone: { seed, chosen } };
  }
  return { all, changed: null };
};

const judge = (asked: Asked, seen: Seen): Finding | undefined => {
  const { all, changed } = seen;
  const input = askedText(asked);
  const seed = all.length - 1;
  const wrong = mistakeIn(asked, all[seed]!);
  if (wrong) {
    const ranksText = listText(asked.group.map(rankIn(asked, seed)));
    return { ...wrong, input: `${input}; ranks [${ranksText}]`, call: callOf(seed) };
  }
  const mistake = changeIn(asked, changed) ?? disagreementIn(seen) ?? biasIn(asked, all);
  return mistake && { ...mistake, input };
};

/**
 * These cases are probes, which cost no points, because a real swarm never has them: `rankBy` gives the members
 * different ranks, no group is empty, and `ambassadors` is called once for each group.
 */
const PROBES: readonly Probe<Asked, Seen>[] = [
  {
    name: 'equal-ranks',
    inputs: () => [
      { group: [4, 5, 6, 7], count: 2, ranks: 2 },
      { group: [3, 0, 7], count: 2, ranks: 1 },
      ...[1, 4].map((count) => ({ group: agentsFrom(10, 8), count, ranks: 3 })),
      ...[2, 3, 4].map((count) => ({ group: [6, 0, 2], count, ranks: 2, areHigh: true })),
    ],
    text: ({ areHigh }) => `ambassadors fails for equal ranks near ${areHigh ? '2 ** 32' : 0}`,
  },
  {
    name: 'empty-group',
    inputs: () => [{ group: [], count: 2 }],
    text: () => 'ambassadors fails for an empty group',
  },
  {
    name: 'same-group-again',
    inputs: () =>
      [
        { group: [1, 2, 3, 4], count: 1 },
        { group: [1, 2, 3, 4], count: 3 },
        { group: [1, 7, 8, 4], count: 2 },
      ].map((earlier) => ({ group: [1, 2, 3, 4], count: 2, earlier })),
    text: () => 'ambassadors fails in a second call with the same list',
  },
];

export const ambassadorCheck: Check = check({
  id: '13.2',
  law: 'The seed draws the super-peers fairly from their group, which stays unchanged',
  points: 14,
  place: { file: 'overlay.ts', symbol: 'ambassadors' },
  inputs: ({ random }): readonly Asked[] => [
    ...FIXED,
    ...Array.from({ length: 8 }, () => drawAsked(random)),
  ],
  observe: (parts, asked, _, load = () => parts) => observeAsked(parts, asked, load),
  judge,
  probes: PROBES,
  inputText: askedText,
  proves: (count) => `${count} groups of up to 2 500 members, with many seeds`,
});
