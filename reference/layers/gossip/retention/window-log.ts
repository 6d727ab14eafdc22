/**
 * The log that gossip keeps for a topic with a retention window. Such a topic removes old records.
 *
 * This log differs from topic-log.ts in three ways:
 *
 * - The oldest records are removed, beginning with the author who has the most records.
 * - A link (`previous` or a parent) may lead to a record outside the window: one that was removed (`evict`), one for
 *   which, according to its author, no node needs to wait (`floor`), or one that did not arrive in time (`pass`).
 * - A mark of the last removed record of each author remains (window-chains.ts), so that removed records are not
 *   fetched again.
 *
 * A counter of 45 in the version vector (`clock`) means that no peer needs to send records 1 to 45. It does not mean
 * that they are held.
 */
import type { ChainMark } from '#contracts/gossip.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Tip } from '#contracts/knowledge.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { bySequence } from '../log-entry.ts';
import type { Log } from '../topic-log.ts';
import { createGraph, depthAbove, NO_IDS } from './graph.ts';
import { createWindowChains, type WindowChain, type WindowEntry } from './window-chains.ts';

/** A log that can also remove old records, and stop waiting for missing ones. */
export interface WindowLog extends Log {
  /**
   * Adds a record like `TopicLog.add`. `depth` is a lower bound for its depth (its Lamport clock), because its
   * ancestors may have been removed. By default, the bound is computed from the record's sequence.
   */
  add(record: SignedRecord, depth?: number): boolean;
  /** Restores a mark after a restart. See `restoreMark` and `marks` in contracts/gossip.ts. */
  restoreMark(mark: ChainMark): void;
  marks(): ReadonlyMap<Did, ChainMark | undefined>;
  /** Removes the oldest records until at most `recordsMax` are held. Returns their ids. */
  evict(recordsMax: number): readonly RecordId[];
  /** Removes the records that are dated before this time. Returns their ids. */
  expire(before: number): readonly RecordId[];
  /** Whether a held record is dated before this time. */
  holdsBefore(time: number): boolean;
  /** Stops counting a link as missing, because no peer has it. */
  pass(id: RecordId): void;
  /** Counts a record that arrived too late as removed. */
  skip(record: SignedRecord): void;
  /** The ranges before the end of a chain that are neither held nor removed. The version vector does not show them. */
  gaps(): readonly SequenceRange[];
  /** How many gaps have opened so far. */
  readonly gapsOpened: number;
  /** Whether the author's records have been removed up to this sequence, or further. */
  isBehind(record: Pick<SignedRecord, 'author' | 'sequence'>): boolean;
}

/** How many ids of removed or given-up records are remembered, so that they are not requested again. */
const GONE_MAX = 20_000;

/** The largest depth that a record gets from its sequence alone, because an author can choose any sequence. */
const DEPTH_CLAIMED_MAX = 1_000_000_000;

/** Makes an empty log. */
export const createWindowLog = (topic: Topic): WindowLog => {
  const graph = createGraph<WindowEntry>(topic);
  const { entries, entryOf } = graph;
  const chains = createWindowChains();
  const gone = createBoundedSet(GONE_MAX);
  /** No held record is dated before this time. */
  let oldestMs = Infinity;

  // --- Adding records ---------------------------------------------------------------------------

  const add: WindowLog['add'] = (
    record,
    depthMin = Math.min(record.sequence - 1, DEPTH_CLAIMED_MAX),
  ) => {
    const { id, author, sequence, previous, parents, timestamp, floor = 1 } = record;
    if ((previous === null) !== (sequence === 1) || floor > sequence) return false;
    if (entries.has(id) || missing(record).length > 0) return false;
    const last = previous === null ? undefined : entries.get(previous);
    if (last && (last.author !== author || last.sequence + 1 !== sequence)) return false;
    if (parents.some((parent) => entries.get(parent)?.author === author)) return false;
    const links = linksOf(record).flatMap((link) => entries.get(link) ?? []);
    const depth = depthAbove(links, depthMin);
    const entry = { id, author, sequence, previous, parents, timestamp, depth, dependents: NO_IDS };
    graph.add(entry);
    chains.add(record, entry);
    oldestMs = Math.min(oldestMs, timestamp);
    return true;
  };

  const missing = (record: SignedRecord): readonly RecordId[] => [
    ...new Set(linksOf(record).filter((id) => isAwaited(record, id))),
  ];

  const isAwaited = (record: SignedRecord, id: RecordId): boolean => {
    if (entries.has(id) || gone.has(id)) return false;
    if (id !== record.previous) return true;
    const floor = Math.max(record.floor ?? 1, chains.of(record.author)?.floor ?? 1);
    return record.sequence - 1 >= floor && record.sequence - 1 > chains.evictedUpTo(record.author);
  };

  // --- Removing records -------------------------------------------------------------------------

  const evictEntry = (entry: WindowEntry): RecordId => {
    graph.remove(entry);
    chains.evict(entry);
    gone.add(entry.id);
    return entry.id;
  };

  const evict = (recordsMax: number): readonly RecordId[] => {
    const removed: RecordId[] = [];
    while (entries.size > recordsMax) removed.push(evictEntry(chains.fullest()!.held[0]!));
    return removed;
  };

  const expire = (before: number): readonly RecordId[] => {
    if (oldestMs >= before) return [];
    const removed = [...entries.values()]
      .filter(({ timestamp }) => timestamp < before)
      .map(evictEntry);
    oldestMs = Infinity;
    for (const { timestamp } of entries.values()) oldestMs = Math.min(oldestMs, timestamp);
    return removed;
  };

  // --- Queries ----------------------------------------------------------------------------------

  const holdsBefore = (time: number): boolean => {
    if (oldestMs >= time) return false;
    for (const { timestamp } of entries.values()) if (timestamp < time) return true;
    return false;
  };

  const run = (author: Did, from: number, to: number): readonly RecordId[] =>
    (chains.of(author)?.held ?? [])
      .filter(({ sequence }) => sequence >= from && sequence <= to)
      .map(({ id }) => id);

  const children = (author: Did, previous: RecordId | null): readonly RecordId[] =>
    (previous === null ? run(author, 1, 1) : graph.dependentsOf(previous)).filter((id) => {
      const entry = entryOf(id);
      return entry.author === author && entry.previous === previous;
    });

  const isForked = ({ held }: WindowChain): boolean =>
    held.some(({ sequence }, index) => sequence === held[index - 1]?.sequence);

  const tipsOf = (chain: WindowChain): readonly Tip[] => {
    if (!isForked(chain)) return [chain.tip];
    return chain.held
      .filter(({ author, id }) => children(author, id).length === 0)
      .sort(bySequence)
      .map(({ author, sequence, id }) => ({ author, sequence, id }));
  };

  const byAuthor = (): readonly WindowChain[] =>
    chains.all().toSorted((left, right) => (left.author < right.author ? -1 : 1));

  return {
    topic,
    get count() {
      return entries.size;
    },
    clock: () => new Map(chains.all().map(({ author, high }) => [author, high])),
    has: (id) => entries.has(id),
    isResolved: (id) => entries.has(id) || gone.has(id),
    isBehind: ({ author, sequence }) => sequence <= chains.evictedUpTo(author),
    entry: (id) => entries.get(id),
    tips: () => byAuthor().flatMap(tipsOf),
    heads: graph.heads,
    run,
    depth: (id) => entryOf(id).depth,
    forked: () =>
      byAuthor()
        .filter(isForked)
        .map(({ author }) => author),
    ordered: graph.ordered,
    clockOf: graph.clockOf,
    children,
    missing,

    add,
    remove(id) {
      const entry = entryOf(id);
      if (entry.dependents.length > 0) throw new Error(`log of ${topic}: ${id} is still named`);
      graph.remove(entry);
      chains.remove(entry);
    },
    evict,
    expire,
    holdsBefore,
    pass: gone.add,
    skip(record) {
      chains.skip(record);
      gone.add(record.id);
    },

    restoreMark: chains.restoreMark,
    marks: chains.marks,
    gaps: chains.gaps,
    get gapsOpened() {
      return chains.gapsOpened;
    },
  };
};

/** Makes a set that drops its oldest member when it has more than `sizeMax` members. */
const createBoundedSet = (sizeMax: number) => {
  const ids = new Set<RecordId>();
  return {
    has: (id: RecordId): boolean => ids.has(id),
    add(id: RecordId): void {
      ids.add(id);
      if (ids.size <= sizeMax) return;
      for (const oldest of ids) {
        ids.delete(oldest);
        return;
      }
    },
  };
};
