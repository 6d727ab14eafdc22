/**
 * Check 13.1 of lab 13 (hierarchical swarm) tests that `groups` puts each member into exactly one group, and that the
 * groups are neither too large nor too many.
 */
import { check, type Check, type Finding, type Parts, type Probe } from '#checkpoint';
import { around, BEYOND } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { counted } from '#labs/harness/context/layout.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Group } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';
import { membersIn } from '../swarm.ts';

export interface Asked {
  readonly members: Group;
  readonly size: number;
  /** Whether each prefix of the list is tried, up to the first wrong answer. */
  readonly isSwept?: boolean;
  /**
   * If set, `groups` is first called with this size and the same list object, which then has only its first `length`
   * members.
   */
  readonly earlier?: { readonly length: number; readonly size: number };
}

export interface Seen {
  /** The list that the last call got. `given` is the same list after the call, as literals. */
  readonly members: Group;
  readonly given: readonly string[];
  readonly found: readonly Group[];
  /** The result of the earlier call, before and after the last one. */
  readonly kept?: readonly [before: string, after: string];
}

/** Returns `count` consecutive agent numbers. */
export const agentsFrom = (first: number, count: number): Group => {
  const agents = Array<number>(count);
  for (let index = 0; index < count; index++) agents[index] = first + index;
  return agents;
};

/** Formats a list like `0, 1, 2`. A long list is shortened to its two ends. */
export const listText = (items: readonly (number | string)[]): string =>
  (items.length > 12 ? [...items.slice(0, 4), '...', ...items.slice(-2)] : items).join(', ');

const groupsText = (groups: readonly Group[]): string =>
  `[${listText(groups.map((group) => `[${listText(group)}]`))}]`;

const askedText = ({ members, size, earlier }: Asked): string =>
  [
    `${counted(members.length, 'member')} [${listText(members)}]`,
    `groups of at most ${size}`,
    ...(earlier
      ? [
          `the call before had the same list object, with ${earlier.length} members, and the size ${earlier.size}`,
        ]
      : []),
  ].join('; ');

const FIXED: readonly Asked[] = [
  { members: [0, 1, 2, 3], size: 2 },
  { members: [0, 1, 2, 3, 4], size: 2 },
  { members: [7, 12, 19], size: 2 },
  { members: [0, 1], size: 5 },
  // The super-peers of a level come in any order, and with large numbers.
  { members: [10, 9, 0, 100, 2], size: 2 },
  { members: [999_999, BEYOND.bits16, 1], size: 2 },
  ...[...around(3), ...around(9)].map((count) => ({ members: agentsFrom(1, count), size: 3 })),
  ...around(2 * BEYOND.bits8).map((count) => ({
    members: agentsFrom(0, count),
    size: BEYOND.bits8,
  })),
  // A division with a remainder, or with a rounding error, goes wrong only for some lengths.
  ...[2, 3, 4, 5, 7, 10, 50].map((size) => ({
    members: agentsFrom(0, 110).map((index) => (37 * index + 5) % 110),
    size,
    isSwept: true,
  })),
  { members: [2, 1, 3], size: 1_000_000 },
];

const drawAsked = (random: Random): Asked => {
  const all = Array.from({ length: 40 }, (_, agent) => agent);
  const members = random
    .shuffle(all)
    .slice(0, 1 + random.integer(15))
    .sort((left, right) => left - right);
  return { members, size: 2 + random.integer(5) };
};

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'expected' | 'because'> & {
  /** The agent that a picture marks. */
  readonly agent?: number | undefined;
};

export const mistakeIn = (
  { members, size }: Asked,
  found: readonly Group[],
): Mistake | undefined => {
  const all = membersIn(found);
  const [known, present] = [new Set(members), new Set(all)];
  const stranger = all.find((agent) => !known.has(agent));
  if (stranger !== undefined) {
    return {
      diagnosis: 'stranger-in-a-group',
      agent: stranger,
      headline: `Agent ${stranger} is in a group, but not in the list of members`,
      expected: 'only the members',
      because: 'agents are numbers, and the members need not be 0, 1, 2',
    };
  }
  const missing = members.find((agent) => !present.has(agent));
  if (missing !== undefined) {
    return {
      diagnosis: 'in-no-group',
      agent: missing,
      headline: `Agent ${missing} is in no group`,
      expected: `a group with agent ${missing}`,
      because: 'an agent without a group contacts nobody, and never receives an update',
    };
  }
  if (present.size < all.length) {
    const twice = all.find((agent, index) => all.indexOf(agent) !== index);
    return {
      diagnosis: 'in-two-groups',
      agent: twice,
      headline: `Agent ${twice} is in the groups twice`,
      expected: `agent ${twice} once`,
      because: 'it would make twice as many contacts as the others',
    };
  }
  const large = found.find((group) => group.length > size);
  if (large) {
    return {
      diagnosis: 'group-too-large',
      headline: `A group has ${large.length} members, and the size is ${size}`,
      expected: `groups of at most ${size}`,
      because: 'each agent knows all members of its group, and the size limits this list',
    };
  }
  const needed = Math.ceil(members.length / size);
  if (found.length === needed) return undefined;
  return {
    diagnosis: 'too-many-groups',
    headline: `groups returns ${counted(found.length, 'group')}, and needs only ${needed}`,
    expected: counted(needed, 'group'),
    because: 'each group needs super-peers, and these make more contacts than others',
  };
};

const ask = ({ groups }: Functions, { members, size, earlier }: Asked): Seen => {
  const given = members.slice(0, earlier?.length);
  const first = earlier && named('the call before', () => groups(given, earlier.size));
  if (earlier) given.splice(0, given.length, ...members);
  const before = first && groupsText(first);
  const found = groups(given, size);
  return {
    members,
    given: Array.from(given, (agent) => literalOf(agent)),
    found,
    ...(first && { kept: [before!, groupsText(first)] }),
  };
};

const findingOf = (asked: Asked, { members, found }: Seen): Finding | undefined => {
  const last = { ...asked, members };
  const mistake = mistakeIn(last, found);
  if (!mistake) return undefined;
  const { agent: _, ...words } = mistake;
  return { ...words, input: askedText(last), saw: groupsText(found) };
};

/** The prefixes of the list, the shortest first. */
const beginningsOf = ({ members, size }: Asked): readonly Asked[] =>
  agentsFrom(1, members.length).map((length) => ({ members: members.slice(0, length), size }));

const observe = (parts: Parts, asked: Asked): Seen => {
  const functions = functionsOf(parts);
  if (!asked.isSwept) return ask(functions, asked);
  let seen: Seen | undefined;
  for (const each of beginningsOf(asked)) {
    seen = ask(functions, each);
    if (findingOf(each, seen)) break;
  }
  return seen!;
};

/**
 * These cases are probes, which cost no points, because only the learner's own `levels` calls `groups`. A real swarm is
 * not empty, and its group size is 2 or more.
 */
const PROBES: readonly Probe<Asked, Seen>[] = [
  {
    name: 'nothing-to-group',
    inputs: () => [
      { members: [], size: 3 },
      { members: agentsFrom(0, 110), size: 1, isSwept: true },
    ],
    text: ({ size }) => `groups fails for ${size === 1 ? 'the size 1' : 'an empty list'}`,
  },
  {
    name: 'changed-members',
    inputs: () => [2, 5, 6].map((size) => ({ members: [10, 9, 0, 100, 2], size })),
    text: ({ members }) => `groups changes its argument [${listText(members)}]`,
    judge: ({ members }, { given }) =>
      given.join() === members.join()
        ? undefined
        : {
            diagnosis: 'changes-the-members',
            headline: 'groups changes the list that it is given',
            saw: `after the call, the list is [${listText(given)}]`,
            expected: 'the list as it was',
            because: 'the list belongs to the caller, which may go on using it',
          },
  },
  {
    name: 'same-list-again',
    inputs: () =>
      [
        { length: 4, size: 3 },
        { length: 3, size: 2 },
      ].map((earlier) => ({ members: [4, 5, 6, 7], size: 2, earlier })),
    text: () => 'groups fails in a second call with the same list object',
    judge(asked, seen) {
      const [before, after] = seen.kept!;
      if (before === after) return findingOf(asked, seen);
      return {
        diagnosis: 'changes-an-earlier-result',
        headline: 'A call of groups changes the result of the call before',
        saw: `the earlier result is now ${after}`,
        expected: `${before}, as it was`,
        because: 'a caller may keep the groups of one level while it makes the next',
      };
    },
  },
];

export const groupCheck: Check = check({
  id: '13.1',
  law: 'Each member is in exactly one group; the groups are not too large or too many',
  points: 10,
  place: { file: 'overlay.ts', symbol: 'groups' },
  inputs: ({ random }): readonly Asked[] => [
    ...FIXED,
    ...Array.from({ length: 30 }, () => drawAsked(random)),
  ],
  observe,
  judge: findingOf,
  probes: PROBES,
  smaller: (asked) =>
    asked.isSwept
      ? beginningsOf(asked)
      : [asked.members.slice(0, -1), asked.members.slice(1)]
          .filter(({ length }) => length > 0)
          .map((members) => ({
            members,
            size: asked.size,
          })),
  inputText: askedText,
  proves: () =>
    'lists of every length up to 110 and some longer ones, in any order, with and without a remainder',
});
