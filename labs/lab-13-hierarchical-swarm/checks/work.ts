/**
 * Check 13.7 of lab 13 (hierarchical swarm) tests that the work of `groups` grows linearly with the number of members.
 *
 * The check counts reads of the members. A copy made with `[...members]` is a plain list, whose reads cannot be
 * counted. So there is also a long list, on which a program that moves or copies the rest again and again exceeds the
 * time limit.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { passesQuietly, quietly } from '#labs/harness/checks/quietly.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import type { Group } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';
import { agentsFrom } from './groups.ts';
import { GROUPS } from './slips.ts';

const SIZE = 10;
const FEW = 100;
const MANY = 1_000;

interface Long {
  readonly members: number;
  readonly size: number;
  /** Whether to skip the long list, and only count the reads of the short lists. */
  readonly onlyReads?: boolean;
}

/** One pass over this list takes some hundredths of a second. A pass for each group takes many seconds. */
const LONG: Long = { members: 400_000, size: 4 };
/**
 * This input is a probe, which costs no points, because no design that keeps its contacts inside a site has such large
 * groups.
 */
const HUGE_GROUPS: Long = { members: 300_000, size: 150_000 };
/**
 * The factor by which the reads per member may grow, because sorting costs a little more for each member of a long
 * list.
 */
const SLACK = 2;

/** Wraps a list to count how often its items are read. Lists that its methods return are wrapped too. */
const watched = <Item>(items: readonly Item[], count: () => void): readonly Item[] =>
  new Proxy(items, {
    get(target, key, receiver): unknown {
      const value: unknown = Reflect.get(target, key, receiver);
      if (typeof key === 'string' && /^\d/.test(key)) count();
      if (typeof value !== 'function') return value;
      return (...given: unknown[]): unknown => {
        const made: unknown = Reflect.apply(value, receiver, given);
        return Array.isArray(made) && made !== receiver ? watched(made, count) : made;
      };
    },
  });

/** The number of reads for the list of `FEW` members, and for the list of `MANY`. */
export interface Reads {
  readonly few: number;
  readonly many: number;
}

interface Seen extends Reads {
  /**
   * A summary of a wrong result for the long list: the number of groups, the size of the largest, and how many members
   * are in exactly one.
   */
  readonly wrong?: { readonly groups: number; readonly largest: number; readonly placed: number };
  /** Whether `groups` is roughly right (see `hasTheIdea`), and gets a short list wrong too. */
  readonly isWrongIfShort?: boolean;
}

const growsTooFast = ({ few, many }: Reads): boolean => many / MANY > (SLACK * few) / FEW;

const readsOf = (parts: Parts): Reads => {
  const readsFor = (count: number): number => {
    let [reads, readsAtEnd] = [0, 0];
    const members = watched(agentsFrom(0, count), () => reads++);
    /** Calls the learner's `groups` and saves the count, so that the kit's own reads of the result are left out. */
    const groups: Functions['groups'] = (...given) => {
      const made = (parts['overlay'] as unknown as Functions).groups(...given);
      readsAtEnd = reads;
      return made;
    };
    functionsOf({ overlay: { groups } }).groups(members, SIZE);
    return readsAtEnd;
  };
  return { few: readsFor(FEW), many: readsFor(MANY) };
};

/** Returns the read counts if the work of `groups` grows too fast. An exception is ignored, because 13.7 reports it. */
export const slowReadsOf = (parts: Parts): Reads | undefined =>
  passesQuietly(() => growsTooFast(readsOf(parts))) ? quietly(() => readsOf(parts)) : undefined;

export const whyTooSlow = ({ few, many }: Reads): Finding => ({
  diagnosis: 'work-grows-too-fast',
  headline: 'The more members there are, the more often groups reads each of them',
  input: `${grouped(FEW)} members, then ${grouped(MANY)}; groups of ${SIZE}`,
  saw: `each of ${grouped(FEW)} members is read ${Math.round(few / FEW)} times, and each of ${grouped(MANY)} is read ${Math.round(many / MANY)} times`,
  expected: 'the same number of times for both lists',
  because:
    'there can be a million members, so searching, moving or copying the list for each group would take hours',
});

/** How many of the agents from 0 to `members - 1` are in exactly one group. */
const placedIn = (groups: readonly Group[], members: number): number => {
  const times = new Uint8Array(members);
  let placed = 0;
  for (const group of groups) {
    for (let index = 0; index < group.length; index++) {
      const count = ++times[group[index]!]!;
      if (count <= 2) placed += count === 1 ? 1 : -1;
    }
  }
  return placed;
};

const wrongIn = (parts: Parts, { members, size }: Long): Seen['wrong'] => {
  const made = functionsOf(parts).groups(agentsFrom(0, members), size);
  const placed = placedIn(made, members);
  const largest = made.reduce((most, { length }) => Math.max(most, length), 0);
  const isRight = placed === members && made.length === members / size && largest <= size;
  return isRight ? undefined : { groups: made.length, largest, placed };
};

const longText = ({ members, size }: Long): string =>
  `${grouped(members)} members in groups of ${grouped(size)}`;

export const workCheck: Check = check({
  id: '13.7',
  law: 'For ten times as many members, groups costs about ten times as much work',
  points: 10,
  place: { file: 'overlay.ts', symbol: 'groups' },
  inputs: () => [LONG],
  observe(parts, asked, _, load = () => parts): Seen {
    const reads = readsOf(parts);
    if (asked.onlyReads || growsTooFast(reads)) return reads;
    const wrong = wrongIn(load(), asked);
    if (!wrong) return reads;
    const isWrongIfShort = passesQuietly(
      () =>
        GROUPS.hasTheIdea(load()) &&
        wrongIn(load(), { members: FEW, size: LONG.size }) !== undefined,
    );
    return { ...reads, wrong, isWrongIfShort };
  },
  judge(asked, seen): Finding | undefined {
    const { wrong } = seen;
    if (wrong) {
      const needed = asked.members / asked.size;
      return {
        diagnosis: 'wrong-for-a-long-list',
        headline: 'The groups of a long list are wrong',
        input: longText(asked),
        saw: `${grouped(wrong.groups)} groups of up to ${grouped(wrong.largest)}, and ${grouped(wrong.placed)} members are in exactly one`,
        expected: `${grouped(needed)} groups of at most ${grouped(asked.size)}, and each member in exactly one`,
        because: 'the properties of 13.1 hold for up to a million members',
      };
    }
    return growsTooFast(seen) ? whyTooSlow(seen) : undefined;
  },
  causes: ({ input, observation }) =>
    observation?.isWrongIfShort ? [{ check: '13.1', control: { ...input, onlyReads: true } }] : [],
  probes: [
    {
      name: 'huge-groups',
      inputs: () => [HUGE_GROUPS],
      text: (asked) => `groups fails for ${longText(asked)}`,
    },
  ],
  inputText: (asked) =>
    `up to ${longText(asked)}; there is time to go through them once, but not to search, move or copy a list again and again`,
  proves(_, observations) {
    const { few, many } = observations[0]!;
    return `groups reads its members ${grouped(few)} times for ${grouped(FEW)}, and ${grouped(many)} times for ${grouped(MANY)}; it also ends for ${grouped(LONG.members)}`;
  },
});
