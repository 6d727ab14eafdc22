/**
 * A cache for the exam questions about flaws. Their search for a suitable state needs the same few simulated runs again
 * and again.
 */

/** Memoises a function by a key that is JSON. Calls with the same key must have the same result. */
export const cachedBy = <Arguments extends readonly unknown[], Value>(
  keyOf: (...all: Arguments) => unknown,
  compute: (...all: Arguments) => Value,
): ((...all: Arguments) => Value) => {
  const known = new Map<string, Value>();
  return (...all) => {
    const key = JSON.stringify(keyOf(...all));
    return known.getOrInsertComputed(key, () => compute(...all));
  };
};
