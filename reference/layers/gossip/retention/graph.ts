/**
 * The graph of the records in a retention window: the links of each record, and the held records that link to it.
 *
 * A link may lead to a record that is not held. Its dependents are kept all the same, for the case that it arrives
 * late. The graph keeps no bodies, and takes about a third of a kilobyte for each record.
 */
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import { linksOf } from '#contracts/records.ts';
import { clockOf, type LogEntry } from '../log-entry.ts';

/** The depth of a record with these links. `least` is a lower bound, for the case that some links are not held. */
export const depthAbove = (links: readonly LogEntry[], least = 0): number =>
  links.reduce((deepest, { depth }) => Math.max(deepest, depth + 1), least);

/** By depth, then id: the causal order. */
const byDepth = (left: LogEntry, right: LogEntry): number =>
  left.depth - right.depth || (left.id < right.id ? -1 : 1);

export const createGraph = <Entry extends LogEntry>(topic: Topic) => {
  const entries = new Map<RecordId, Entry>();
  /** Held records that no held record names. */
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
    /** A held record. Throws if it is not. */
    entryOf,
    dependentsOf: (id: RecordId): readonly RecordId[] =>
      entries.get(id)?.dependents ?? dependentsOfAbsent.get(id) ?? NO_IDS,
    heads: (): readonly RecordId[] => [...heads].sort(),
    ordered: (): readonly RecordId[] => [...entries.values()].sort(byDepth).map(({ id }) => id),

    /** Adds an entry, and fills in the dependents that arrived before it. */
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

/** All entries without dependents share this list. */
export const NO_IDS: readonly RecordId[] = [];
/** Shorter lists are copied, because `push` reserves room for seventeen ids and most lists have one. */
const EXACT_LENGTH_MAX = 8;

const append = (list: readonly RecordId[], id: RecordId): readonly RecordId[] => {
  if (list.length < EXACT_LENGTH_MAX) return list.concat(id);
  (list as RecordId[]).push(id); // The list is not shared, because the line above made it.
  return list;
};
