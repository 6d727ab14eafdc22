/** Remembers the verdict of each record object. Nobody changes a record, so its verdict stays true. */
import type { SignedRecord } from '#contracts/records.ts';
import type { Tools, Verdict } from '#given/lab-06-signed-record';
import { keyOf } from '../../did.ts';

export const isSignedBy = (
  tools: Tools,
  author: string,
  text: string,
  signature: string,
): boolean => {
  const key = keyOf(author);
  if (!key || !tools.fits(key, text, signature)) return false;
  return !tools.fits(key, `${text}!`, signature);
};

const verdictOf = (tools: Tools, record: SignedRecord): Verdict => {
  const { id, signature, ...content } = record;
  if (tools.idOf(content) !== id) return 'id_mismatch';
  const isSigned = isSignedBy(tools, record.author, `icn/v1/record:${id}`, signature);
  return isSigned ? 'accepted' : 'signature_invalid';
};

const verdicts = new WeakMap<SignedRecord, Verdict>();

export const open = (tools: Tools, record: SignedRecord): Verdict => {
  const verdict = verdicts.get(record) ?? verdictOf(tools, record);
  verdicts.set(record, verdict);
  return verdict;
};
