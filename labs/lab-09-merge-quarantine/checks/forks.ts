/** Check 09.1 of lab 09 (merge and quarantine): `forksIn` must find each group of conflicting entries. */
import {
  check,
  type Cause,
  type Check,
  type FailedInput,
  type Parts,
  type Replaceable,
} from '#checkpoint';
import { withoutLocation, type Located } from '#labs/harness/checks/located.ts';
import { valueText } from '#labs/harness/world/value-text.ts';
import { families, signs, type Entry } from '../given.ts';
import { functionsOf, idsIn } from '../parts.ts';
import {
  asHistories,
  disguised,
  hashed,
  HISTORIES,
  inHashes,
  inputText,
  smallerOf,
  type History,
} from './counting.ts';
import { drawHistory, linesOf, namesText, without } from './histories.ts';
import { FORK, LARGE, LATE_FORK, SMALL_HISTORIES, WIDE } from './small-histories.ts';

/** Each fork as a string of its sorted ids. */
export type Forks = readonly string[];

const textOf = (ids: readonly string[]): string => ids.toSorted().join(' ');

const forksOf = (entries: readonly Entry[]): Forks =>
  families(entries)
    .filter(({ length }) => length > 1)
    .map((family) => textOf(family.map(({ id }) => id)));

const shortened = (fork: string): string =>
  fork.length > 40 ? `${fork.split(' ')[0]} ... (${fork.split(' ').length} ids)` : fork;

const said = (forks: Forks): string =>
  forks.length > 4
    ? `${forks.length} forks`
    : forks.map((fork) => `(${shortened(fork)})`).join(' ') || 'no fork';

const foundIn = (parts: Parts, history: History): Forks | null => {
  const { list, nameOf } = disguised(history);
  const forks = functionsOf(parts).forksIn(list);
  if (!Array.isArray(forks)) return null;
  return forks.map((fork) => textOf(idsIn(fork)?.map(nameOf) ?? [`no list: ${valueText(fork)}`]));
};

/**
 * Later checks can use the reference's `forksIn` if the learner's fails 09.1 but is basically right: it finds a simple
 * fork.
 */
export const FORKS_IN: Replaceable = {
  file: 'forks.ts',
  symbols: ['forksIn'],
  checks: ['09.1'],
  hasTheIdea: (parts) => foundIn(parts, { entries: LATE_FORK })?.includes('ann#2a ann#2b') === true,
};

const afterRoots = (entries: readonly Entry[]): readonly Entry[] => [
  ...Array.from(new Set(entries.map(({ author }) => author)), (author) => signs(`${author}#0`)),
  ...entries.map((entry) => ({ ...entry, previous: entry.previous ?? `${entry.author}#0` })),
];

const withTwoBranches = (entries: readonly Entry[]): readonly Entry[] => {
  const further = new Set(families(entries).flatMap((family) => family.slice(2)));
  return without(entries, (entry) => further.has(entry));
};

/**
 * The possible causes in 09.1 for a failure of `standing`. `standing` can inherit a small mistake of `forksIn` through
 * a shared helper, which the grader cannot replace. That is the cause if `forksIn` overlooks an unusual kind of fork,
 * and the same history passes without forks of this kind.
 */
export const overlooking = (history: History): readonly Cause<History>[] => {
  const { entries, twins: _, ...rest } = history;
  const cause = (
    control: History,
    isOdd: (fork: readonly Entry[], theirs: History) => boolean,
  ): Cause<History> => ({
    check: '09.1',
    control,
    isSame: ({ input, observation }: FailedInput<History, Forks | null>) =>
      families(input.entries).some(
        (family) =>
          forksOf(family).some((fork) => !observation?.includes(fork)) && isOdd(family, input),
      ),
  });
  return [
    cause({ ...history, entries: afterRoots(entries) }, ([first]) => first!.previous === null),
    cause({ ...history, entries: withTwoBranches(entries) }, ({ length }) => length > 2),
    cause({ ...rest, entries, isHashed: false }, (__, { isHashed }) => isHashed === true),
  ];
};

export const judgeForks = (history: History, found: Forks | null): Located | undefined => {
  const { entries } = history;
  const input = namesText(entries);
  const right = forksOf(entries);
  const missing = right.find((fork) => !found?.includes(fork));
  const extra = found?.find(
    (fork, index) => !right.includes(fork) || found.indexOf(fork) !== index,
  );
  if (found && missing === undefined && extra === undefined) return undefined;
  const fork = missing ?? extra ?? '';
  const marked = entries.findLast(({ id }) => fork.split(' ').includes(id))?.id ?? '';
  const headline = right.includes(fork)
    ? 'forksIn returns a fork twice'
    : 'forksIn returns entries that do not conflict';
  const finding = {
    ...(missing === undefined
      ? { diagnosis: 'fork-invented', headline: `${headline}: (${shortened(fork)})` }
      : {
          diagnosis: 'fork-overlooked',
          headline: `forksIn does not find the fork ${shortened(fork)}`,
        }),
    entry: marked,
    input,
    saw: found ? said(found) : 'no list',
    expected: said(right),
    because:
      'a fork is one list of all entries with the same author and the same previous, which can be null',
    trace: linesOf(entries, marked, 'look here'),
  };
  return inHashes(finding, history, 'forksIn');
};

export const forkCheck: Check = check({
  id: '09.1',
  law: 'Two entries of one author after the same entry are a fork',
  points: 4,
  place: { file: 'forks.ts', symbol: 'forksIn' },
  inputs: ({ random }): readonly History[] => [
    ...asHistories(
      [signs('ann#1'), signs('ann#2a', 'ann#1'), signs('ann#2b', 'ann#1')],
      [signs('ann#1a'), signs('ann#1b')],
      [signs('ann#1'), signs('ben#1'), signs('cleo#1')],
      [signs('ann#1'), signs('ann#2', 'ann#1'), signs('ann#3', 'ann#2')],
      ...Array.from({ length: HISTORIES }, () => random.shuffle(drawHistory(random, 25))),
      [signs('ben#1a'), signs('ben#1b'), signs('ben#1c')],
      ...SMALL_HISTORIES,
      WIDE,
    ),
    ...asHistories(...SMALL_HISTORIES.slice(-4)).map(hashed),
    ...asHistories(FORK, WIDE.slice(0, 3)),
    hashed({ entries: FORK }),
    ...asHistories(...LARGE),
  ],
  observe: (parts, history: History, _, load) => foundIn(load?.() ?? parts, history),
  judge: (history, found) => withoutLocation(judgeForks(history, found)),
  inputText,
  smaller: smallerOf,
  proves: (count) => `${count} histories with forks of two and more branches, and without a fork`,
});
