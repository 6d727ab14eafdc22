/**
 * Measures the cost of the learner's `Past` (the store of causal histories) for one entry at the end of a long history.
 * Check 05.8 of lab 05 (mini-ledger) uses this price for its goal and its figure.
 *
 * Nothing is timed. The measurement counts the reads of a field or a list item of an entry. Code that walks through
 * copies of the entries makes no such reads, so the memory that it allocates is counted too. The bytes vary with what
 * the engine has optimised so far, so a price only says on which side of a limit they are.
 */
import type { Figure, Goal } from '#checkpoint';
import type { Past } from '#given/lab-05-mini-ledger';
import { allocatedBy, canMeasureMemory } from '#labs/harness/checks/memory.ts';
import { createRandom } from '#reference/sim/random.ts';
import { drawMoves, ENTRIES_MAX, entriesOf } from './history.ts';

/** The price of one call of `balance` and one of `keep`. */
export interface Price {
  readonly reads: number;
  /** Whether the calls allocate at most `KILOBYTES_MAX`. A browser cannot measure that, and leaves this field out. */
  readonly isSmall?: boolean;
}

const AUTHORS = ['ann', 'ben', 'cleo', 'dora'];
/** The number of entries at the end of the history that are measured. */
const MEASURED = 21;
const READS_MAX = 100;
const KILOBYTES_MAX = 20;

/** The reference's price, which is the same for every learner. A test verifies it. */
export const REFERENCE_PRICE: Price = { reads: 16, isSmall: true };

export const PRICED_TEXT = `${ENTRIES_MAX} entries by ${AUTHORS.length} authors`;

/** A deep copy that reports each read. It has getters, because `structuredClone` refuses a Proxy. */
const counting = <Value>(value: Value, count: () => void): Value => {
  if (typeof value !== 'object' || value === null) return value;
  const copy = Array.isArray(value) ? [] : {};
  for (const [key, item] of Object.entries(value)) {
    let field: unknown = counting(item, count);
    const get = (): unknown => {
      count();
      return field;
    };
    const set = (next: unknown): void => void (field = next);
    Object.defineProperty(copy, key, { get, set, enumerable: true, configurable: true });
  }
  return copy as Value;
};

/** A garbage collection during a call hides what the call has allocated. Such an outlier does not move the median. */
const medianOf = (values: readonly number[]): number =>
  values.toSorted((left, right) => left - right)[Math.floor(values.length / 2)]!;

/** Asks for the author's balance and then keeps the entry, as a ledger does. */
export const priceOf = (createPast: () => Past): Price => {
  const moves = drawMoves(createRandom('price'), ENTRIES_MAX, () => ({ hours: 1 }), AUTHORS);
  let reads = 0;
  const entries = counting(entriesOf(moves), () => void (reads += 1));
  const past = createPast();
  for (const entry of entries.slice(0, -MEASURED)) past.keep(entry, true);
  const prices = entries.slice(-MEASURED).map((entry) => {
    const { links, author } = entry;
    reads = 0;
    const calls = [() => void past.balance(links, author), () => past.keep(entry, true)];
    let bytes = 0;
    if (canMeasureMemory()) bytes = allocatedBy(calls, Number.POSITIVE_INFINITY);
    else for (const call of calls) call();
    return { reads, bytes };
  });
  return {
    reads: medianOf(prices.map((price) => price.reads)),
    ...(canMeasureMemory() && {
      isSmall: medianOf(prices.map(({ bytes }) => bytes)) <= KILOBYTES_MAX * 1_000,
    }),
  };
};

/** Formats a price: `12 reads and at most 20 kB`. */
export const priceText = ({ reads, isSmall }: Price): string =>
  isSmall === undefined
    ? `${reads} reads (measuring its memory needs the terminal)`
    : `${reads} reads and ${isSmall ? 'at most' : 'more than'} ${KILOBYTES_MAX} kB`;

/** Only a representation whose cost does not grow with the history meets the goal. */
export const goalOf = (price: Price): Goal => ({
  isMet: price.reads <= READS_MAX && price.isSmall === true,
  text: `at most ${READS_MAX} reads and ${KILOBYTES_MAX} kB for one more entry; your past.ts takes ${priceText(price)}`,
});

export const figureOf = ({ reads, isSmall }: Price): Figure => ({
  value: reads,
  reference: REFERENCE_PRICE.reads,
  unit: 'field reads to add one entry',
  better: 'less',
  ...(isSmall === undefined && { price: 'measuring its memory needs the terminal' }),
  ...(isSmall === false && {
    price: `over ${KILOBYTES_MAX} kB of memory allocated to add one entry`,
  }),
});
