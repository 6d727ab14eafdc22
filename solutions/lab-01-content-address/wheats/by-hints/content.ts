/** What a learner writes who follows each third hint word for word. */
import type { Json } from '#contracts/identifiers.ts';
import { hasCanonicalForm, type Anything } from '#given/lab-01-content-address';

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

// Import hasCanonicalForm from #given/lab-01-content-address, if your file does not. Call it first, and return
// undefined if it says false.
export const canonical = (value: Anything): string | undefined =>
  hasCanonicalForm(value) ? formOf(value) : undefined;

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
