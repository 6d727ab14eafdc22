/**
 * Disputes and refunds in the incremental ledger: a party objects to an entry, and the other parties may pay the amount
 * back.
 *
 * A dispute changes no balance. Whether its author may file it depends on its causal history, like every verdict.
 * Whether refunds have settled it depends on all stored records. That is computed on demand, because disputes are rare,
 * and a stored answer would have to be updated at every fork.
 */
import type { Dispute } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { meaningOf } from '#contracts/objections.ts';
import type { DisputeBody, SignedRecord } from '#contracts/records.ts';
import { findEntry, type StoredEntry } from './stored-entry.ts';
import type { Rows } from './state.ts';

/** The id of the entry that a dispute names. Undefined for a record that is not a dispute. */
export const disputedBy = ({ kind, body }: SignedRecord): RecordId | undefined =>
  kind === 'icn/dispute/1' ? (body as DisputeBody).entry : undefined;

/** The data of a dispute, or the entry that a refund pays back. packing.ts stores it with these field names. */
export type DisputeOrRefund = Filing | { readonly refunds: RecordId };

type Filing = {
  readonly filer: Did;
  readonly topic: Topic;
  /** The entry that the body of the dispute names. */
  readonly about: RecordId;
  /** The entry that the dispute is really about (`meaningOf` in contracts/objections.ts). Usually it equals `about`. */
  readonly meant: RecordId;
};

/** Extracts the data of a dispute or a refund. Returns undefined for any other record. */
export const disputeOrRefundOf = (record: SignedRecord): DisputeOrRefund | undefined => {
  const { author: filer, topic, body } = record;
  const about = disputedBy(record);
  if (about !== undefined)
    return { filer, topic, about, meant: meaningOf(body as DisputeBody).entry };
  return 'refunds' in body && body.refunds !== undefined ? { refunds: body.refunds } : undefined;
};

const netIn = ({ nets }: StoredEntry, did: Did): bigint | undefined =>
  nets.find(({ account }) => account.did === did)?.amount;

/** Whether `did` is the author of the entry, or an account that the entry names. */
const isParty = (entry: StoredEntry, did: Did): boolean =>
  entry.chain?.author === did || netIn(entry, did) !== undefined;

const isAccepted = ({ verdict }: StoredEntry): boolean => verdict.status === 'accepted';

/** The reason why this author may not dispute an entry, or undefined if it may. */
export const objectionToDispute = (
  author: Did,
  about: RecordId,
  entry: StoredEntry | undefined,
  standsInPast: (entry: StoredEntry) => boolean,
): string | undefined => {
  // A record without nets (amounts for accounts) is a dispute, and a dispute cannot be disputed.
  if (!entry || entry.nets.length === 0 || !isAccepted(entry) || !standsInPast(entry)) {
    return `no accepted entry ${about} stands in the dispute's past`;
  }
  return isParty(entry, author) ? undefined : `${author} is no party of entry ${about}`;
};

interface Filed extends Filing {
  readonly record: StoredEntry;
}

const byTime = (left: Filed, right: Filed): number =>
  left.record.timestamp - right.record.timestamp || (left.record.id < right.record.id ? -1 : 1);

/** Makes an index of disputes and refunds. `stands` returns true for a record that no fork excludes at the moment. */
export const createDisputes = (rows: Rows, stands: (entry: StoredEntry) => boolean) => {
  const byId = new Map<RecordId, DisputeOrRefund>();
  const filed = new Map<RecordId, Filed>();
  const refunds = new Map<RecordId, Set<RecordId>>();
  const ruled = new Set<RecordId>();

  /** Whether a record is accepted and stands, comes from another party of the disputed entry, and pays the filer. */
  const isRefund = (refund: StoredEntry, entry: StoredEntry, { filer, topic }: Filed): boolean => {
    const chain = refund.chain;
    if (chain?.topic !== topic || chain.author === filer || !isParty(entry, chain.author)) {
      return false;
    }
    return isAccepted(refund) && stands(refund) && (netIn(refund, filer) ?? 0n) > 0n;
  };

  /** The entry that a dispute is really about, if the filer may dispute it. Otherwise it is the one in the body. */
  const subjectOf = ({ meant, about, topic, filer }: Filed): RecordId => {
    const entry = findEntry(rows, meant);
    const mayDispute =
      entry?.chain?.topic === topic &&
      entry.nets.length > 0 &&
      isAccepted(entry) &&
      isParty(entry, filer);
    return mayDispute ? meant : about;
  };

  const describe = (dispute: Filed): Dispute => {
    const { filer, topic } = dispute;
    const { id } = dispute.record;
    const about = subjectOf(dispute);
    const entry = findEntry(rows, about);
    const taken = -((entry && netIn(entry, filer)) ?? 0n);
    const candidates = entry
      ? [...(refunds.get(about) ?? [])].map((each) => findEntry(rows, each)!)
      : [];
    const counting = candidates.filter((refund) => entry && isRefund(refund, entry, dispute));
    const due = taken > 0n ? taken : 1n;
    const returned = counting.reduce((sum, refund) => sum + (netIn(refund, filer) ?? 0n), 0n);
    const settled = returned >= due ? 'settled' : 'open';
    const unruled = entry && stands(entry) ? settled : 'moot';
    const state = ruled.has(id) ? 'ruled' : unruled;
    const ids = counting.map((refund) => refund.id).sort();
    return { id, topic, entry: about, filer, state, due, returned, refunds: ids };
  };

  return {
    /** All disputes and refunds, for packing.ts. */
    byId: byId as ReadonlyMap<RecordId, DisputeOrRefund>,
    /** Adds a dispute or a refund. The caller must have inserted its row. */
    add(id: RecordId, disputeOrRefund: DisputeOrRefund): void {
      byId.set(id, disputeOrRefund);
      if ('filer' in disputeOrRefund) {
        filed.set(id, { ...disputeOrRefund, record: findEntry(rows, id)! });
      } else {
        const entry = disputeOrRefund.refunds;
        refunds.getOrInsertComputed(entry, () => new Set()).add(id);
      }
    },
    /** Removes a record from the index, if it is there. */
    forget(id: RecordId): void {
      byId.delete(id);
      filed.delete(id);
      for (const [about, group] of refunds) {
        if (group.delete(id) && group.size === 0) refunds.delete(about);
      }
    },
    /** The records that name this entry as the one that they refund, whether they count or not. */
    refundsOf: (entry: RecordId): readonly RecordId[] => [...(refunds.get(entry) ?? [])],
    /** Notes that the stewards have ruled on this dispute. The dispute itself may arrive later. */
    markRuled: (id: RecordId): void => void ruled.add(id),
    /** The accepted disputes of a topic that no fork excludes, oldest first. */
    inTopic: (topic: Topic): readonly Dispute[] =>
      [...filed.values()]
        .filter((each) => each.topic === topic && isAccepted(each.record) && stands(each.record))
        .sort(byTime)
        .map(describe),
  };
};
export type Disputes = ReturnType<typeof createDisputes>;
