/** Finds the key of the person whom a steward has typed in a proposal, by name, DID or fingerprint. */
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { refused, type Outcome } from '#contracts/outcome.ts';
import { isFingerprint, PLACEHOLDER } from '../joining/fingerprint.ts';
import { keyWith } from '../joining/waiting.ts';
import { peopleIn, who } from '../shared/method.ts';
import type { PersonStatus } from '../shared/resolve-person.ts';

/** Works like `who`, but also accepts the fingerprint of a key that waits for admission. */
export const keyOf = (node: Node, typed: string, isMeant = false): Outcome<Did, PersonStatus> => {
  const found = who(node, typed, isMeant);
  if (!isFingerprint(typed)) return found;
  const key = keyWith(node, typed);
  if (found.ok && key.ok && found.value !== key.value) {
    return refused(
      'person_ambiguous',
      `${typed} is the name of one key and the fingerprint of another: type the whole DID`,
    );
  }
  if (key.ok || key.status === 'person_ambiguous') return key;
  // A mistyped name has its suggestion, and needs no advice about fingerprints.
  if (found.ok || found.reason.endsWith('?')) return found;
  return typed === PLACEHOLDER ? key : refused(found.status, `${found.reason}; ${key.reason}`);
};

/** Works like `peopleIn`, for a list that may have fingerprints. */
export const keysIn = (node: Node, typed: readonly string[], max: number): readonly string[] =>
  peopleIn(node, typed, max, (each) => isFingerprint(each) && keyWith(node, each).ok);

/** Works like `keyOf`. If it refuses a DID as similar to a known one, it explains how to replace the known one. */
export const memberOf = (node: Node, typed: string): Outcome<Did, PersonStatus> => {
  const found = keyOf(node, typed);
  return !found.ok && found.status === 'person_similar'
    ? refused(
        found.status,
        `${found.reason}. If the known DID is the wrong one: npm run node council propose replace NAME by ${typed.trim()}`,
      )
    : found;
};
