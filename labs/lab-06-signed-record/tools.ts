/**
 * The tools that the learner's functions get in lab 06 (signed record): `idOf` hashes a value, and `fits` verifies a
 * signature.
 *
 * `fits` agrees with the reference about every key but those of small order, which the reference refuses. For those,
 * the verification equation of Ed25519 decides here. Because 8 * k * A is 0 whatever k is, a signature that satisfies
 * the equation does so for every message. A learner can thus find out what is wrong with such a key, on every version
 * of Node.
 */
import { Point, verify } from '@noble/ed25519';
import type { NetworkId } from '#contracts/identifiers.ts';
import { valueText } from '#labs/harness/world/value-text.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createRecords } from '#reference/layers/records/records.ts';
import { decodeSignature } from '#reference/layers/records/signature.ts';
import type { Tools } from './given.ts';

const content = createContent();
const records = createRecords({ content, network: '' as NetworkId });

const isOfSmallOrder = (key: Uint8Array): boolean => {
  try {
    return Point.fromBytes(key, true).isSmallOrder();
  } catch {
    return false; // The bytes are not a point of the curve.
  }
};

/** Turns bytes into a string with one character for each, because signatures cover bytes but learners read strings. */
export const textOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1');

/**
 * The inverse of `textOf`. A string with a character above U+00FF is encoded as UTF-16, because Latin-1 would truncate
 * that character.
 */
export const bytesOf = (text: string): Uint8Array =>
  /[\u0100-\uFFFF]/.test(text) ? Buffer.from(`\uFEFF${text}`, 'utf16le') : Buffer.from(text, 'latin1');

export const tools: Tools = {
  idOf(value) {
    const text = content.canonicalize(value);
    if (!text.ok) throw new TypeError(`idOf got something that is no JSON: ${text.reason}`);
    return content.hash(text.value);
  },
  fits(key, text, signature) {
    if (!(key instanceof Uint8Array))
      throw new TypeError(`fits got ${valueText(key)} in place of a key`);
    const bytes = decodeSignature(signature);
    if (bytes === undefined || key.length !== 32) return false;
    const message = bytesOf(text);
    return isOfSmallOrder(key)
      ? verify(bytes, message, key)
      : records.verify(records.did(key), message, bytes);
  },
};
