/**
 * Check 13.7 of lab 13 (hierarchical swarm) tests that the work of `groups` grows linearly with the number of members.
 *
 * The check counts the operations for two lists, and compares them. A much longer list then tests the result.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { type Growth, isSuperlinear, SIZE_FACTOR } from '#labs/harness/checks/growth.ts';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import { canCountSteps, operationsOf } from '#labs/harness/checks/step-counter.ts';
import { grouped } from '#reference/commands/swarm/chart.ts';
import type { Group } from '../given.ts';
import { functionsOf, type Functions } from '../parts.ts';
import { agentsFrom } from './groups.ts';
import { GROUPS } from './slips.ts';

const SIZE = 4;
const FEW = 128;
const MANY = SIZE_FACTOR * FEW;

interface Long {
  readonly members: number;
  readonly size: number;
  /** Whether to skip the long list, and only count the operations for the short lists. */
  readonly onlyCounts?: boolean;
}

const LONG: Long = { members: 400_000, size: SIZE };
/**
 * This input is a probe, which costs no points, because no design that keeps its contacts inside a site has such large
 * groups.
 */
const HUGE_GROUPS: Long = { members: 300_000, size: 150_000 };

interface Seen extends Growth {
  /**
   * A summary of a wrong result for the long list: the number of groups, the size of the largest, and how many members
   * are in exactly one.
   */
  readonly wrong?: { readonly groups: number; readonly largest: number; readonly placed: number };
  /** Whether `groups` is roughly right (see `hasTheIdea`), and gets a short list wrong too. */
  readonly isWrongIfShort?: boolean;
}

const growthOf = (parts: Parts): Growth => {
  const perMember = (count: number): number => {
    let operations = 0;
    /** Counts only the learner's `groups`, and not the kit's own reading of the result. */
    const groups: Functions['groups'] = (...given) => {
      let made: readonly Group[] = [];
      operations = operationsOf(
        () => (made = (parts['overlay'] as unknown as Functions).groups(...given)),
      );
      return made;
    };
    functionsOf({ overlay: { groups } }).groups(agentsFrom(0, count), SIZE);
    return operations / count;
  };
  return { short: perMember(FEW), long: perMember(MANY) };
};

/** Returns the counts if the work of `groups` grows too fast. An exception is ignored, because 13.7 reports it. */
export const slowGrowthOf = (parts: Parts): Growth | undefined => {
  let growth: Growth | undefined;
  const isSlow = canCountSteps() && passesQuietly(() => isSuperlinear((growth = growthOf(parts))));
  return isSlow ? growth : undefined;
};

export const whyTooSlow = ({ short, long }: Growth): Finding => ({
  diagnosis: 'work-grows-too-fast',
  headline: 'The more members there are, the more work groups does for each of them',
  input: `${grouped(FEW)} members, then ${grouped(MANY)}; groups of ${SIZE}`,
  saw: `each of ${grouped(FEW)} members costs ${grouped(short)} operations, and each of ${grouped(MANY)} costs ${grouped(long)}`,
  expected: 'about the same number for both lists',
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
    const growth = growthOf(parts);
    if (asked.onlyCounts || isSuperlinear(growth)) return growth;
    const wrong = wrongIn(load(), asked);
    if (!wrong) return growth;
    const isWrongIfShort = passesQuietly(
      () =>
        GROUPS.hasTheIdea(load()) && wrongIn(load(), { members: FEW, size: SIZE }) !== undefined,
    );
    return { ...growth, wrong, isWrongIfShort };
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
    return isSuperlinear(seen) ? whyTooSlow(seen) : undefined;
  },
  causes: ({ input, observation }) =>
    observation?.isWrongIfShort ? [{ check: '13.1', control: { ...input, onlyCounts: true } }] : [],
  probes: [
    {
      name: 'huge-groups',
      inputs: () => [HUGE_GROUPS],
      text: (asked) => `groups fails for ${longText(asked)}`,
    },
  ],
  inputText: (asked) =>
    `up to ${longText(asked)}; the steps suffice to go through them, but not to search, move or copy a list again and again`,
  proves(_, observations) {
    const { short, long } = observations[0]!;
    return `operations for each member: ${short.toFixed(1)} with ${grouped(FEW)} members, and ${long.toFixed(1)} with ${grouped(MANY)}; it also ends for ${grouped(LONG.members)}`;
  },
});
