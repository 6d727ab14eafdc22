/** Formats the times in the trace of a failed run, all with the same number of decimals. */
import type { TraceLine } from '#checkpoint';

/** Returns the number of decimals that the times need: `0.2`, or `0.20` beside `1.25`. */
const digitsOf = (times: readonly number[]): number =>
  [100, 10].findIndex((unit) => times.every((atMs) => atMs % unit === 0)) + 1 || 3;

/** Returns a text such as `0.2 s` for each event, or '' for one without a time. */
export const timesOf = (events: readonly TraceLine[]): readonly string[] => {
  const digits = digitsOf(events.flatMap(({ atMs = [] }) => atMs));
  return events.map(({ atMs, inMs = false }) => {
    if (atMs === undefined) return '';
    return inMs ? `${atMs} ms` : `${(atMs / 1_000).toFixed(digits)} s`;
  });
};
