/** What two correct ledgers do alike: the verdicts and balances after each entry. */
import { comparison, type Comparison, type Point } from '#checkpoint';
import { createPastOf } from './asking.ts';
import { entriesOf, smallerMoves, type Move } from './history.ts';
import { createOf, play } from './play.ts';
import { arrivals, decidableAfter, draw, LARGE_SUM, orderText, shuffled } from './waiting.ts';

const byText = (left: string, right: string): number => (left < right ? -1 : 1);

export const versus: Comparison = comparison<readonly Move[]>({
  noun: 'log',
  place: { file: 'ledger.ts', symbol: 'create' },
  inputs: ({ random }) => [
    ...Array.from({ length: 20 }, () => shuffled(random, draw(random, 12), 0)),
    LARGE_SUM,
  ],
  observe(parts, moves) {
    const steps = play(createOf(parts), createPastOf(parts)(), moves, { balances: true });
    const entries = entriesOf(moves);
    /** Entries whose verdict comes with each arrival. */
    const after = decidableAfter(moves).map((ids) => [...ids]);
    const decidable = after.map((ids, index) =>
      ids.filter((id) => !after[index - 1]?.includes(id)),
    );
    const points = steps.map(({ place, balances = [] }, index): Point => {
      const decided = new Map(steps.slice(0, index + 1).flatMap((step) => step.decided));
      const shown = decidable[index]!.map((id) => [id, decided.get(id) ?? 'no verdict']);
      const sums = balances.filter(([, sum]) => sum !== '0').map((row) => row.join(' '));
      return {
        at: `after ${entries[place]!.id} came`,
        shows: { ...Object.fromEntries(shown), balances: sums.sort(byText).join(', ') || 'all 0' },
        before: arrivals(moves, steps, index, ''),
      };
    });
    return { points };
  },
  inputText: orderText,
  smaller: smallerMoves,
});
