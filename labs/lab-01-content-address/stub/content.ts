/**
 * Content addressing: one value, one serialization, one hash.
 *
 * A record's id is the hash of its canonical form, so all nodes must
 * write the same string for the same record.
 */
import { todo } from '#checkpoint';
import type { Json } from '#contracts/identifiers.ts';
import {
  hasCanonicalForm,
  isPlainObject,
  type Anything,
} from '#given/lab-01-content-address';

/**
 * 01.1 to 01.5 The canonical form of a value: the one JSON string that
 * every node writes for it (see the lab page).
 *
 * Equal values have equal forms, different values never share one, and
 * parsing the form gives the value back. JSON cannot promise that for
 * some values, such as `NaN`: if `hasCanonicalForm(value)` is false,
 * the result is `undefined`.
 */
export const canonical = (value: Anything): string | undefined => {
  return todo('01.1');
};

/**
 * 01.6 The hash of a record: `sha256` of the canonical form of its
 * content, or `undefined` if that has none.
 *
 * Two records share a hash only if their content is equal. The record's
 * own `id` and `signature` are not content, because they are added
 * later: the `id` is the hash, and the author signs the hash. The
 * record stays unchanged.
 *
 * Call `canonical` for the form. A slip in `canonical` then costs no
 * points here.
 */
export const nameOf = (
  record: Anything,
  sha256: (text: string) => string,
): string | undefined => {
  return todo('01.6');
};

/**
 * 01.7 The value of an untrusted string, or `undefined` if the string
 * is refused. It never throws.
 *
 * An input is accepted only if it is JSON, its value has a canonical
 * form, and every parser gets this value. Some parsers keep the first
 * of two equal keys, and some the last. Some round large integers,
 * and some do not. A canonical form is always accepted. What else you
 * refuse is your decision: people type JSON too.
 *
 * Call `canonical` to learn whether a value has a canonical form.
 */
export const read = (text: string): Json | undefined => {
  return todo('01.7');
};
