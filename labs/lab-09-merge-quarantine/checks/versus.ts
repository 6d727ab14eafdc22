/**
 * The `versus` command for lab 09 (merge and quarantine), which compares the learner's code with the reference. It
 * compares the results on which all correct programs agree: the forks, the merge report under a given rule, and the
 * inbox.
 */
import { comparison, type Comparison } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import type { Entry, Report } from '../given.ts';
import { functionsOf, idsIn } from '../parts.ts';
import { disguised } from './counting.ts';
import {
  drawHistory,
  historyText,
  smallerHistories,
  smallest,
  withoutLetters,
} from './histories.ts';
import { listText, playInbox, playText, smallerPlays, type Play } from './inbox-play.ts';

interface VersusInput {
  /** The node has the first half, and the second half comes as a batch. */
  readonly entries: readonly Entry[];
  readonly inbox: Play;
}

const drawPlay = (random: Random): Play => {
  let day = 0;
  const steps = Array.from({ length: 8 }, () => {
    day += random.integer(4);
    return { day, adds: random.pick(['a', 'b', 'c', 'd', 'e']), restarts: random.next() < 0.3 };
  });
  return { itemsMax: 3, steps };
};

const textOf = (ids: unknown): string => idsIn(ids)?.toSorted().join(' ') ?? 'no list';

export const versus: Comparison = comparison<VersusInput>({
  noun: 'run',
  place: { file: 'merge.ts', symbol: 'merge' },
  inputs: ({ random }) =>
    Array.from({ length: 30 }, () => ({
      entries: drawHistory(random, 12),
      inbox: drawPlay(random),
    })),
  observe(parts, { entries, inbox }) {
    const { forksIn, merge } = functionsOf(parts);
    const half = entries.length >> 1;
    const forks = [...(forksIn(disguised({ entries }).list) as Iterable<unknown>)]
      .map(textOf)
      .sort();
    const report = merge(entries.slice(0, half), entries.slice(half), smallest) as Report;
    return {
      points: [
        { at: 'forksIn', shows: { forks: forks.join(', ') || 'none' } },
        {
          at: 'merge of the second half, if the smallest id counts',
          shows: {
            accepted: textOf(report.accepted),
            quarantined: textOf(report.quarantined),
            duplicates: textOf(report.duplicates),
            displaced: textOf(report.displaced),
          },
        },
        ...playInbox(parts, inbox).map((list, index) => ({
          at: `the inbox after step ${index + 1}`,
          shows: { items: listText(list) },
        })),
      ],
    };
  },
  smaller: ({ entries, inbox }) => [
    ...smallerHistories(entries).map((fewer) => ({ entries: withoutLetters(fewer), inbox })),
    ...smallerPlays(inbox).map((shorter) => ({ entries, inbox: shorter })),
  ],
  inputText: ({ entries, inbox }) => `${historyText(entries)}; an inbox with ${playText(inbox)}`,
});
