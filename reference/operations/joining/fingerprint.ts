/**
 * Makes and compares the fingerprints by which a steward (a member who admits newcomers) identifies the key of a
 * newcomer. A fingerprint is the end of a DID, short enough to compare aloud. Anybody can ask for any name, so only the
 * fingerprint shows whose key is asking. A node of any version shows it, as a part of its DID.
 */
import type { Did } from '#contracts/identifiers.ts';
import { quoted } from '#reference/terminal/quoted.ts';
import { END_LENGTH } from '../shared/people.ts';

/** These characters hold about 70 bits, so that nobody can search for a key with the fingerprint of another. */
const FINGERPRINT_LENGTH = 12;

/** Advice has this word in place of a fingerprint that the steward must get from the person. */
export const PLACEHOLDER = 'FINGERPRINT';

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

/**
 * The advice and the command for a waiting key that asks for the name of a member. The command never contains that
 * key's fingerprint: a steward who copied it would give the account to anybody who has typed the name.
 */
export const replaceAdvice = (member: string): readonly [advice: string, command: string] => [
  `Anybody can wish for this name, and a replacement cannot be undone. If ${member} has lost the key, get the new fingerprint from ${member} in person or by phone, and then type:`,
  `npm run node council propose replace ${quoted(member)} by ${PLACEHOLDER}`,
];
