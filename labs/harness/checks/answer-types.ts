/**
 * Handles an answer in `answers.ts` that has an unexpected type: converts it if its meaning is clear, and otherwise
 * explains the error.
 */
import type { Finding } from '#checkpoint';
import { isObject } from '../world/value-text.ts';
import { hasObjectAsBody, PARENTHESES } from './parentheses.ts';

/** The type of an answer: `['number']` is a list of numbers, and the key `*` stands for every key of an object. */
export type Form = 'number' | 'string' | 'any' | readonly [Form] | { readonly [key: string]: Form };

/** The part of an answer that has a wrong type. */
export interface Mismatch {
  /** The path within the answer: `balances.ann`, `accepted[0]`, or '' for the whole answer. */
  readonly path: string;
  readonly saw: string;
  readonly expected?: string;
  readonly because?: string;
}

const DEPTH_MAX = 100;

const tagOf = (value: object): string => Object.prototype.toString.call(value).slice(8, -1);

const below = (path: string, key: string): string => (path === '' ? key : `${path}.${key}`);

/** Converts a Map to an object, a Set or typed array to a list, and a BigInt to a number. The conversion is shallow. */
export const converted = (value: unknown): unknown => {
  if (typeof value === 'bigint') return Number(value);
  if (!isObject(value)) return value;
  if (value instanceof Map)
    return [...value.keys()].some(isObject) ? value : Object.fromEntries(value);
  if (value instanceof Set) return [...value];
  if (ArrayBuffer.isView(value) && 'length' in value) return Array.from(value as Uint8Array);
  if ([Number, String, Boolean].some((type) => value instanceof type)) return value.valueOf();
  return 'toJSON' in value && typeof value.toJSON === 'function' ? value.toJSON() : value;
};

/** Describes a value that JSON cannot represent. Returns undefined for any other value. */
const beyondJson = (value: unknown): string | undefined => {
  if (value === undefined) return 'undefined';
  if (typeof value === 'number') return Number.isFinite(value) ? undefined : String(value);
  if (['function', 'symbol', 'bigint'].includes(typeof value)) return `a ${typeof value}`;
  if (!isObject(value) || Array.isArray(value)) return undefined;
  const tag = tagOf(value);
  if (tag === 'Object' || (tag !== 'Promise' && Object.keys(value).length > 0)) return undefined;
  return `${/^[AEIO]/.test(tag) ? 'an' : 'a'} ${tag}`;
};

/** An answer as JSON. `null` replaces each value that cannot be serialised, and `lost` describes the first one. */
export interface Carried {
  readonly json: unknown;
  readonly lost?: Mismatch;
}

/** Converts an answer to JSON, including all nested values. */
export const asJson = (answer: unknown): Carried => {
  let lost: Mismatch | undefined;
  const copy = (given: unknown, path: string, parents: readonly unknown[]): unknown => {
    const lose = (saw: string): null => {
      const because = 'the grader does not wait for an answer: write it without async or Promise';
      lost ??= { path, saw, ...(given instanceof Promise && { because }) };
      return null;
    };
    if (parents.includes(given)) return lose('a value that contains itself');
    if (parents.length > DEPTH_MAX) return lose(`more than ${DEPTH_MAX} levels`);
    const value = converted(given);
    const words = beyondJson(value);
    if (words !== undefined) return lose(words);
    if (!isObject(value)) return value;
    const chain = [...parents, given];
    if (Array.isArray(value)) {
      return Array.from(value, (item, index) => copy(item, `${path}[${index}]`, chain));
    }
    const entries = Object.entries(value).filter(([, item]) => item !== undefined);
    return Object.fromEntries(
      entries.map(([key, item]) => [key, copy(item, below(path, key), chain)]),
    );
  };
  const json = copy(answer, '', []);
  return { json, ...(lost && { lost }) };
};

/** Explains why the function with this source text returned undefined. */
export const nothingReturned = (source: string): Mismatch => ({
  path: '',
  saw: 'undefined: the function returns nothing',
  because: hasObjectAsBody(source)
    ? PARENTHESES
    : 'write the answer after return, and begin it on the same line',
});

const isList = (form: Form): form is readonly [Form] => Array.isArray(form);

const formText = (form: Form): string => {
  if (form === 'any') return 'a value like the one in the example';
  if (typeof form === 'string') return `a ${form}`;
  if (isList(form))
    return form[0] === 'number' || form[0] === 'string' ? `a list of ${form[0]}s` : 'a list';
  return '*' in form ? 'an object' : `an object: { ${Object.keys(form).join(', ')} }`;
};

const jsonText = (json: unknown): string =>
  json === null
    ? 'null'
    : `the ${Array.isArray(json) ? 'list' : typeof json} ${JSON.stringify(json).slice(0, 100)}`;

/** Yields each value in an answer that does not match its form. The question handles missing and unknown keys. */
function* mismatchesIn(json: unknown, form: Form, path = ''): Generator<Mismatch, void> {
  if (form === 'any' || typeof json === form) return;
  if (typeof form === 'string' || !isObject(json) || isList(form) !== Array.isArray(json)) {
    yield { path, saw: jsonText(json), expected: formText(form) };
    return;
  }
  for (const [key, item] of Object.entries(json)) {
    if (isList(form)) yield* mismatchesIn(item, form[0], `${path}[${key}]`);
    else
      yield* mismatchesIn(
        item,
        form[Object.hasOwn(form, key) ? key : '*'] ?? 'any',
        below(path, key),
      );
  }
}

/**
 * Returns a finding if an answer contains a value of a wrong type.
 *
 * @param name The name of the question, if the check asks several.
 */
export const typeFinding = (
  { json, lost }: Carried,
  form: Form,
  name?: string,
): Finding | undefined => {
  const [first] = mismatchesIn(json, form);
  const mismatch = lost ? { ...(first?.path === lost.path && first), ...lost } : first;
  if (!mismatch) return undefined;
  const {
    path,
    saw,
    expected = formText('any'),
    because = 'an answer has the same form as the example in answers.ts',
  } = mismatch;
  const part = path.replaceAll(/\p{C}/gu, '').slice(0, 40);
  const key = name !== undefined && path === '' ? `, under the key '${name}'` : '';
  return {
    diagnosis: 'answer-of-another-type',
    headline: `${path === '' ? 'The' : 'A part of the'} answer${name === undefined ? '' : ` for '${name}'`} has a wrong type`,
    input: lost ? 'your answer' : `your answer, ${jsonText(json)}`,
    saw: path === '' ? saw : `at ${part}: ${saw}`,
    expected: `${expected}${key}`,
    because,
  };
};
