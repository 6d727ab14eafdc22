/**
 * The graph of the records in a retention window, which gossip uses for a topic that removes old records. For each
 * record it has the links (`previous` and `parents`) and the dependents (the held records that link to it).
 *
 * A link may lead to a record that is not held. The dependents of that record are still tracked, in case it arrives
 * late. The graph keeps no record bodies, and takes about a third of a kilobyte for each record.
 */
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import { linksOf } from '#contracts/records.ts';
import { clockOf, type LogEntry } from '../log-entry.ts';

/**
 * The depth (Lamport clock) of a record with these links. `least` is a lower bound, in case some linked records are not
 * held.
 */
export const depthAbove = (links: readonly LogEntry[], least = 0): number =>
  links.reduce((deepest, { depth }) => Math.max(deepest, depth + 1), least);

/** Compares by depth and then by id, which puts ancestors before their descendants. */
const byDepth = (left: LogEntry, right: LogEntry): number =>
  left.depth - right.depth || (left.id < right.id ? -1 : 1);

export const createGraph = <Entry extends LogEntry>(topic: Topic) => {
  const entries = new Map<RecordId, Entry>();
  /** The held records to which no held record links. */
  const heads = new Set<RecordId>();
  /** The dependents of records that are not held. */
  const dependentsOfAbsent = new Map<RecordId, readonly RecordId[]>();

  const entryOf = (id: RecordId): Entry => {
    const entry = entries.get(id);
    if (!entry) throw new Error(`log of ${topic}: ${id} is not held`);
    return entry;
  };

  return {
    entries: entries as ReadonlyMap<RecordId, Entry>,
    /** Returns the entry of a record. Throws if the record is not held. */
    entryOf,
    dependentsOf: (id: RecordId): readonly RecordId[] =>
      entries.get(id)?.dependents ?? dependentsOfAbsent.get(id) ?? NO_IDS,
    heads: (): readonly RecordId[] => [...heads].sort(),
    ordered: (): readonly RecordId[] => [...entries.values()].sort(byDepth).map(({ id }) => id),

    /** Adds an entry, and fills in the dependents that arrived before it. The caller must not add a held id again. */
    add(entry: Entry): void {
      const { id } = entry;
      entries.set(id, entry);
      const dependents = dependentsOfAbsent.get(id);
      if (dependents) {
        entry.dependents = dependents;
        dependentsOfAbsent.delete(id);
      } else heads.add(id);
      for (const link of linksOf(entry)) {
        const named = entries.get(link);
        if (named) named.dependents = append(named.dependents, id);
        else dependentsOfAbsent.set(link, append(dependentsOfAbsent.get(link) ?? NO_IDS, id));
        heads.delete(link);
      }
    },

    /** Removes an entry. Its dependents keep their links to it. */
    remove(entry: Entry): void {
      const { id, dependents } = entry;
      entries.delete(id);
      heads.delete(id);
      if (dependents.length > 0) dependentsOfAbsent.set(id, dependents);
      for (const link of linksOf(entry)) {
        const named = entries.get(link);
        const others = (named?.dependents ?? dependentsOfAbsent.get(link) ?? NO_IDS).filter(
          (each) => each !== id,
        );
        if (named) named.dependents = others;
        else if (others.length > 0) dependentsOfAbsent.set(link, others);
        else dependentsOfAbsent.delete(link);
        if (named && others.length === 0) heads.add(link);
      }
    },

    clockOf: (id: RecordId) => clockOf(id, (each) => entries.get(each)),
  };
};

/** The empty list of dependents that all new entries share. It must not be mutated. */
export const NO_IDS: readonly RecordId[] = [];
/** `append` copies lists shorter than this, because `push` reserves room for 17 ids and most lists have one. */
const EXACT_LENGTH_MAX = 8;

const append = (list: readonly RecordId[], id: RecordId): readonly RecordId[] => {
  if (list.length < EXACT_LENGTH_MAX) return list.concat(id);
  (list as RecordId[]).push(id); // Only `NO_IDS` is shared, and it is too short to reach this line.
  return list;
};
