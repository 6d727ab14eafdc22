/**
 * Serializes a value as canonical JSON (RFC 8785), for layer 1 (content addressing). Keys are sorted, there is no white
 * space, and scalars are printed as in ECMAScript.
 *
 * Each `write` function returns the text, or the problem that it found. As the recursion returns, each level puts its
 * key in front of the problem's path. A refusal therefore names its location, and no path is built if there is no
 * problem.
 */
import {
  CONTENT_BYTES_MAX,
  DEPTH_MAX,
  type Content,
  type ContentStatus,
} from '#contracts/content.ts';
import { accepted, refused } from '#contracts/outcome.ts';

interface Problem {
  readonly status: ContentStatus;
  readonly expected: string;
  readonly came: string;
  readonly path: string;
}

/** How many characters may still be written. A small value with shared references can have a huge serialization. */
interface Budget {
  characters: number;
}

/** Returns the canonical form of a value, or the reason why it has none. */
export const canonicalize: Content['canonicalize'] = (value) => {
  const text = write(value, 0, { characters: CONTENT_BYTES_MAX });
  if (typeof text !== 'string') {
    const where = text.path === '' ? 'at the root' : `at ${clip(text.path)}`;
    return refused(text.status, `${where}: expected ${text.expected}, came ${text.came}`);
  }
  const bytes = Buffer.byteLength(text);
  if (bytes > CONTENT_BYTES_MAX) {
    return refused('too_large', `expected at most ${CONTENT_BYTES_MAX} bytes, came ${bytes}`);
  }
  return accepted(text);
};

/** Whether a number is not finite, or is printed as an integer that is too large to be exact. */
export const isUnsafe = (number: number): boolean => {
  const magnitude = Math.abs(number);
  // From 1e21 on, ECMAScript prints an exponent, so no reader expects an exact integer. RFC 8785 itself uses 1e+30.
  return !(magnitude < 2 ** 53) && !(magnitude >= 1e21 && magnitude < Infinity);
};

/** Whether a value is an object without a class. JSON would lose the class. */
export const isPlainObject = (value: unknown): value is Readonly<Record<string, unknown>> => {
  if (typeof value !== 'object' || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === Object.prototype || prototype === null;
};

/** Shortens untrusted text for an error message. */
export const clip = (text: string): string =>
  text.length <= 60 ? text : `${text.slice(0, 60)}... (${text.length} characters)`;

const write = (value: unknown, depth: number, budget: Budget): string | Problem => {
  switch (typeof value) {
    case 'string':
      return writeString(value, budget);
    case 'number':
      return writeNumber(value, budget);
    case 'boolean':
      return charge(value ? 'true' : 'false', budget);
    case 'object':
      if (value === null) return charge('null', budget);
      if (depth === DEPTH_MAX) {
        return problem('too_deep', `at most ${DEPTH_MAX} arrays and objects`, 'one more');
      }
      if (Array.isArray(value)) return writeArray(value, depth + 1, budget);
      if (isPlainObject(value)) return writeObject(value, depth + 1, budget);
      return problem('value_unrepresentable', 'a plain object', 'an instance of a class');
    default:
      return problem('value_unrepresentable', 'a JSON value', `a value of type ${typeof value}`);
  }
};

/** Up to this number of keys, insertion sort is faster than `sort`: a record is serialized in half the time. */
const INSERTION_SORT_KEYS_MAX = 16;

/** The object's own keys, sorted by UTF-16 code units (RFC 8785, 3.2.3). Both `sort` and `>` compare in this way. */
const sortedKeys = (object: object): string[] => {
  const keys = Object.keys(object);
  if (keys.length > INSERTION_SORT_KEYS_MAX) return keys.sort();
  for (let next = 1; next < keys.length; next++) {
    const key = keys[next]!;
    let place = next;
    for (; place > 0 && keys[place - 1]! > key; place--) keys[place] = keys[place - 1]!;
    keys[place] = key;
  }
  return keys;
};

const writeObject = (
  object: Readonly<Record<string, unknown>>,
  depth: number,
  budget: Budget,
): string | Problem => {
  let text = '';
  for (const key of sortedKeys(object)) {
    const name = writeString(key, budget);
    if (typeof name !== 'string') return underKey(key, name);
    const value = write(object[key], depth, budget);
    if (typeof value !== 'string') return underKey(key, value);
    text += text === '' ? `${name}:${value}` : `,${name}:${value}`;
  }
  return `{${text}}`;
};

const writeArray = (array: readonly unknown[], depth: number, budget: Budget): string | Problem => {
  let text = '';
  for (let index = 0; index < array.length; index++) {
    const value = write(array[index], depth, budget);
    if (typeof value !== 'string') return underKey(String(index), value);
    text += index === 0 ? value : `,${value}`;
  }
  return `[${text}]`;
};

const writeNumber = (number: number, budget: Budget): string | Problem => {
  if (isUnsafe(number)) {
    return problem('number_unsafe', 'a finite number, integers up to 2^53-1', String(number));
  }
  return charge(String(number), budget); // -0 prints as 0.
};

// Printable ASCII without the quote and the backslash needs no escape. That covers most strings.
const PLAIN_STRING = /^[ !#-[\]-~]*$/;
// With the `u` flag, a surrogate pair is one character, so only a lone surrogate matches.
const LONE_SURROGATE = /\p{Surrogate}/u;

/** Whether the text has half of a surrogate pair without the other half. Such a text cannot be encoded in UTF-8. */
export const hasLoneSurrogate = (text: string): boolean => LONE_SURROGATE.test(text);

const writeString = (string: string, budget: Budget): string | Problem => {
  if (string.length > budget.characters) return charge(string, budget);
  if (PLAIN_STRING.test(string)) return charge(`"${string}"`, budget);
  if (hasLoneSurrogate(string)) {
    return problem('surrogate_lone', 'pairs of surrogates', clip(JSON.stringify(string)));
  }
  return charge(JSON.stringify(string), budget);
};

/** Subtracts the length of a text from the budget. Returns the text, or a problem if the budget is exceeded. */
const charge = (text: string, budget: Budget): string | Problem => {
  budget.characters -= text.length;
  if (budget.characters >= 0) return text;
  return problem('too_large', `at most ${CONTENT_BYTES_MAX} bytes`, 'more');
};

const problem = (status: ContentStatus, expected: string, came: string): Problem => ({
  status,
  expected,
  came,
  path: '',
});

const underKey = (key: string, { path, ...rest }: Problem): Problem => ({
  ...rest,
  path: `/${clip(key)}${path}`,
});
