/**
 * The log of a topic that forgets: a window over what was said lately.
 *
 * It holds what `topic-log.ts` holds, with three differences. The oldest records leave, those of whoever
 * holds most places first. A link may lead out of the window: to what was given up here (`evict`), to
 * what its author said nobody need await (`floor`), or over a gap that was waited for long enough
 * (`pass`). And a mark stays of each author's chain (window-chains.ts), so that what has left is not fetched
 * again.
 *
 * A clock of 45 says: of 1 to 45 nobody need send me anything. Records above a gap wait elsewhere.
 */
import type { ChainMark } from '#contracts/gossip.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Tip } from '#contracts/knowledge.ts';
import type { SequenceRange } from '#contracts/messages.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { bySequence, createGraph, depthAbove, NOBODY } from './graph.ts';
import type { Log } from '../topic-log.ts';
import { createWindowChains, type Chain, type WindowEntry } from './window-chains.ts';

/** A log that can also give up and pass over. */
export interface WindowLog extends Log {
  /** It is at least so deep, whatever is held of its past: as its own chain says, unless told. */
  add(record: SignedRecord, depth?: number): boolean;
  /** See Gossip. */
  restoreMark(mark: ChainMark): void;
  marks(): ReadonlyMap<Did, ChainMark | undefined>;
  /** Gives up the oldest until no more than `recordsMax` are held. Gives their ids. */
  evict(recordsMax: number): readonly RecordId[];
  /** Gives up what is dated before. */
  expire(before: number): readonly RecordId[];
  /** Nobody has this link: from now on it counts as missing no longer. */
  pass(id: RecordId): void;
  /** This record came too late: it counts as one that was held and has left. */
  skip(record: SignedRecord): void;
  /** Runs that are not held and have not left, below the end of their chains: no clock shows that we lack them. */
  gaps(): readonly SequenceRange[];
  /** How many gaps have opened so far. */
  readonly gapsOpened: number;
  /** Whether this place of a chain has left already. */
  isBehind(record: Pick<SignedRecord, 'author' | 'sequence'>): boolean;
}

/** Ids that left or were passed over, remembered so that nobody asks for them again. */
const GONE_MAX = 20_000;

/** So many records before it an author can claim for the place of a record, held or not. */
const DEPTH_CLAIMED_MAX = 1_000_000_000;

/** See WindowLog. */
export const createWindowLog = (topic: Topic): WindowLog => {
  const graph = createGraph<WindowEntry>(topic);
  const { entries, known } = graph;
  const chains = createWindowChains();
  const gone = createRing(GONE_MAX);
  /** Nothing that is held is dated before. */
  let oldestMs = Infinity;

  // --- What enters ------------------------------------------------------------------------------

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
    const entry = { id, author, sequence, previous, parents, timestamp, depth, citers: NOBODY };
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
    return record.sequence - 1 >= floor && record.sequence - 1 > chains.leftTo(record.author);
  };

  // --- What leaves ------------------------------------------------------------------------------

  const giveUp = (entry: WindowEntry): RecordId => {
    graph.remove(entry);
    chains.giveUp(entry);
    gone.add(entry.id);
    return entry.id;
  };

  const evict = (recordsMax: number): readonly RecordId[] => {
    const left: RecordId[] = [];
    while (entries.size > recordsMax) left.push(giveUp(chains.fullest()!.held[0]!));
    return left;
  };

  const expire = (before: number): readonly RecordId[] => {
    if (oldestMs >= before) return [];
    const left = [...entries.values()].filter(({ timestamp }) => timestamp < before).map(giveUp);
    oldestMs = Infinity;
    for (const { timestamp } of entries.values()) oldestMs = Math.min(oldestMs, timestamp);
    return left;
  };

  // --- What is there ----------------------------------------------------------------------------

  const run = (author: Did, from: number, to: number): readonly RecordId[] =>
    (chains.of(author)?.held ?? [])
      .filter(({ sequence }) => sequence >= from && sequence <= to)
      .map(({ id }) => id);

  const children = (author: Did, previous: RecordId | null): readonly RecordId[] =>
    (previous === null ? run(author, 1, 1) : graph.citersOf(previous)).filter((id) => {
      const entry = known(id);
      return entry.author === author && entry.previous === previous;
    });

  const isForked = ({ held }: Chain): boolean =>
    held.some(({ sequence }, index) => sequence === held[index - 1]?.sequence);

  const tipsOf = (chain: Chain): readonly Tip[] => {
    if (!isForked(chain)) return [chain.tip];
    return chain.held
      .filter(({ author, id }) => children(author, id).length === 0)
      .sort(bySequence)
      .map(({ author, sequence, id }) => ({ author, sequence, id }));
  };

  const byAuthor = (): readonly Chain[] =>
    chains.all().toSorted((left, right) => (left.author < right.author ? -1 : 1));

  return {
    topic,
    get count() {
      return entries.size;
    },
    clock: () => new Map(chains.all().map(({ author, high }) => [author, high])),
    has: (id) => entries.has(id),
    isResolved: (id) => entries.has(id) || gone.has(id),
    isBehind: ({ author, sequence }) => sequence <= chains.leftTo(author),
    entry: (id) => entries.get(id),
    tips: () => byAuthor().flatMap(tipsOf),
    heads: graph.heads,
    run,
    depth: (id) => known(id).depth,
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
      const entry = known(id);
      if (entry.citers.length > 0) throw new Error(`log of ${topic}: ${id} is still named`);
      graph.remove(entry);
      chains.remove(entry);
    },
    evict,
    expire,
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

/** A set that forgets its oldest member beyond `sizeMax`. */
const createRing = (sizeMax: number) => {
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
