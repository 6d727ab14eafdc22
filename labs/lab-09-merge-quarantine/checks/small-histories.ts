/**
 * Handwritten histories for the checks of lab 09 (merge and quarantine). They have every shape that a fork choice rule
 * must get right, so that no verdict depends on the seed.
 */
import { CONFUSABLE } from '#labs/harness/checks/awkward.ts';
import { signs, type Entry } from '../given.ts';

/** Entries of ann with these numbers, each after the one before. */
const branch = (
  previous: string | null,
  ...numbers: readonly (number | string)[]
): readonly Entry[] =>
  numbers.map((number, index) =>
    signs(`ann#${number}`, index === 0 ? previous : `ann#${numbers[index - 1]}`),
  );

export const FORK = [signs('ann#1a'), signs('ann#1b')] as const;
export const LATE_FORK = [...branch(null, 1, '2a'), ...branch('ann#1', '2b')];

/** The smallest come first. A rule may prefer either branch, so a shape comes once with each. */
export const SMALL_HISTORIES: readonly (readonly Entry[])[] = [
  [signs('ann#1')],
  FORK,
  branch(null, 1, 2),
  LATE_FORK,
  [...FORK, signs('ann#1c')],
  ...FORK.flatMap(({ id }) => [
    [...FORK, ...branch(id, 2)],
    [...FORK, ...branch(id, 2, 3)],
    [...FORK, ...branch(id, '2a'), ...branch(id, '2b')],
    [...FORK, signs('ben#1', null, [id]), signs('ben#2', 'ben#1')],
    [...FORK, signs('ben#1', null, [id]), signs('ann#2', id, ['ben#1'])],
    [...FORK, ...branch(id, 2), signs('ben#1', null, ['ann#2'])],
    [...FORK, ...branch(id, 2, '3a'), ...branch('ann#2', '3b')],
  ]),
  [...FORK, signs('ann#1c'), ...branch('ann#1c', 2)],
  [...FORK, signs('ben#1', null, ['ann#1b', 'ann#1a'])],
  [signs('ben#1'), signs('ann#1a', null, ['ben#1']), signs('ann#1b')],
  [...branch(null, 1, 2, '3a'), ...branch('ann#2', '3b')],
  [...FORK, signs('ben#1a'), signs('ben#1b'), signs('ben#2', 'ben#1a')],
  [...FORK, signs('ben#1'), signs('ben#2', 'ben#1'), signs('ben#3', 'ben#2')],
].toSorted((left, right) => left.length - right.length);

/**
 * Histories in which the name of an honest author resembles that of a Byzantine one. Real DIDs are not similar in this
 * way.
 */
export const SIMILAR_AUTHORS: readonly (readonly Entry[])[] = [
  [...FORK, signs('anna#1')],
  [...FORK, signs('Ann#1')],
  [signs('anna#1a'), signs('anna#1b'), signs('ann#1')],
];

export const ENTRIES_MAX = 300;

const numbers = (from: number, length: number): readonly number[] =>
  Array.from({ length }, (_, index) => from + index);

/** A fork with many branches. */
export const WIDE: readonly Entry[] = Array.from('abcdefghijklmnopqrstuvwxyz', (letter) =>
  signs(`ann#1${letter}`),
);

/** A long chain without a fork, and a long branch after one. */
export const LONG: readonly (readonly Entry[])[] = [
  branch(null, ...numbers(1, ENTRIES_MAX)),
  [...FORK, ...branch('ann#1a', ...numbers(2, ENTRIES_MAX - 2))],
];

/** A fork at the end of a long chain, one with the most branches, and forks of the most authors. */
export const LARGE: readonly (readonly Entry[])[] = [
  [...branch(null, ...numbers(1, 297), '298a', 299), ...branch('ann#297', '298b')],
  [
    ...numbers(100, ENTRIES_MAX - 1).map((number) => signs(`ann#1-${number}a`)),
    signs('ann#2', 'ann#1-398a'),
  ],
  numbers(10, ENTRIES_MAX / 4).flatMap((number) => {
    const [first, a, b, after] = ['1', '2a', '2b', '3'].map((end) => `member${number}#${end}`) as [
      string,
      string,
      string,
      string,
    ];
    return [signs(first), signs(a, first), signs(b, first), signs(after, a)];
  }),
];

const ZEROS = '0'.repeat(31);

/**
 * Ids for `FORK` with the same first digits, last digits and sum of digits. An author can find such hashes by brute
 * force.
 */
export const ALIKE_HASHES = {
  ids: [`5e0d${'c12ab907'.repeat(7)}83f4`, `5e0d${'7c21ab90'.repeat(7)}83f4`],
  how: 'a comparison of a few characters, of lengths, or of sums of characters',
} as const;

/** Pairs of ids for `FORK` that a careless comparison treats as equal. Two real hashes do not look like this. */
export const TWINS = [
  { ids: CONFUSABLE.accent, how: 'localeCompare and Intl.Collator' },
  { ids: CONFUSABLE.letterCase, how: 'a comparison that ignores upper and lower case' },
  {
    ids: [`f${ZEROS}1${ZEROS}`, `f${ZEROS}2${ZEROS}`],
    how: 'a comparison of only a part, or of numbers made from them',
  },
  {
    ids: [`f${ZEROS}${ZEROS}1`, `f${ZEROS}${ZEROS}2`],
    how: 'a comparison that leaves out their end',
  },
  {
    ids: [`1${ZEROS}${ZEROS}f`, `2${ZEROS}${ZEROS}f`],
    how: 'a comparison that leaves out their beginning',
  },
  { ids: ['a01', 'a1'], how: 'a comparison that reads digits as a number' },
  { ids: ['a-1', 'a_1'], how: 'a comparison that ignores punctuation' },
] as const;
