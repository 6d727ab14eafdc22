/** A claim is JSON that is presented as a record, and has not been verified. */
import type { Json, RecordId } from '#contracts/identifiers.ts';

/** The `id` field of a claim, if it has one. */
export const claimedId = (claim: Json): RecordId | undefined => {
  if (typeof claim !== 'object' || claim === null || Array.isArray(claim)) return undefined;
  const id = (claim as { readonly id?: unknown }).id;
  return typeof id === 'string' ? (id as RecordId) : undefined;
};
