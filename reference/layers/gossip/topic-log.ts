/**
 * The log of one topic: which records are held, and how they hang together (log-rows.ts).
 *
 * A record enters only when everything it names is there, so what is held is always closed under
 * ancestors, every chain is whole from 1 to its tip, and a clock can be read off without looking for
 * holes: the high-water mark of an author is the length of its chain. Records above a hole wait
 * elsewhere (`waiting.ts`) and count in nothing.
 */
import type { VectorClock } from '#contracts/clock.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { IdIndex, Tip, TopicLog } from '#contracts/knowledge.ts';
import type { Packing } from '#contracts/packing.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { bySequence, clockOf, type LogEntry } from './retention/graph.ts';
import { createLogRows, NO_ROW, type PackedRows, type Row } from './log-rows.ts';

/** The log as admission needs it: it can also look at single records, and give up some. */
export interface Log extends TopicLog {
  /** Held, or given up for good: not to be asked for. */
  isResolved(id: RecordId): boolean;
  entry(id: RecordId): LogEntry | undefined;
  /** Removes a record that nothing held names. */
  remove(id: RecordId): void;
  /** Held records by this author that follow `previous` (null: first records). More than one is a fork. */
  children(author: Did, previous: RecordId | null): readonly RecordId[];
  readonly packing?: Packing;
}

/** The records of one author. */
interface Chain {
  /** At index s-1 the record of sequence s; at a fork, all of them. */
  readonly rows: (Row | Row[])[];
  /** Records that no other of the chain follows. */
  tips: Row[];
}

/** See CreateTopicLog. The index, if there is one, is brought up to date whenever it is asked for. */
export const create = (topic: Topic, index?: IdIndex): Log => {
  const rows = createLogRows();
  const { ids, idsOf, authorOf, previousOf, sequenceOf } = rows;
  const chains = new Map<Did, Chain>();
  const forkedAuthors = new Set<Did>();
  /** Asked for with every digest, and the same until something changes. */
  let view: { readonly clock: VectorClock; readonly tips: readonly Tip[] } | undefined;

  /** The first row that the index lacks. Only a search for a hidden difference needs the index. */
  let unindexed: Row = 1;

  const indexed = (): IdIndex => {
    for (const row of ids.held(unindexed)) index!.add(ids.at(row));
    unindexed = ids.next;
    return index!;
  };

  const known = (id: RecordId): Row => {
    const row = ids.rowOf(id);
    if (row === undefined) throw new Error(`log of ${topic}: ${id} is not held`);
    return row;
  };

  const entry = (id: RecordId): LogEntry | undefined =>
    ids.has(id) ? rows.entry(known(id)) : undefined;

  const tipsOf = (author: Did): Tip[] =>
    chains
      .get(author)!
      .tips.map((row): Tip => ({ author, sequence: sequenceOf(row), id: ids.at(row) }))
      .sort(bySequence);

  const look = () =>
    (view ??= {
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
  const added = (row: Row): void => {
    const author = authorOf(row);
    view = undefined;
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
    added(rows.add(id, author, previous, parents));
    return true;
  };

  const remove = (id: RecordId): void => {
    const row = known(id);
    const { author, sequence, citers } = rows.entry(row);
    if (citers.length > 0) throw new Error(`log of ${topic}: ${id} is still named`);
    view = undefined;
    if (row < unindexed) index?.remove(id);
    rows.remove(row);
    const chain = chains.get(author)!;
    const rivals = rowsAt(author, sequence).filter((each) => each !== row);
    if (rivals.length === 0) chain.rows.length = sequence - 1;
    else chain.rows[sequence - 1] = rivals.length === 1 ? rivals[0]! : rivals;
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
    clock: () => look().clock,
    has: (id) => ids.has(id),
    isResolved: (id) => ids.has(id),
    entry,
    tips: () => look().tips,
    heads: rows.heads,
    run: (author, from, to) =>
      idsOf((chains.get(author)?.rows ?? []).slice(Math.max(0, from - 1), to).flat()),
    depth: (id) => rows.depthOf(known(id)),
    links: (id) => rows.linksOf(known(id)),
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
      idsOf(childrenOf(author, previous === null ? NO_ROW : known(previous))),
    add,
    remove,
    packing: {
      pack: rows.pack,
      unpack: (packed) => rows.unpack(packed as PackedRows, added),
    },
  };
};
