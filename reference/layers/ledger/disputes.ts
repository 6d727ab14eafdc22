/**
 * Disputes: somebody says that an entry was wrong, and the others give back what it took, or do not.
 *
 * A dispute moves nothing, so it is kept beside the books. Whether its author may file it is decided in
 * its own past, as every verdict is. Whether it is settled is a question about all that is held, and is
 * answered when it is asked: disputes are few, and a running answer would have to follow every fork.
 */
import type { Dispute } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { meaningOf } from '#contracts/objections.ts';
import type { DisputeBody, SignedRecord } from '#contracts/records.ts';
import { heldOf, type Held } from './stored-entry.ts';
import type { Rows } from './state.ts';

/** The entry that a dispute is about; undefined for every other record. */
export const disputedBy = ({ kind, body }: SignedRecord): RecordId | undefined =>
  kind === 'icn/dispute/1' ? (body as DisputeBody).entry : undefined;

/** What a dispute says, or which entry a refund gives back. */
export type Remark = Filing | { readonly refunds: RecordId };

type Filing = {
  readonly filer: Did;
  readonly topic: Topic;
  /** The entry that its body names. */
  readonly about: RecordId;
  /** The entry that it means: mostly the same. */
  readonly meant: RecordId;
};

/** Undefined for a record of neither kind. */
export const remarkOf = (record: SignedRecord): Remark | undefined => {
  const { author: filer, topic, body } = record;
  const about = disputedBy(record);
  if (about !== undefined)
    return { filer, topic, about, meant: meaningOf(body as DisputeBody).entry };
  return 'refunds' in body && body.refunds !== undefined ? { refunds: body.refunds } : undefined;
};

const netIn = ({ nets }: Held, did: Did): bigint | undefined =>
  nets.find(({ account }) => account.did === did)?.amount;

/** The author of an entry and every account that it names. */
const isParty = (entry: Held, did: Did): boolean =>
  entry.chain?.author === did || netIn(entry, did) !== undefined;

const isAccepted = ({ verdict }: Held): boolean => verdict.status === 'accepted';

/** Why this author may not file a dispute, if so; `stoodThen` says whether an entry stands in its past. */
export const faultOfDispute = (
  author: Did,
  about: RecordId,
  entry: Held | undefined,
  stoodThen: (entry: Held) => boolean,
): string | undefined => {
  // An accepted entry names accounts; a dispute names none, and is not to be disputed in turn.
  if (!entry || entry.nets.length === 0 || !isAccepted(entry) || !stoodThen(entry)) {
    return `no accepted entry ${about} stands in the dispute's past`;
  }
  return isParty(entry, author) ? undefined : `${author} is no party of entry ${about}`;
};

interface Filed extends Filing {
  readonly held: Held;
}

const byTime = (left: Filed, right: Filed): number =>
  left.held.timestamp - right.held.timestamp || (left.held.id < right.held.id ? -1 : 1);

/** Disputes and refunds by what they are about. */
export const createDisputes = (rows: Rows, stands: (entry: Held) => boolean) => {
  const remarks = new Map<RecordId, Remark>();
  const filed = new Map<RecordId, Filed>();
  const refunds = new Map<RecordId, Set<RecordId>>();
  const ruled = new Set<RecordId>();

  /** Whether an entry gives the filer something back for another, and counts. */
  const gives = (refund: Held, entry: Held, { filer, topic }: Filed): boolean => {
    const chain = refund.chain;
    if (chain?.topic !== topic || chain.author === filer || !isParty(entry, chain.author)) {
      return false;
    }
    return isAccepted(refund) && stands(refund) && (netIn(refund, filer) ?? 0n) > 0n;
  };

  /** The entry that is meant, if its filer could dispute it; else the one that the body names. */
  const subjectOf = ({ meant, about, topic, filer }: Filed): RecordId => {
    const entry = heldOf(rows, meant);
    const isFit =
      entry?.chain?.topic === topic &&
      entry.nets.length > 0 &&
      isAccepted(entry) &&
      isParty(entry, filer);
    return isFit ? meant : about;
  };

  const viewOf = (dispute: Filed): Dispute => {
    const { filer, topic } = dispute;
    const { id } = dispute.held;
    const about = subjectOf(dispute);
    const entry = heldOf(rows, about);
    const taken = -((entry && netIn(entry, filer)) ?? 0n);
    const naming = entry ? [...(refunds.get(about) ?? [])].map((each) => heldOf(rows, each)!) : [];
    const counting = naming.filter((refund) => entry && gives(refund, entry, dispute));
    const due = taken > 0n ? taken : 1n;
    const returned = counting.reduce((sum, refund) => sum + (netIn(refund, filer) ?? 0n), 0n);
    const settled = returned >= due ? 'settled' : 'open';
    const unruled = entry && stands(entry) ? settled : 'moot';
    const state = ruled.has(id) ? 'ruled' : unruled;
    const ids = counting.map((refund) => refund.id).sort();
    return { id, topic, entry: about, filer, state, due, returned, refunds: ids };
  };

  return {
    /** What each dispute and each refund says. */
    remarks: remarks as ReadonlyMap<RecordId, Remark>,
    /** Notes a record that has its verdict. */
    note(id: RecordId, remark: Remark): void {
      remarks.set(id, remark);
      if ('filer' in remark) filed.set(id, { ...remark, held: heldOf(rows, id)! });
      else refunds.set(remark.refunds, (refunds.get(remark.refunds) ?? new Set()).add(id));
    },
    /** Takes a record back. */
    forget(id: RecordId): void {
      remarks.delete(id);
      filed.delete(id);
      for (const [about, group] of refunds) {
        if (group.delete(id) && group.size === 0) refunds.delete(about);
      }
    },
    /** The council has decided it; it may come later. */
    rule: (id: RecordId): void => void ruled.add(id),
    /** Those that were accepted and stand. */
    in: (topic: Topic): readonly Dispute[] =>
      [...filed.values()]
        .filter((each) => each.topic === topic && isAccepted(each.held) && stands(each.held))
        .sort(byTime)
        .map(viewOf),
  };
};
export type Disputes = ReturnType<typeof createDisputes>;
