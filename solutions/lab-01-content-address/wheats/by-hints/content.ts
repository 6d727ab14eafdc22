/** What a learner writes who follows each third hint word for word. */
import type { Json } from '#contracts/identifiers.ts';
import { isPlainObject, isWholeText, type Anything } from '#given/lab-01-content-address';

// Accept null, booleans, strings that pass isWholeText, and numbers whose Math.abs is below 2 ** 53. Accept an array,
// or an object that passes isPlainObject, if you accept all its parts, including the keys. Refuse everything else.
const isAccepted = (value: Anything): boolean => {
  if (value === null || typeof value === 'boolean') return true;
  if (typeof value === 'string') return isWholeText(value);
  if (typeof value === 'number') return Math.abs(value) < 2 ** 53;
  if (Array.isArray(value)) return value.every(isAccepted);
  return isPlainObject(value) && Object.entries(value).every(isAccepted);
};

// Use recursion. For an array: the forms of its items, with commas, between [ and ]. For an object: the form of each
// key, a colon and the form of its value, with commas, between { and }. For null and anything else, use
// JSON.stringify.
const formOf = (value: Anything): string => {
  if (Array.isArray(value)) return `[${value.map(formOf).join(',')}]`;
  // JSON.stringify of a single string or number gives exactly its canonical form.
  if (value === null || typeof value !== 'object') return JSON.stringify(value);
  // Object.keys gives the keys, and sort puts them in order. For a flat object, that list can be the second argument
  // of JSON.stringify. The next check shows what it does to inner objects.
  const keys = Object.keys(value).sort();
  if (keys.every((key) => typeof value[key] !== 'object')) return JSON.stringify(value, keys);
  // Do not build a sorted object. Sort the keys, and join the strings of the members in that order.
  return `{${keys.map((key) => `${formOf(key)}:${formOf(value[key])}`).join(',')}}`;
};

export const canonical = (value: Anything): string | undefined =>
  isAccepted(value) ? formOf(value) : undefined;

// Make a copy without the two keys: const { id, signature, ...rest } = record. Hash the canonical form of the rest,
// if it has one.
export const nameOf = (record: Anything, sha256: (text: string) => string): string | undefined => {
  const { id: _id, signature: _signature, ...rest } = record;
  const form = canonical(rest);
  return form && sha256(form);
};

// Parse with JSON.parse, and refuse if it throws. The strict way: accept only if canonical gives the input again. The
// lenient way: refuse what canonical refuses, then scan the strings and brackets of the input, collect the parsed
// keys of each object, and refuse a key that comes again.
export const read = (text: string): Json | undefined => {
  let value: Json;
  try {
    value = JSON.parse(text);
  } catch {
    return undefined;
  }
  return canonical(value) === text ? value : undefined;
};
