/**
 * Signed records: who wrote this, and is it what they wrote?
 *
 * `tools.fits` tests the verification equation, and `tools.idOf`
 * computes a hash. Step 2 of the lab page shows a record. The comments
 * say what must be true, not how to get there. No result depends on
 * earlier calls.
 */
import { todo } from '#checkpoint';
import type { SignedRecord } from '#contracts/records.ts';
import type { Tools, Verdict } from '#given/lab-06-signed-record';
import { keyOf } from './did.ts';

/**
 * 06.3 and 06.4 Whether the author has signed this message, `text`.
 *
 * `true` means: the owner of this DID has signed this message, and not
 * another one with the same signature. All arguments come from somebody
 * else, and the answer is always `true` or `false`. The signature of an
 * honest author gets `true`.
 *
 * Call your `keyOf` for the key of the author. A slip in it then costs
 * only the points of 06.2.
 */
export const isSignedBy = (
  tools: Tools,
  author: string,
  text: string,
  signature: string,
): boolean => {
  return todo('06.3');
};

/**
 * 06.5 and 06.6 Verifies a record that a peer has sent. Returns
 * `accepted`, or the reason for refusing it.
 *
 * `id_mismatch`: the id does not belong to this content. It was
 * computed before the record had an `id` and a `signature`.
 *
 * `signature_invalid`: the id belongs to the content, but the author
 * did not sign it. An author signs the message `icn/v1/record:`,
 * followed directly by the id. Call `isSignedBy` to verify that.
 *
 * A peer can change everything in a record, and compute everything that
 * needs no secret. The record stays as it came.
 */
export const open = (tools: Tools, record: SignedRecord): Verdict => {
  return todo('06.5');
};
