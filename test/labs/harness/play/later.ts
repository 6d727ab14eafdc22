/** A promise that a test keeps when it likes. */
export const later = <Value>() => {
  let resolve = (_value: Value): void => {};
  const promise = new Promise<Value>((kept) => (resolve = kept));
  return { promise, resolve: (value: Value) => resolve(value) };
};
