/**
 * Exports the reference's verification of signatures and records with the interface of lab 06 (signed record). The
 * functions ignore their `Tools` argument, because the reference hashes and verifies by itself.
 */
import type { Did, NetworkId } from '#contracts/identifiers.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create } from '#reference/layers/records/records.ts';
import { decodeSignature } from '#reference/layers/records/signature.ts';
import type { Tools, Verdict } from '../given.ts';
import { bytesOf } from '../tools.ts';

const content = createContent();
const { verify } = create({ content, network: '' as NetworkId });

export const isSignedBy = (_: Tools, author: string, text: string, signature: string): boolean => {
  const bytes = decodeSignature(signature);
  return bytes !== undefined && verify(author as Did, bytesOf(text), bytes);
};

export const open = (_: Tools, record: SignedRecord): Verdict => {
  const { network, id } = record;
  const opened = create({ content, network }).open(asJson(record));
  if (opened.ok) return 'accepted';
  if (opened.status !== 'malformed') return opened.status as Verdict;
  // The node refuses a malformed id or signature before it computes anything, so the lab's verdict is computed here.
  const name = content.id(asJson(record));
  return name.ok && name.value === id ? 'signature_invalid' : 'id_mismatch';
};
