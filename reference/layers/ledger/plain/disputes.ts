/**
 * Disputes in the plain ledger: decides who may object to an entry, and whether refunds have settled the dispute. The
 * rules are at `Dispute` in contracts/ledger.ts.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Dispute, DisputeState } from '#contracts/ledger.ts';
import { meaningOf } from '#contracts/objections.ts';
import type { DisputeBody, SignedRecord } from '#contracts/records.ts';
import { balanceOf, linesOf } from './entries.ts';
import type { State } from './past.ts';

export const isDispute = ({ kind }: SignedRecord): boolean => kind === 'icn/dispute/1';

const isParty = (entry: SignedRecord, did: Did): boolean =>
  entry.author === did || linesOf(entry).some(({ account }) => account === did);

/** Whether the entry is one that the author of this dispute may object to. */
const isOpenTo = (entry: SignedRecord, { topic, author }: SignedRecord): boolean =>
  entry.topic === topic && !isDispute(entry) && isParty(entry, author);

/** Whether the disputed entry counts in the causal history of the dispute, and the filer is a party to that entry. */
export const mayFile = (dispute: SignedRecord, past: State): boolean => {
  const entry = past.counting.find(({ id }) => id === (dispute.body as DisputeBody).entry);
  return entry !== undefined && isOpenTo(entry, dispute);
};

/**
 * The entry that a dispute is really about (`meaningOf` in contracts/objections.ts), if the filer may object to it.
 * Otherwise it is the entry that the body names.
 */
const subjectOf = (dispute: SignedRecord, { entries }: State): RecordId => {
  const body = dispute.body as DisputeBody;
  const meant = entries.get(meaningOf(body).entry);
  return meant?.status === 'accepted' && isOpenTo(meant, dispute) ? meant.id : body.entry;
};

/** Whether another party of the entry pays something back to the filer with this record. */
const isRefund = (record: SignedRecord, entry: SignedRecord, filer: Did): boolean =>
  'refunds' in record.body &&
  record.body.refunds === entry.id &&
  record.author !== filer &&
  isParty(entry, record.author) &&
  balanceOf([record], filer) > 0n;

/** Describes a dispute, with its refunds and its state. */
export const describeDispute = (dispute: SignedRecord, state: State): Dispute => {
  const { id, topic, author: filer } = dispute;
  const subject = subjectOf(dispute, state);
  const entry = state.entries.get(subject);
  const counting = state.counting.filter((each) => each.topic === topic);
  const refunds = entry ? counting.filter((each) => isRefund(each, entry, filer)) : [];
  const returned = balanceOf(refunds, filer);
  const taken = entry ? -balanceOf([entry], filer) : 0n;
  const due = taken > 0n ? taken : 1n;
  const stateOf = (): DisputeState => {
    if (state.rulings.some((ruling) => ruling.dispute === id)) return 'ruled';
    if (!counting.some((each) => each.id === subject)) return 'moot';
    return returned >= due ? 'settled' : 'open';
  };
  const ids = refunds.map((refund) => refund.id).sort();
  return { id, topic, entry: subject, filer, state: stateOf(), due, returned, refunds: ids };
};
