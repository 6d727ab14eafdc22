/**
 * The `versus` comparison of lab 05 (mini-ledger). It compares the verdicts and balances of the learner's ledger and
 * the reference after each entry, because all correct ledgers agree on these.
 */
import { comparison, type Comparison, type Point } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { createPastOf } from './asking.ts';
import { drawMoves, entriesOf, pays, smallerMoves, type Move } from './history.ts';
import { createOf, play } from './play.ts';
import { arrivals, decidableAfter, orderText, shuffled } from './waiting.ts';

const byText = (left: string, right: string): number => (left < right ? -1 : 1);

/**
 * Generates a history with a limit for each entry. An author's limit never falls, so no author is already over the
 * limit before signing.
 */
const draw = (random: Random, count: number): readonly Move[] => {
  const limits = new Map<string, number>();
  return drawMoves(random, count, (author) => {
    const limit = (limits.get(author) ?? 2 + random.integer(8)) + random.integer(3);
    limits.set(author, limit);
    return {
      hours: 1 + random.integer(7),
      limit,
      ...(random.next() < 0.1 && { fault: 'unauthorised' as const }),
      ...(random.next() < 0.2 && { shape: 'shared' as const }),
    };
  });
};

/** ben's balance is 2^53 + 1, which a JavaScript number cannot represent. */
const LARGE_SUM = [pays('ann', 'ben', 2 ** 53, [], { limit: 2 ** 53 }), pays('cleo', 'ben', 1)];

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
    /** The ids that can have a verdict after each arrival. */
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
