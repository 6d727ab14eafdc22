/**
 * A fingerprint is the end of a DID, short enough to compare aloud. Anybody can wish for any name, so only the
 * fingerprint shows a steward whose key asks. A node of any version shows it, as a part of its DID.
 */
import type { Did } from '#contracts/identifiers.ts';
import { END_LENGTH } from '../people.ts';

/** About 70 bits, so that nobody can search for a key with the fingerprint of another. */
const FINGERPRINT_LENGTH = 12;

export const fingerprintOf = (did: Did): string => did.slice(-FINGERPRINT_LENGTH);

/** Tables show the end of a DID behind dots. */
const withoutDots = (typed: string): string => typed.replace(/^(?:\.{3}|…)/u, '');

/** Whether a text has the form of a fingerprint, and is long enough. */
export const isFingerprint = (typed: string): boolean =>
  withoutDots(typed).length >= END_LENGTH && /^[A-Za-z0-9]+$/.test(withoutDots(typed));

/** Whether a typed text is the beginning of a key's fingerprint, or an end of its DID. */
export const hasFingerprint = (did: Did, typed: string): boolean =>
  isFingerprint(typed) &&
  (did.endsWith(withoutDots(typed)) || fingerprintOf(did).startsWith(typed));
