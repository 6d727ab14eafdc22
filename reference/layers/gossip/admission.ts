/**
 * Decides whether a record enters gossip's log of a topic. Pushed, requested, pulled and imported records all pass
 * through these three steps:
 *
 *   open    Is the claim (unverified JSON) new, well-formed, correctly signed, and of this topic?
 *   admit   May its author publish? Are its ancestors in the log? If they are not, the record waits.
 *   settle  Adds the record to the log, and then every record that waited for it.
 */
import type { GossipEvent } from '#contracts/effects.ts';
import type { Json, RecordId } from '#contracts/identifiers.ts';
import type { Records, SignedRecord } from '#contracts/records.ts';
import type { Trust } from '#contracts/trust.ts';
import { claimedId } from './claim.ts';
import { createForkLimit, surplusReason } from './forks/fork-limit.ts';
import type { Window } from './retention/window.ts';
import type { Log } from './topic-log.ts';
import type { WaitingRoom } from './waiting.ts';

/** The result of admitting one incoming record. */
export type Admission =
  | { readonly status: 'refused'; readonly event: GossipEvent; readonly reason: string }
  | {
      readonly status: 'waiting';
      /** The ancestors to request. Empty if only a certificate is missing. */
      readonly missing: readonly RecordId[];
      /** The records that a full waiting room has dropped to make room for this one. */
      readonly displaced: readonly RecordId[];
    }
  | {
      readonly status: 'taken';
      /** The record and those that waited for it, in causal order. */
      readonly records: readonly SignedRecord[];
      /** Stored records that the fork limit has removed, descendants first. */
      readonly evicted: readonly RecordId[];
      /** The new records that reveal a fork: their `previous` now has two children. */
      readonly forks: readonly SignedRecord[];
    };

interface AdmissionState {
  readonly log: Log;
  readonly waiting: WaitingRoom;
  readonly window: Window | undefined;
  readonly isNamed: (id: RecordId) => boolean;
  readonly isCertified: (certificate: RecordId) => boolean;
}

const refuse = (event: GossipEvent, reason: string): Admission => ({
  status: 'refused',
  event,
  reason,
});

/** Makes the admission of one topic. Its functions change the log and the waiting room, and return no effects. */
export const createAdmission = (records: Records, trust: Trust, state: AdmissionState) => {
  const { log, waiting, window, isNamed, isCertified } = state;
  const forkLimit = createForkLimit(log, waiting, isNamed);

  const isDuplicate = (claim: Json): boolean => {
    const id = claimedId(claim);
    return id !== undefined && (log.has(id) || waiting.has(id));
  };

  /**
   * Verifies a claim and admits it. The test for duplicates comes first, because most pushes are duplicates and a
   * signature is slow to verify.
   */
  const open = (claim: Json): Admission => {
    if (isDuplicate(claim)) {
      return refuse('record_duplicate', `${claimedId(claim)} is here already`);
    }
    const opened = records.open(claim);
    if (!opened.ok) return refuse(`record_${opened.status}`, opened.reason);
    const record = opened.value;
    if (record.topic === log.topic) return admit(record);
    return refuse('record_topic_unknown', `expected ${log.topic}, got ${record.topic}`);
  };

  const admit = (record: SignedRecord): Admission => {
    const { topic, author, sequence, timestamp } = record;
    if (!trust.mayPublish(topic, author)) {
      return refuse('record_not_permitted', `${author} may not publish in ${topic}`);
    }
    // A retention window refuses a record that is too old, or dated far in the future.
    const outside = window?.refuse(record);
    if (outside) return refuse(outside, `record ${sequence} of ${author}, dated ${timestamp} ms`);
    const unmet = unmetDependencies(record);
    if (unmet.length === 0) return settle(record);
    const displaced = waiting.add(record, unmet);
    return { status: 'waiting', missing: log.missing(record), displaced };
  };

  /**
   * The record's links (`previous` and parents) that are missing, and the certificate that the record refers to if that
   * has no quorum yet.
   */
  const unmetDependencies = (record: SignedRecord): readonly RecordId[] => {
    const links = log.missing(record);
    const { certificate } = record;
    return certificate === undefined || isCertified(certificate) ? links : [...links, certificate];
  };

  const settle = (first: SignedRecord): Admission => {
    const refusal = enter(first);
    if (refusal) return refusal;
    const { entered, forks } = enterDependents(first);
    // A fork keeps the two children with the smallest ids, so a new branch may evict an older one, or be evicted at
    // once.
    const { kept, evicted } = forkLimit.evictSurplus(entered);
    if (kept.length === 0) return refuse('record_surplus_child', surplusReason(first));
    return { status: 'taken', records: kept, evicted, forks };
  };

  /** Adds a record whose dependencies are met to the log, or returns the refusal. */
  const enter = (record: SignedRecord): Admission | undefined => {
    if (forkLimit.refuse(record)) return refuse('record_surplus_child', surplusReason(record));
    if (log.add(record)) return undefined;
    forkLimit.abandonDependents(record);
    const place = `sequence ${record.sequence} does not follow ${record.previous ?? 'the start of a chain'}`;
    return refuse('record_links_malformed', `${place}, or a parent is the author's own`);
  };

  /** Adds the records that waited for `first`, then those that waited for these, and so on, breadth first. */
  const enterDependents = (first: SignedRecord) => {
    const entered = [first];
    const forks: SignedRecord[] = [];
    for (const record of entered) {
      if (log.children(record.author, record.previous).length === 2) forks.push(record);
      for (const next of waiting.release(record.id)) {
        // A linked record that was in the log when `next` began to wait may have been evicted since.
        const unmet = unmetDependencies(next);
        if (unmet.length > 0) waiting.add(next, unmet);
        else if (!enter(next)) entered.push(next);
      }
      // Branches that the fork limit has deferred are tried again, because a waiting record may need them now.
      for (const next of waiting.takeDeferred()) {
        if (log.has(next.id) || unmetDependencies(next).length > 0) continue;
        if (!enter(next)) entered.push(next);
      }
    }
    return { entered, forks };
  };

  /**
   * Admits a record that this node has signed. It is refused if it would have to wait: it could enter after the node
   * has used its sequence number again, which would be a fork.
   */
  const admitOwn = (record: SignedRecord): Admission => {
    const [unmet] = unmetDependencies(record);
    if (unmet === undefined) return admit(record);
    return refuse('ancestors_missing', `it names ${unmet}, which is not held`);
  };

  /** Admits the records that waited only for `id`, which no longer counts as missing. */
  const admitWaitingFor = (id: RecordId): readonly Admission[] => waiting.release(id).map(admit);

  return { open, admitOwn, admitWaitingFor, isDuplicate };
};
