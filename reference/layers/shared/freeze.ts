/**
 * Recognises a _freeze_: a fork that a member signs on purpose, to stop their own account after its key was stolen. The
 * two entries of a freeze are identified by their memos.
 */
import type { ConflictView } from '#contracts/node.ts';
import { netsOf, type SignedRecord } from '#contracts/records.ts';

/** The memos of the two entries of a freeze. Every release that has the command `freeze account` writes these texts. */
export const FREEZE_MEMOS: readonly string[] = [
  'the owner stops this account: one of two',
  'the owner stops this account: two of two',
];

/** Whether a record is an entry of a freeze. A payment with the same memo is not. */
export const isFreeze = ({ body }: SignedRecord): boolean =>
  'accounts' in body &&
  FREEZE_MEMOS.includes(body.memo ?? '') &&
  [...netsOf(body.accounts).values()].every((net) => net === 0n);

/**
 * Whether a fork is a freeze that is in force. A freeze ends if the stewards (the members who make final decisions)
 * choose one of the freeze's entries as the branch that counts.
 */
export const isFrozenBy = ({ records, decided }: Omit<ConflictView, 'conflict'>): boolean => {
  const entries = records.filter(isFreeze);
  return entries.length > 0 && entries.every(({ id }) => id !== decided);
};
