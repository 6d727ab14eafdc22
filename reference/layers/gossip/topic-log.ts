/**
 * The log that gossip keeps for one topic: which records are held, and each author's chain. log-rows.ts stores their
 * links (`previous` and `parents`).
 *
 * A record is added only when all records that it links to are held. The log therefore contains all ancestors of its
 * records, no chain has a gap, and an author's counter in the version vector (`clock`) is the length of the chain.
 * Records with a missing ancestor are kept in waiting.ts.
 */
import type { VectorClock } from '#contracts/clock.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { IdIndex, Tip, TopicLog } from '#contracts/knowledge.ts';
import type { Packing } from '#contracts/packing.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { bySequence, clockOf, type LogEntry } from './log-entry.ts';
import { createLogRows, NO_ROW, type PackedRows, type Row } from './log-rows.ts';

/** The log as gossip needs it: it can also look up and remove single records. */
export interface Log extends TopicLog {
  /** Whether a record is held, or has left a retention window. Such a record is not requested. */
  isResolved(id: RecordId): boolean;
  entry(id: RecordId): LogEntry | undefined;
  /** Removes a record. Throws if it is not held, or if another held record links to it. */
  remove(id: RecordId): void;
  /** The held records of this author that follow `previous`, or for null the first records. Two or more are a fork. */
  children(author: Did, previous: RecordId | null): readonly RecordId[];
  readonly packing?: Packing;
}

/** The records of one author. */
interface Chain {
  /** Index s - 1 has the record with sequence s, or after a fork all records with that sequence. */
  readonly rows: (Row | Row[])[];
  /** The records that no other record of the chain follows. */
  tips: Row[];
}

/** Makes an empty log. The index of ids, if there is one, gets the new ids only when it is read. */
export const create = (topic: Topic, index?: IdIndex): Log => {
  const rows = createLogRows();
  const { ids, idsOf, authorOf, previousOf, sequenceOf } = rows;
  const chains = new Map<Did, Chain>();
  const forkedAuthors = new Set<Did>();
  /** Every digest needs the version vector and the tips, so they are cached until the log changes. */
  let cached: { readonly clock: VectorClock; readonly tips: readonly Tip[] } | undefined;

  /** The first row that the index lacks. Only a search for differences that version vectors hide needs the index. */
  let unindexed: Row = 1;

  const indexed = (): IdIndex => {
    for (const row of ids.held(unindexed)) index!.add(ids.at(row));
    unindexed = ids.next;
    return index!;
  };

  const rowOf = (id: RecordId): Row => {
    const row = ids.rowOf(id);
    if (row === undefined) throw new Error(`log of ${topic}: ${id} is not held`);
    return row;
  };

  const entry = (id: RecordId): LogEntry | undefined =>
    ids.has(id) ? rows.entry(rowOf(id)) : undefined;

  const tipsOf = (author: Did): Tip[] =>
    chains
      .get(author)!
      .tips.map((row): Tip => ({ author, sequence: sequenceOf(row), id: ids.at(row) }))
      .sort(bySequence);

  const summary = () =>
    (cached ??= {
      clock: new Map([...chains].map(([author, chain]) => [author, chain.rows.length])),
      tips: [...chains.keys()].sort().flatMap(tipsOf),
    });

  const rowsAt = (author: Did, sequence: number): readonly Row[] => {
    const found = chains.get(author)?.rows[sequence - 1] ?? [];
    return typeof found === 'number' ? [found] : found;
  };

  const childrenOf = (author: Did, previous: Row): readonly Row[] =>
    rowsAt(author, sequenceOf(previous) + 1).filter((row) => previousOf(row) === previous);

  /** Puts a new row into the chain of its author. */
  const addToChain = (row: Row): void => {
    const author = authorOf(row);
    cached = undefined;
    let chain = chains.get(author);
    if (!chain) chains.set(author, (chain = { rows: [], tips: [] }));
    const followed = chain.tips.indexOf(previousOf(row));
    chain.tips[followed < 0 ? chain.tips.length : followed] = row;
    const sequence = sequenceOf(row);
    if (sequence > chain.rows.length) chain.rows.push(row);
    else {
      chain.rows[sequence - 1] = [...rowsAt(author, sequence), row];
      forkedAuthors.add(author);
    }
  };

  const add = (record: SignedRecord): boolean => {
    const { id, author, sequence } = record;
    const previous = record.previous === null ? NO_ROW : ids.rowOf(record.previous);
    const parents = record.parents.map((parent) => ids.rowOf(parent));
    if (ids.has(id) || previous === undefined) return false;
    if (!parents.every((parent) => parent !== undefined)) return false;
    if (previous !== NO_ROW && authorOf(previous) !== author) return false;
    if (sequence !== sequenceOf(previous) + 1) return false;
    if (parents.some((parent) => authorOf(parent) === author)) return false;
    addToChain(rows.add(id, author, previous, parents));
    return true;
  };

  const remove = (id: RecordId): void => {
    const row = rowOf(id);
    const { author, sequence, dependents } = rows.entry(row);
    if (dependents.length > 0) throw new Error(`log of ${topic}: ${id} is still named`);
    cached = undefined;
    if (row < unindexed) index?.remove(id);
    rows.remove(row);
    const chain = chains.get(author)!;
    const siblings = rowsAt(author, sequence).filter((each) => each !== row);
    if (siblings.length === 0) chain.rows.length = sequence - 1;
    else chain.rows[sequence - 1] = siblings.length === 1 ? siblings[0]! : siblings;
    if (chain.rows.every((each) => typeof each === 'number')) forkedAuthors.delete(author);
    const previous = previousOf(row);
    chain.tips = chain.tips.filter((tip) => tip !== row);
    if (previous !== NO_ROW && childrenOf(author, previous).length === 0) chain.tips.push(previous);
    if (chain.rows.length === 0) chains.delete(author);
  };

  return {
    topic,
    get count() {
      return ids.size;
    },
    clock: () => summary().clock,
    has: (id) => ids.has(id),
    isResolved: (id) => ids.has(id),
    entry,
    tips: () => summary().tips,
    heads: rows.heads,
    run: (author, from, to) =>
      idsOf((chains.get(author)?.rows ?? []).slice(Math.max(0, from - 1), to).flat()),
    depth: (id) => rows.depthOf(rowOf(id)),
    links: (id) => rows.linksOf(rowOf(id)),
    clockOf: (id) => clockOf(id, entry),
    forked: () => [...forkedAuthors].sort(),
    ordered: rows.ordered,
    ...(index && {
      index: {
        count: (prefix) => indexed().count(prefix),
        fingerprint: (prefix) => indexed().fingerprint(prefix),
        ids: (prefix) => indexed().ids(prefix),
      },
    }),
    missing: (record) => [...new Set(linksOf(record).filter((id) => !ids.has(id)))],
    children: (author, previous) =>
      idsOf(childrenOf(author, previous === null ? NO_ROW : rowOf(previous))),
    add,
    remove,
    packing: {
      pack: rows.pack,
      unpack: (packed) => rows.unpack(packed as PackedRows, addToChain),
    },
  };
};
