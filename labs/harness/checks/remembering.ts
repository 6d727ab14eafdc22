/** Caches the reference's results that a pass shows next to the learner's, because `watch` needs them at every save. */

/** Memoises a function, so that it computes its result once for each input. Inputs are compared by identity. */
export const remembering = <Input extends object, Value extends object>(
  compute: (input: Input) => Value,
): ((input: Input) => Value) => {
  const known = new WeakMap<Input, Value>();
  return (input) => known.getOrInsertComputed(input, compute);
};
