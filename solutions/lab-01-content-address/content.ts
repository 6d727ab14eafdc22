/** The plain solution: a given function asks whether parsing would restore the value, and `write` serializes it. */
import type { Json } from '#contracts/identifiers.ts';
import { hasCanonicalForm, isPlainObject, type Anything } from '#given/lab-01-content-address';

/** 01.1 to 01.4 The form of a value is made of the forms of its parts, so every depth is treated alike. */
const write = (value: Anything): string => {
  if (Array.isArray(value)) return `[${value.map((item) => write(item)).join(',')}]`;
  if (!isPlainObject(value)) return JSON.stringify(value);
  const keys = Object.keys(value).sort();
  return `{${keys.map((key) => `${JSON.stringify(key)}:${write(value[key])}`).join(',')}}`;
};

/** 01.5 The canonical form of a value, if it has one. */
export const canonical = (value: Anything): string | undefined =>
  hasCanonicalForm(value) ? write(value) : undefined;

/** 01.6 The hash of everything except the id and the signature, which are both made from the hash. */
export const nameOf = (record: Anything, sha256: (text: string) => string): string | undefined => {
  const { id: _id, signature: _signature, ...named } = record;
  const text = canonical(named);
  return text === undefined ? undefined : sha256(text);
};

/** 01.7 Accepts an input only if it is written as every node writes it. */
export const read = (text: string): Json | undefined => {
  try {
    const value = JSON.parse(text) as Json;
    return canonical(value) === text ? value : undefined;
  } catch {
    return undefined;
  }
};
