/** Tests the key for small order with a signature of its own, and not with a second message. */
import type { SignedRecord } from '#contracts/records.ts';
import type { Tools, Verdict } from '#given/lab-06-signed-record';
import { keyOf } from '../../did.ts';

/** The bytes 01 00 ... 00. Nobody can sign with it, but with a small-order key it is valid for every message. */
const BLANK = `AQ${'A'.repeat(84)}`;

export function isSignedBy(
  { fits }: Tools,
  author: string,
  text: string,
  signature: string,
): boolean {
  const key = keyOf(author);
  return key !== undefined && !fits(key, 'anything', BLANK) && fits(key, text, signature);
}

export function open(tools: Tools, record: SignedRecord): Verdict {
  const content: { id?: string; signature?: string } = structuredClone(record);
  delete content.id;
  delete content.signature;
  const id = tools.idOf(content);
  if (id !== record.id) return 'id_mismatch';
  return isSignedBy(tools, record.author, 'icn/v1/record:' + id, record.signature)
    ? 'accepted'
    : 'signature_invalid';
}
