/** Results of the reference that a pass shows next to the learner's. `watch` asks for the same ones at every save. */

/** The same function, which computes its result once for each input. Inputs are compared by identity. */
export const remembering = <Input extends object, Value extends object>(
  compute: (input: Input) => Value,
): ((input: Input) => Value) => {
  const known = new WeakMap<Input, Value>();
  return (input) => {
    const value = known.get(input) ?? compute(input);
    known.set(input, value);
    return value;
  };
};
