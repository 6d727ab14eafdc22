/**
 * Checksums: a state becomes the content of a file, and comes back.
 *
 * A disk does not always return what was written, so the bytes must
 * show by themselves whether they are intact. `hash(text)` from
 * `#given/lab-10-snapshot` gives a checksum of 64 characters.
 */
import { todo } from '#checkpoint';

/**
 * 10.1 The bytes of a string, as they are written into a file. It can
 * be very long, and contain a line break.
 */
export const seal = (text: string): Uint8Array => {
  return todo('10.1');
};

/**
 * 10.1 and 10.2 The string that was given to `seal`, or `undefined` if
 * the bytes are damaged. It never throws.
 *
 * Damaged bytes never become another string. They can be cut short
 * or empty, have zeros or a flipped bit, or be a torn write: partly a
 * newer file and partly an older one.
 */
export const unseal = (bytes: Uint8Array): string | undefined => {
  return todo('10.1');
};
