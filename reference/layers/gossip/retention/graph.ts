/**
 * The graph of the records in a log that forgets: what each one names, and which held records name it.
 *
 * A link may lead to a record that is not held. Who names it is kept all the same, so that a record that comes late
 * has its place. The graph keeps links, not bodies: about a third of a kilobyte a record. Bodies stay in the store.
 */
import type { VectorClock } from '#contracts/clock.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Tip } from '#contracts/knowledge.ts';
import { linksOf } from '#contracts/records.ts';
import { ofRecord } from '../vector-clock.ts';

/** What a log remembers of a record. */
export interface LogEntry {
  readonly id: RecordId;
  readonly author: Did;
  readonly sequence: number;
  readonly previous: RecordId | null;
  readonly parents: readonly RecordId[];
  readonly depth: number;
  /** Held records that name this one, by `previous` or as a parent. */
  citers: readonly RecordId[];
}

/** The depth of a record that names these; at least so much, if not all that it names is held. */
export const depthAbove = (links: readonly LogEntry[], least = 0): number =>
  links.reduce((deepest, { depth }) => Math.max(deepest, depth + 1), least);

/** By sequence, then id: the order of tips. */
export const bySequence = (left: Tip, right: Tip): number =>
  left.sequence - right.sequence || (left.id < right.id ? -1 : 1);

/** By depth, then id: the causal order. */
const byDepth = (left: LogEntry, right: LogEntry): number =>
  left.depth - right.depth || (left.id < right.id ? -1 : 1);

/** The clock of a record, from what is held of its past. */
export const clockOf = (
  id: RecordId,
  entryOf: (id: RecordId) => LogEntry | undefined,
): VectorClock | undefined => {
  const start = entryOf(id);
  if (!start) return undefined;
  // Walks the whole past: asked by people and by lessons, never on the way of a record.
  const seen = new Set<RecordId>([id]);
  const counts = new Map<Did, number>();
  for (const each of seen) {
    const entry = entryOf(each);
    if (!entry) continue;
    counts.set(entry.author, Math.max(entry.sequence, counts.get(entry.author) ?? 0));
    for (const link of linksOf(entry)) seen.add(link);
  }
  return ofRecord(start.author, start.sequence, [counts satisfies VectorClock]);
};

export const createGraph = <Entry extends LogEntry>(topic: Topic) => {
  const entries = new Map<RecordId, Entry>();
  /** Held records that no held record names. */
  const heads = new Set<RecordId>();
  /** Who names a record that is not held. */
  const citersOfAbsent = new Map<RecordId, readonly RecordId[]>();

  const known = (id: RecordId): Entry => {
    const entry = entries.get(id);
    if (!entry) throw new Error(`log of ${topic}: ${id} is not held`);
    return entry;
  };

  return {
    entries: entries as ReadonlyMap<RecordId, Entry>,
    /** A held record. Throws if it is not. */
    known,
    citersOf: (id: RecordId): readonly RecordId[] =>
      entries.get(id)?.citers ?? citersOfAbsent.get(id) ?? NOBODY,
    heads: (): readonly RecordId[] => [...heads].sort(),
    ordered: (): readonly RecordId[] => [...entries.values()].sort(byDepth).map(({ id }) => id),

    /** Takes a new record, without citers: those that it has already are filled in here. */
    add(entry: Entry): void {
      const { id } = entry;
      entries.set(id, entry);
      const citers = citersOfAbsent.get(id);
      if (citers) {
        entry.citers = citers;
        citersOfAbsent.delete(id);
      } else heads.add(id);
      for (const link of linksOf(entry)) {
        const named = entries.get(link);
        if (named) named.citers = withOne(named.citers, id);
        else citersOfAbsent.set(link, withOne(citersOfAbsent.get(link) ?? NOBODY, id));
        heads.delete(link);
      }
    },

    /** Takes a held record out. What names it keeps its link. */
    remove(entry: Entry): void {
      const { id, citers } = entry;
      entries.delete(id);
      heads.delete(id);
      if (citers.length > 0) citersOfAbsent.set(id, citers);
      for (const link of linksOf(entry)) {
        const named = entries.get(link);
        const others = (named?.citers ?? citersOfAbsent.get(link) ?? NOBODY).filter(
          (each) => each !== id,
        );
        if (named) named.citers = others;
        else if (others.length > 0) citersOfAbsent.set(link, others);
        else citersOfAbsent.delete(link);
        if (named && others.length === 0) heads.add(link);
      }
    },

    clockOf: (id: RecordId) => clockOf(id, (each) => entries.get(each)),
  };
};

/** Shared by all that nothing names. */
export const NOBODY: readonly RecordId[] = [];
/** Lists up to here are made to measure: `push` reserves room for seventeen where one is the rule. */
const TIGHT_MAX = 8;

/** A list with one more. */
const withOne = (list: readonly RecordId[], id: RecordId): readonly RecordId[] => {
  if (list.length < TIGHT_MAX) return list.concat(id);
  (list as RecordId[]).push(id); // Nobody else's: the line above made it.
  return list;
};
