/** 08.1: what a claimed clock shows to be missing. */
import { check, type Check, type Finding } from '#checkpoint';
import type { Clock, Run } from '#given/lab-08-pull-protocol';
import type { Random } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';

/** Your clock, and the one that a peer claims. */
export interface Pair {
  readonly held: Clock;
  readonly claimed: Clock;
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

const clockText = (clock: Clock): string =>
  Object.entries(clock)
    .map(([author, count]) => `${author} ${count}`)
    .join(', ') || 'nothing';

export const pairText = ({ held, claimed }: Pair): string =>
  `you have ${clockText(held)}; the peer claims ${clockText(claimed)}`;

export const runsText = (runs: readonly Run[]): string =>
  runs.map(({ author, from, to }) => `${author} ${from}..${to}`).join(', ') || 'nothing';

/** The one run of each author that is missing. */
const right = ({ held, claimed }: Pair): readonly Run[] =>
  Object.entries(claimed)
    .filter(([author, to]) => to > (held[author] ?? 0))
    .map(([author, to]) => ({ author, from: (held[author] ?? 0) + 1, to }));

type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'because'>;

const mistakeIn = ({ held, claimed }: Pair, runs: readonly Run[]): Mistake | undefined => {
  for (const { author, from, to } of runs) {
    const [mine, theirs] = [held[author] ?? 0, claimed[author] ?? 0];
    if (from <= mine) {
      return {
        diagnosis: 'asks-for-what-it-has',
        headline: `You ask for ${author} ${from}, and you have it`,
        because: `a counter is the number of the last entry: ${author} ${mine} means that you have 1 to ${mine}`,
      };
    }
    if (to > theirs) {
      return {
        diagnosis: 'asks-beyond-the-claim',
        headline: `You ask for ${author} ${to}, and the peer does not claim to have it`,
        because: `the peer claims ${theirs === 0 ? 'no entries' : `only 1 to ${theirs}`} of ${author}`,
      };
    }
    if (from > to) {
      return {
        diagnosis: 'asks-for-no-entry',
        headline: `The run ${author} ${from}..${to} contains no entry`,
        because: 'a peer has something for you only if its counter is higher than yours',
      };
    }
  }
  const isAsked = (author: string, number: number): boolean =>
    runs.some((run) => run.author === author && run.from <= number && number <= run.to);
  for (const { author, from, to } of right({ held, claimed })) {
    for (let number = from; number <= to; number++) {
      if (isAsked(author, number)) continue;
      return {
        diagnosis: 'leaves-a-run-out',
        headline: `You do not ask for ${author} ${number}, and you lack it`,
        because: `the peer claims ${to} entries of ${author}, and you have ${from - 1}`,
      };
    }
  }
  const of = (author: string) => runs.filter((run) => run.author === author).length;
  const several = runs.find(({ author }) => of(author) > 1);
  return (
    several && {
      diagnosis: 'several-runs',
      headline: `You ask for entries of ${several.author} in ${of(several.author)} runs, and one is enough`,
      because: 'a run costs the same for one entry and for a million',
    }
  );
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
  ],
  observe: (parts, { held, claimed }: Pair) => functionsOf(parts).lacking(held, claimed),
  judge(pair, runs): Finding | undefined {
    const mistake = mistakeIn(pair, runs);
    if (!mistake) return undefined;
    const expected = runsText(right(pair));
    return { ...mistake, input: pairText(pair), saw: runsText(runs), expected };
  },
  inputText: pairText,
  proves: (count) => `${count} pairs of clocks`,
});
