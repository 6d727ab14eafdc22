/** What a script can rely on in a JSON answer: the names of its fields. */

/** The names inside of these depend on what happened to be counted. The lists of contracts have them all. */
const COUNTED = new Set(['counters', 'attributes', 'resourceSpans']);

const pathsIn = (value: unknown, way: string): readonly string[] => {
  if (Array.isArray(value)) return value.flatMap((each) => pathsIn(each, `${way}[]`));
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, inner]) => {
    const path = `${way}.${/^(did:|[0-9a-f]{64}$)/.test(name) ? '*' : name}`;
    return COUNTED.has(name) ? [path] : [path, ...pathsIn(inner, path)];
  });
};

/** The path of every field, such as `.result.accounts[].did`. A name that is a DID or a record id is `*`. */
export const namesIn = (value: unknown): readonly string[] => [...new Set(pathsIn(value, ''))];

/** The fields of `council status` and the words of `sim` that were removed on purpose, as the changelog says. */
const REMOVED = [
  '.result.open[].hiddenFrom',
  '.result.suspended',
  '.result.ordering.earlier',
  '.result.ordering.withoutWithdrawals',
  'unannounced',
  'one-direct-vote',
];

/** The names of then that are missing now, unless they were removed on purpose. */
export const lost = (then: readonly string[], now: readonly string[]): readonly string[] =>
  then.filter((name) => !now.includes(name) && !REMOVED.includes(name));
