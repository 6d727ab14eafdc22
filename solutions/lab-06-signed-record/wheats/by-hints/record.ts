/** Follows the third hint of each check word for word. */
import type { SignedRecord } from '#contracts/records.ts';
import type { Tools, Verdict } from '#given/lab-06-signed-record';
import { keyOf } from './did.ts';

export const isSignedBy = (
  tools: Tools,
  author: string,
  text: string,
  signature: string,
): boolean => {
  // Get the key with keyOf. If there is none, the answer is false. If there is one, ask tools.fits.
  const key = keyOf(author);
  if (key === undefined) return false;
  const isValid = tools.fits(key, text, signature);
  // Ask fits once more, with the same key and signature, and refuse if it says yes. The second message must differ
  // from the first, whatever the first is: make it longer.
  return tools.fits(key, `${text} and more`, signature) ? false : isValid;
};

export const open = (tools: Tools, record: SignedRecord): Verdict => {
  // Copy the record without id and signature: const { id, signature, ...content } = record. If tools.idOf(content)
  // is not the id, return id_mismatch.
  const { id, signature, ...content } = record;
  if (tools.idOf(content) !== id) return 'id_mismatch';
  // Call isSignedBy with the tools, the author of the record, the message icn/v1/record: with the id behind it, and
  // the signature. Return accepted or signature_invalid.
  return isSignedBy(tools, record.author, `icn/v1/record:${id}`, signature)
    ? 'accepted'
    : 'signature_invalid';
};
