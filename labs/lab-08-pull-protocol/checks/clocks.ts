/**
 * Check 08.1 of lab 08 (pull protocol): `lacking` must compute the ranges of missing entries from the version vectors
 * of the node and of a peer.
 */
import { check, type Check, type Finding } from '#checkpoint';
import type { Clock, Run } from '#given/lab-08-pull-protocol';
import { BEYOND, CONFUSABLE } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { remembers, sharedMemory, sideEffectOf, watch, type Sharing } from './side-effects.ts';

/** The version vector of the learner's node (`held`), and that of a peer (`claimed`). */
export interface Pair extends Sharing {
  readonly held: Clock;
  readonly claimed: Clock;
  /** If set, an earlier call is made first, in which the named vector has lower counters. */
  readonly earlier?: 'held' | 'claimed';
}

const AUTHORS = ['ann', 'ben', 'cleo', 'dora'] as const;

const drawClock = (random: Random): Clock =>
  Object.fromEntries(
    AUTHORS.filter(() => random.next() < 0.7).map((author) => [author, 1 + random.integer(9)]),
  );

export const drawPair = (random: Random): Pair => ({
  held: drawClock(random),
  claimed: drawClock(random),
});

const LISTED_MAX = 5;

const listText = (items: readonly string[]): string =>
  items.length > LISTED_MAX
    ? `${items[0]} and ${items.length - 1} more`
    : items.join(', ') || 'nothing';

export const clockText = (clock: Clock): string =>
  listText(Object.entries(clock).map(([author, count]) => `${author} ${count}`));

export const pairText = ({ held, claimed, earlier, isShared }: Pair): string =>
  `you have ${clockText(held)}; the peer has ${clockText(claimed)}${earlier ? `; in the call before${isShared ? ', with the same two objects' : ''}, ${earlier === 'held' ? 'your' : "the peer's"} counters were 1` : ''}`;

export const runsText = (runs: readonly Run[]): string =>
  listText(runs.map(({ author, from, to }) => `${author} ${from}..${to}`));

/** The expected result: one range for each author of whom entries are missing. */
const right = ({ held, claimed }: Pair): readonly Run[] =>
  Object.entries(claimed)
    .filter(([author, to]) => to > (held[author] ?? 0))
    .map(([author, to]) => ({ author, from: (held[author] ?? 0) + 1, to }));

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;

const mistakeIn = ({ held, claimed }: Pair, runs: readonly Run[]): Mistake | undefined => {
  for (const { author, from, to } of runs) {
    const [mine, theirs] = [held[author] ?? 0, claimed[author] ?? 0];
    if (from < 1) {
      return {
        diagnosis: 'asks-for-no-entry',
        headline: `You ask for ${author}#${from}, but there is no such entry`,
        because: 'the entries of an author have the numbers 1, 2, 3 and so on',
      };
    }
    if (from <= mine) {
      return {
        diagnosis: 'asks-for-what-it-has',
        headline: `You ask for ${author}#${from}, but you have it already`,
        because: `a counter is the number of the last entry: ${author} ${mine} means that you have 1 to ${mine}`,
      };
    }
    if (to > theirs) {
      return {
        diagnosis: 'asks-beyond-the-claim',
        headline: `You ask for ${author}#${to}, but the peer does not have it`,
        because: `the peer has ${theirs === 0 ? 'no entries' : `only 1 to ${theirs}`} of ${author}`,
      };
    }
    if (from > to) {
      return {
        diagnosis: 'asks-for-no-entry',
        headline: `The range ${author} ${from}..${to} contains no entry`,
        because:
          theirs > mine
            ? 'a range goes from the first entry that you lack up to the last one'
            : 'a peer has something for you only if its counter is higher than yours',
      };
    }
  }
  const isAsked = (author: string, number: number): boolean =>
    runs.some((run) => run.author === author && run.from <= number && number <= run.to);
  for (const { author, from, to } of right({ held, claimed })) {
    const ends = runs.filter((run) => run.author === author).map((run) => run.to);
    const number = [from, ...ends.map((end) => end + 1)].find(
      (each) => each <= to && !isAsked(author, each),
    );
    if (number === undefined) continue;
    return {
      diagnosis: 'leaves-a-run-out',
      headline: `You do not ask for ${author}#${number}, although you lack it`,
      because: `the peer has ${to} entries of ${author}, and you have ${from - 1}`,
    };
  }
  const of = (author: string) => runs.filter((run) => run.author === author).length;
  const several = runs.find(({ author }) => of(author) > 1);
  return (
    several && {
      diagnosis: 'several-runs',
      headline: `You ask for entries of ${several.author} in ${of(several.author)} ranges, and one is enough`,
      because: 'a range costs the same for one entry and for a million',
    }
  );
};

/** The largest number of ranges in one request. */
const AUTHORS_MAX = 256;

const crowd = (counter: number): Clock =>
  Object.fromEntries(
    Array.from({ length: AUTHORS_MAX }, (_, index) => [`author${index}`, counter]),
  );

const AWKWARD: readonly Pair[] = [
  { held: {}, claimed: {} },
  { held: { ann: 4 }, claimed: { ann: 5 } },
  { held: {}, claimed: { ann: 1 } },
  { held: { ann: 9 }, claimed: { ann: 10 } },
  // The sums are equal, the authors come in another order, and the first one is not behind.
  { held: { ben: 1, ann: 3 }, claimed: { ann: 1, ben: 3 } },
  { held: { ann: 2, ben: 2 }, claimed: { ann: 4, ben: 4 } },
  { held: { 'did:key:z6MkA': 2 }, claimed: { 'did:key:z6MkA': 3, 'did:key:z6MkB': 1 } },
  { held: { ann: 1 }, claimed: { ann: BEYOND.bits16 + 1 } },
  { held: { ann: BEYOND.bits16 }, claimed: { ann: BEYOND.bits16 + 2 } },
  // A peer can send a counter beyond 31 bits, although no node has that many entries.
  { held: { ann: BEYOND.bits31 - 3 }, claimed: { ann: BEYOND.bits31 } },
  { held: crowd(1), claimed: crowd(2) },
  { held: {}, claimed: { ann: 100_000 } },
  { held: { ann: 10 }, claimed: { ann: 9, ben: 1 } },
  { held: { ann: 2, ben: 2, cleo: 2 }, claimed: { ann: 2, dora: 1 } },
  { held: { ann: 2, ben: 2, cleo: 2 }, claimed: { ann: 3, ben: 2, cleo: 3 } },
];

const AFTER_A_CALL: readonly Pair[] = [
  { held: { ann: 4 }, claimed: { ann: 7 }, earlier: 'held' },
  { held: { ann: 4 }, claimed: { ann: 7 }, earlier: 'claimed' },
];

/** Smaller inputs for shrinking: each half of the authors and, if there are few, the pair without one author. */
const smaller = ({ held, claimed, earlier }: Pair): readonly Pair[] => {
  if (earlier) return [];
  const authors = Object.keys({ ...held, ...claimed });
  const half = authors.length >> 1;
  const dropped = [
    authors.slice(half),
    authors.slice(0, half),
    ...(authors.length > LISTED_MAX ? [] : authors.map((one) => [one])),
  ];
  return dropped.map((gone) => {
    const without = (clock: Clock) =>
      Object.fromEntries(Object.entries(clock).filter(([author]) => !gone.includes(author)));
    return { held: without(held), claimed: without(claimed) };
  });
};

export const clockCheck: Check = check({
  id: '08.1',
  law: 'A higher counter gives the exact range that you lack',
  points: 8,
  place: { file: 'clocks.ts', symbol: 'lacking' },
  inputs: ({ random }): readonly Pair[] => [
    { held: { ann: 4 }, claimed: { ann: 7 } },
    { held: { ann: 7 }, claimed: { ann: 4 } },
    { held: {}, claimed: { ann: 2 } },
    { held: { ann: 2 }, claimed: {} },
    { held: { ann: 3 }, claimed: { ann: 3 } },
    ...Array.from({ length: 25 }, () => drawPair(random)),
    ...AWKWARD,
    ...AFTER_A_CALL,
  ],
  probes: [
    sharedMemory<Pair>('lacking', () => [
      { held: { ann: 4, ben: 2, cleo: 1 }, claimed: { ann: 7, ben: 1, dora: 2 } },
      ...AFTER_A_CALL,
    ]),
    {
      name: 'odd-counter',
      inputs: (): readonly Pair[] => [
        { held: { ann: 0 }, claimed: { ann: 1, ben: 0 } },
        ...[BEYOND.bits31, BEYOND.bits32].map((ann) => ({
          held: { ann },
          claimed: { ann: ann + 2 },
        })),
        { held: { ann: BEYOND.bits32 }, claimed: { ann: 5 } },
      ],
      text: ({ held }) => `lacking fails for the counter ${held['ann']}`,
    },
    {
      name: 'similar-authors',
      inputs: (): readonly Pair[] =>
        [CONFUSABLE.prefix, CONFUSABLE.letterCase].flatMap(([one, other]) => [
          { held: { [one]: 5 }, claimed: { [one]: 6, [other]: 3 } },
          { held: { [other]: 5 }, claimed: { [one]: 3, [other]: 6 } },
        ]),
      text: ({ claimed }) => `lacking confuses the authors ${Object.keys(claimed).join(' and ')}`,
    },
  ],
  observe(parts, pair: Pair) {
    const { lacking } = functionsOf(parts);
    const { held, claimed, earlier } = pair;
    if (earlier) {
      const counters = { ...pair[earlier] };
      for (const author of Object.keys(counters)) Object.assign(pair[earlier], { [author]: 1 });
      named('lacking, before', () =>
        pair.isShared ? lacking(held, claimed) : lacking({ ...held }, { ...claimed }),
      );
      Object.assign(pair[earlier], counters);
    }
    return watch(pair, {
      given: [held, claimed],
      call: () => named('lacking', () => lacking(held, claimed)),
      copy: (runs) => runs.map(({ author, from, to }) => ({ author, from, to })),
      callAgain: () => lacking({}, { zoe: 1 }),
    });
  },
  judge(pair, { result: runs, sideEffect }): Finding | undefined {
    if (sideEffect) return sideEffectOf('lacking', sideEffect, pairText(pair));
    const mistake = mistakeIn(pair, runs);
    if (!mistake) return undefined;
    const expected = runsText(right(pair));
    const cause = pair.earlier && remembers('lacking');
    return {
      ...mistake,
      ...cause,
      input: pairText(pair),
      saw: runsText(runs),
      expected,
      call: 'lacking',
    };
  },
  smaller,
  inputText: pairText,
  proves: (count) => `${count} pairs of version vectors`,
});
