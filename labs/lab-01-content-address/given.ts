/** Given in lab 01 (content addressing): types, and tests on values that need more JavaScript than the lab teaches. */

/** Any value at all. The compiler lets you do everything with it. */
// oxlint-disable-next-line typescript/no-explicit-any -- types are no subject of the first lab
export type Anything = any;

/** Whether a value is a plain object, such as `{ hours: 5 }`. An array, a Map or a Date is not. */
export const isPlainObject = (value: unknown): value is { readonly [key: string]: Anything } => {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
};

/** Whether a string is free of lone surrogates. A string that was cut inside an emoji ends with one. */
export const isWholeText = (text: string): boolean => !/\p{Surrogate}/u.test(text);

/** The limit is far deeper than any record. It ends the recursion for a value that contains itself. */
const LEVELS_MAX = 100;

const survivesParsing = (value: unknown, level: number): boolean => {
  if (typeof value === 'string') return isWholeText(value);
  // Larger integers may have been rounded. The comparison is also false for NaN.
  if (typeof value === 'number') return Math.abs(value) < 2 ** 53;
  if (value === null || typeof value === 'boolean') return true;
  if (level > LEVELS_MAX) return false;
  const survives = (part: unknown): boolean => survivesParsing(part, level + 1);
  // `every` would skip the holes of a sparse array. The copy has undefined in each hole.
  if (Array.isArray(value)) return Array.from(value).every(survives);
  return isPlainObject(value) && Object.entries(value).flat().every(survives);
};

/**
 * Whether JSON can hold this value and all its parts without loss. It is false for `undefined`, `NaN`, a number beyond
 * ±(2 ** 53 - 1), a lone surrogate, a Date, a Map and the like, and for more than 100 levels of nesting.
 */
export const hasCanonicalForm = (value: unknown): boolean => survivesParsing(value, 1);

/** Two records as somebody wrote them. */
export interface Pair {
  readonly left: string;
  readonly right: string;
}

/** An answer, or a function that returns it. */
type Answer<Value, Question extends readonly unknown[]> = Value | ((...question: Question) => Value);

/** The answer to question 01.8: the letters of the pairs that share one hash. */
export type Trace = Answer<readonly string[], [pairs: readonly Pair[]]>;

/** The answer to question 01.9: two values for each fault, by its name. One of the two has exactly these `keys`. */
export type Explain = Answer<
  { readonly [fault: string]: readonly Anything[] },
  [keys: readonly string[]]
>;
