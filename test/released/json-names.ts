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

/** The names of `then` that `now` lacks. */
export const lost = (then: readonly string[], now: readonly string[]): readonly string[] =>
  then.filter((name) => !now.includes(name));
