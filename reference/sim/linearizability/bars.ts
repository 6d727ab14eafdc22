/** Draws the operations of a history as text bars on a time line, for the linearizability checker. */
import { validateHistory, type Operation } from './history.ts';

const COLUMNS_MIN = 20;
/** The most columns from one time to the next. */
const STRIDE_MAX = 6;
const GAP = '  ';

/** Cuts the middle out, because a label tends to begin with the client and to end with the output. */
const fit = (label: string[], width: number): string => {
  if (label.length <= width) return label.join('') + ' '.repeat(width - label.length);
  const head = Math.floor((width - 3) / 2);
  return [...label.slice(0, head), '...', ...label.slice(head + 3 - width)].join('');
};

/**
 * One row of at most `columns` characters for each operation: its label, then `|---|` from invocation to response, or
 * `|--->` if no response came. The line shows the order of the times, not their distance. Two bars share a column
 * exactly if their operations are concurrent, for up to `columns / 4` operations. With more, close times may merge.
 *
 * Throws a `RangeError` for impossible times, or for fewer than 20 columns.
 */
export const timeBars = <Input, Output>(
  operations: readonly Operation<Input, Output>[],
  labelOf: (operation: Operation<Input, Output>) => string,
  columns: number,
): string[] => {
  if (!(columns >= COLUMNS_MIN)) {
    throw new RangeError(`columns must be ${COLUMNS_MIN} or more, but is ${columns}.`);
  }
  validateHistory(operations);
  const ends = operations.flatMap(({ invokedAt, response }) => [
    invokedAt,
    response?.at ?? Infinity,
  ]);
  const times = [...new Set(ends)].toSorted((a, b) => a - b);
  const labels = operations.map((each) => Array.from(labelOf(each).replaceAll(/[\t\r\n]+/g, ' ')));

  const room = Math.floor(columns) - GAP.length;
  const longest = labels.reduce((most, { length }) => Math.max(most, length), 0);
  const labelWidth = Math.min(longest, room - Math.min(2 * times.length, Math.floor(columns / 2)));
  const intervals = Math.max(1, times.length - 1);
  const span = Math.min(room - labelWidth - 1, intervals * STRIDE_MAX);
  const columnOf = new Map(
    times.map((time, index) => [time, Math.round((index * span) / intervals)]),
  );

  return operations.map(({ invokedAt, response }, index) => {
    const from = columnOf.get(invokedAt) ?? 0;
    const to = columnOf.get(response?.at ?? Infinity) ?? span;
    const bar = (to > from ? '|'.padEnd(to - from, '-') : '') + (response ? '|' : '>');
    return fit(labels[index] ?? [], labelWidth) + GAP + ' '.repeat(from) + bar;
  });
};
