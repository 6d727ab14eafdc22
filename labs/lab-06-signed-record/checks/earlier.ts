/**
 * Declares the functions of lab 06 (signed record) that later checks may replace with the reference's. Each function
 * may call those before it, and a slip (a small mistake) should cost points only in the check of the function that has
 * it.
 */
import type { Replaceable } from '#checkpoint';
import { createRandom } from '#reference/sim/random.ts';
import { functionsOf } from '../parts.ts';
import { drawPeople, signed } from '../people.ts';
import { didOf } from '../reference/did.ts';
import { tools } from '../tools.ts';

const keys = (): readonly Uint8Array[] =>
  ['ann', 'ben'].map((seed) => createRandom(seed).bytes(32));

export const DID_OF: Replaceable = {
  file: 'did.ts',
  symbols: ['didOf'],
  checks: ['06.1'],
  hasTheIdea(parts) {
    const [one, other] = keys().map(functionsOf(parts).didOf);
    return one !== other && String(one).startsWith('did:key:');
  },
};

export const KEY_OF: Replaceable = {
  file: 'did.ts',
  symbols: ['keyOf'],
  checks: ['06.2'],
  hasTheIdea: (parts) =>
    keys().every((key) => didOf(functionsOf(parts).keyOf(didOf(key)) as Uint8Array) === didOf(key)),
};

export const IS_SIGNED_BY: Replaceable = {
  file: 'record.ts',
  symbols: ['isSignedBy'],
  checks: ['06.3', '06.4'],
  hasTheIdea(parts) {
    const { ann, ben } = drawPeople(createRandom('06.3'));
    const text = 'ann owes ben 5 hours';
    const [genuine, forged] = [ann, ben].map((signer) =>
      functionsOf(parts).isSignedBy(tools, ann.did, text, signed(signer, text)),
    );
    return Boolean(genuine) && !forged;
  },
};
