/** Reads the id of a claim, which is JSON that gossip has received as a record and has not verified. */
import type { Json, RecordId } from '#contracts/identifiers.ts';

/** The `id` field of a claim, if it is a string. The id is unverified, so the caller must not trust it. */
export const claimedId = (claim: Json): RecordId | undefined => {
  if (typeof claim !== 'object' || claim === null || Array.isArray(claim)) return undefined;
  const id = (claim as { readonly id?: unknown }).id;
  return typeof id === 'string' ? (id as RecordId) : undefined;
};
