/**
 * The formats of a dispute's `reason` for disputes that are not about the entry in their field `entry`.
 *
 * The format of `reasonAbout` exists because verdicts ignore the decisions on forks (checkpoints). After the stewards
 * (the members who vote) have decided a fork, the later entries of its author affect the balances. But in the causal
 * history of any record, from which its verdict follows, the fork still excludes these entries. So the ledger refuses a
 * dispute that names one of them.
 *
 * To dispute such an entry, the filer takes three steps:
 *
 * 1. Sign an entry that changes no balance.
 * 2. Dispute that new entry.
 * 3. Name the real entry in the `reason` of the dispute.
 *
 * Every node accepts such a dispute, even a node that does not know this format. The stewards can rule on it.
 */
import { HASH_PATTERN, type RecordId } from './identifiers.ts';
import type { DisputeBody } from './records.ts';

/** The `reason` of a dispute that exists only so that a ruling can end it. A store can have such disputes. */
export const NO_OBJECTION = 'carries a decision of the stewards, and objects to nothing';
/**
 * The prefix of a notice: a decision of the stewards, such as a new name, currency or key, in the form of a ruling. A
 * dispute whose `reason` has this prefix is not an objection. The founder's node files such a dispute, and later
 * proposes the notice that the `reason` contains.
 */
export const NOTICE_FORM = 'icn/notice/1 ';
const FORM = 'icn/about/1 ';
const ID_LENGTH = 64;

/** Makes the `reason` for a dispute that is about `entry`, whichever entry its body names. */
export const reasonAbout = (entry: RecordId, reason: string): string => `${FORM}${entry} ${reason}`;

/** The entry that a dispute is really about, and the reason. For an ordinary dispute, both are unchanged. */
export const meaningOf = ({ entry, reason }: DisputeBody): DisputeBody => {
  if (reason.startsWith(NOTICE_FORM)) return { entry, reason: NO_OBJECTION };
  const meant = reason.slice(FORM.length, FORM.length + ID_LENGTH);
  const isMeant = reason.startsWith(FORM) && HASH_PATTERN.test(meant);
  return isMeant
    ? { entry: meant as RecordId, reason: reason.slice(FORM.length + ID_LENGTH + 1) }
    : { entry, reason };
};

/** Whether a dispute objects to an entry. If not, the dispute only carries a decision of the stewards. */
export const isObjection = (body: DisputeBody): boolean => meaningOf(body).reason !== NO_OBJECTION;
