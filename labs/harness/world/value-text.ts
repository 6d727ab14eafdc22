/**
 * Formats a value from the learner's code for feedback. Unlike JSON, these formats keep `NaN`, `undefined` and `-0` as
 * they are.
 */

/** Whether a value is an object or a list. Unlike `typeof`, it excludes `null`. */
export const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null;

/** Returns the name of an object's kind, with its article: `a Set`. */
const kindText = (value: object): string => {
  const name = Object.prototype.toString.call(value).slice('[object '.length, -1);
  if (name === 'Object') return 'a plain object';
  return `${/^[AEIO]/.test(name) ? 'an' : 'a'} ${name}`;
};

const primitiveText = (value: unknown): string => {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'bigint') return `${value}n`;
  return Object.is(value, -0) ? '-0' : String(value);
};

/** Describes a value in two or three words: `a Set`, `a list of 300`, `0`. */
export const valueText = (value: unknown): string => {
  if (Array.isArray(value)) return `a list of ${value.length}`;
  if (typeof value === 'function') return 'a function';
  if (isObject(value)) return kindText(value);
  const text = primitiveText(value);
  return typeof value !== 'string' || text.length <= 24 ? text : `${text.slice(0, 20)}..."`;
};

/** Yields the text of a value piece by piece, so that a reader can stop early in a huge value or in a cycle. */
function* piecesOf(value: unknown): Generator<string, void> {
  if (value instanceof Promise) yield 'a promise';
  else if (Array.isArray(value)) yield* listed('[', value, piecesOf, ']');
  else if (value instanceof Set) yield* listed('new Set([', value, piecesOf, '])');
  else if (value instanceof Map) yield* listed('new Map([', value, piecesOf, '])');
  else if (typeof value !== 'object' || value === null) {
    yield typeof value === 'function' ? 'a function' : primitiveText(value);
  } else if (kindText(value) === 'a plain object') {
    yield* listed('{', Object.entries(value), piecesOfField, '}');
  } else yield kindText(value);
}

function* piecesOfField([key, value]: [string, unknown]): Generator<string, void> {
  yield `${JSON.stringify(key)}:`;
  yield* piecesOf(value);
}

function* listed<Item>(
  opening: string,
  items: Iterable<Item>,
  piecesOfItem: (item: Item) => Iterable<string>,
  closing: string,
): Generator<string, void> {
  yield opening;
  let separator = '';
  for (const item of items) {
    yield separator;
    yield* piecesOfItem(item);
    separator = ',';
  }
  yield closing;
}

/**
 * Writes a value as a JavaScript literal: `{"ann":NaN,"ben":[undefined,-0]}`. For JSON, this is what `JSON.stringify`
 * writes. A longer text is cut after `lengthMax` characters, and ends with `...`.
 *
 * Call it in `observe`, because the observation that reaches `judge` is JSON, in which `NaN` has become `null`.
 */
export const literalOf = (value: unknown, lengthMax = 80): string => {
  let text = '';
  for (const piece of piecesOf(value)) {
    text += piece;
    if (text.length > lengthMax) return `${text.slice(0, lengthMax)}...`;
  }
  return text;
};
