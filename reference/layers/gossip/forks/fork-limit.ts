/**
 * Limits how many branches of a fork gossip keeps. A fork is kept as evidence, but an author cannot fill a disk by
 * signing many records with one sequence number.
 *
 * Of the children of one `previous`, the two with the smallest ids stay. Any other child is surplus, unless it is
 * needed: a record of another author depends on it, or something outside the topic refers to it (`isNamed`). The rule
 * does not depend on the order of arrival, so all nodes keep the same branches in the end, and show the same proof.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { Log } from '../topic-log.ts';
import type { WaitingRoom } from '../waiting.ts';
import { removeSurplus, SIBLINGS_KEPT, type IsNamed } from './eviction.ts';

export interface ForkLimit {
  /**
   * Returns whether a record is a surplus child. If so, it defers the record, or drops the records that wait for it.
   */
  refuse(record: SignedRecord): boolean;
  /**
   * Drops the records that wait for a record that did not enter the log, and returns true. If one of them is needed, it
   * drops none and returns false.
   */
  abandonDependents(record: SignedRecord): boolean;
  /** Removes the branches that these new records have made surplus. */
  evictSurplus(entered: readonly SignedRecord[]): {
    /** The new records that are still in the log. */
    readonly kept: readonly SignedRecord[];
    /** The older records that were removed, descendants first. */
    readonly evicted: readonly RecordId[];
  };
}

export const surplusReason = ({ previous }: SignedRecord): string =>
  `${SIBLINGS_KEPT} smaller children of ${previous ?? 'the start'} prove the fork already`;

export const createForkLimit = (log: Log, waiting: WaitingRoom, isNamed: IsNamed): ForkLimit => {
  /**
   * Whether a record is surplus. A waiting record of another author makes a child needed only if the waiting record
   * lacks nothing else.
   */
  const isSurplus = ({ id, author, previous }: SignedRecord): boolean => {
    const smaller = log.children(author, previous).filter((sibling) => sibling < id);
    return smaller.length >= SIBLINGS_KEPT && !waiting.unblocksOthers(id, author, isNamed);
  };

  const abandonDependents = ({ id, author }: SignedRecord): boolean => {
    if (waiting.isAwaitedByOthers(id, author, isNamed)) return false;
    waiting.abandon(id);
    return true;
  };

  /**
   * Drops the records that wait for a surplus child. If another author's record waits for it, the child is deferred
   * instead, because it may be needed later, together with another child.
   */
  const discard = (record: SignedRecord): void => {
    if (!abandonDependents(record)) waiting.defer(record);
  };

  return {
    refuse(record) {
      if (!isSurplus(record)) return false;
      discard(record);
      return true;
    },
    abandonDependents,
    evictSurplus(entered) {
      const overLimit = entered.filter(
        ({ author, previous }) => log.children(author, previous).length > SIBLINGS_KEPT,
      );
      if (overLimit.length === 0) return { kept: entered, evicted: [] };
      const removed = removeSurplus(log, overLimit, isNamed);
      waiting.onEvicted(removed);
      for (const record of entered) if (!log.has(record.id)) discard(record);
      const fresh = new Set(entered.map(({ id }) => id));
      return {
        kept: entered.filter(({ id }) => log.has(id)),
        evicted: removed.filter((id) => !fresh.has(id)),
      };
    },
  };
};
