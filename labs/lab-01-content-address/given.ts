/** Given in lab 01: a type, and two tests on values that take more JavaScript than this lab teaches. */

/** Any value at all. The compiler lets you do everything with it. */
// oxlint-disable-next-line typescript/no-explicit-any -- types are no subject of the first lab
export type Anything = any;

/** Whether a value is an object that is only its keys, such as `{ hours: 5 }`. An array, a Map or a Date is not. */
export const isPlainObject = (value: unknown): value is { readonly [key: string]: Anything } => {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
};

/** Whether a string is free of lone surrogates. A string that was cut inside an emoji ends with one. */
export const isWholeText = (text: string): boolean => !/\p{Surrogate}/u.test(text);

/** Two records as somebody wrote them. */
export interface Pair {
  readonly left: string;
  readonly right: string;
}

/** An answer, or a function that returns it. */
type Answer<Value, Question extends readonly unknown[]> = Value | ((...question: Question) => Value);

/** 01.8: the letters of pairs. */
export type Trace = Answer<readonly string[], [pairs: readonly Pair[]]>;

/** 01.9: two values for each fault, by its name. One of the two has exactly these keys. */
export type Explain = Answer<
  { readonly [fault: string]: readonly Anything[] },
  [keys: readonly string[]]
>;
