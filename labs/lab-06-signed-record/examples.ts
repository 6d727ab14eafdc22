/**
 * Example keys and records, and the real tools, for a learner's own tests of lab 06 (signed record). `loadExamples` in
 * given.ts loads this file.
 */
import type { Signer } from '#contracts/records.ts';
import { createRandom } from '#reference/sim/random.ts';
import type { Member } from './given.ts';
import { drawDraft, drawPeople, sealed, signed } from './people.ts';
import { keyOf } from './reference/did.ts';

export { tools } from './tools.ts';

const random = createRandom('examples');
const people = drawPeople(random);
const draft = drawDraft(random, people);

const memberOf = (signer: Signer): Member => {
  const { did } = signer;
  const nonce = Buffer.from(random.bytes(16)).toString('base64url');
  return {
    key: keyOf(did)!,
    did,
    record: sealed({ ...draft, author: did }, signer),
    hello: { did, network: draft.network, protocol: 'icn/gossip/1', nonce },
    sign: (message) => signed(signer, message),
  };
};

export const ann = memberOf(people.ann);
export const ben = memberOf(people.ben);

/** The small-order key of the chapter, and a signature that is valid for every message. */
export const dora = { key: Uint8Array.of(1, ...new Uint8Array(31)), signature: `AQ${'A'.repeat(84)}` };
