/**
 * The index of the records that a node holds in one topic, which the gossip and reconciliation layers use.
 *
 * `Knowledge` is computed only from records that the node has. A peer's digest or other unverified data never changes
 * it.
 */
import type { VectorClock } from './clock.ts';
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { SignedRecord } from './records.ts';

/** The last record of an author's chain. An author with a fork has several tips. */
export interface Tip {
  readonly author: Did;
  readonly sequence: number;
  readonly id: RecordId;
}

/** The text whose hash is the fingerprint in a digest. The tips are sorted as by `Knowledge.tips`. */
export const tipsText = (tips: readonly Tip[]): string =>
  tips.map(({ author, sequence, id }) => `${author} ${sequence} ${id}\n`).join('');

/**
 * An index of ids by prefix. A `prefix` has a few lower-case hex digits, and `''` selects all ids. Equal sets have
 * equal fingerprints. To find where two sets differ, compare the fingerprints of longer and longer prefixes.
 */
export interface IdIndex {
  count(prefix: string): number;
  /** The fingerprint of the ids with this prefix, in 64 hex digits. `''` if there is no such id. */
  fingerprint(prefix: string): string;
  /** The ids with this prefix, sorted. */
  ids(prefix: string): readonly RecordId[];
  /** The caller must call `add` exactly once for each new id, and `remove` exactly once for each removed id. */
  add(id: RecordId): void;
  remove(id: RecordId): void;
}

/** A read-only view of the held records of one topic. It contains all ancestors of each of its records. */
export interface Knowledge {
  readonly topic: Topic;
  /** The number of held records. */
  readonly count: number;
  /** The version vector: for each author, the highest n for which the records 1 to n are all held. */
  clock(): VectorClock;
  has(id: RecordId): boolean;
  /** The tips of all chains, sorted by author, then by sequence, then by id. */
  tips(): readonly Tip[];
  /** The ids of the records that no other record refers to, sorted. */
  heads(): readonly RecordId[];
  /** The ids of an author's records with the sequences `from` to `to`, on all branches of a fork. */
  run(author: Did, from: number, to: number): readonly RecordId[];
  /** The length of the longest path from a first record to this record. Its ancestors always have a smaller depth. */
  depth(id: RecordId): number;
  /** The ids that a held record refers to: its `previous` and its parents. */
  links?(id: RecordId): readonly RecordId[];
  /** The version vector of a record. It counts the record itself and all its ancestors. */
  clockOf(id: RecordId): VectorClock | undefined;
  /** The authors who signed two children of one record, sorted. */
  forked(): readonly Did[];
  /** The ids of all records in causal order: by depth, then by id. Exports use this order. */
  ordered(): readonly RecordId[];
  /**
   * An index that the log updates with every change, if reconciliation provides one. Without it, reconciliation builds
   * an index each time it needs one.
   */
  readonly index?: Pick<IdIndex, 'count' | 'fingerprint' | 'ids'>;
}

/** The log behind `Knowledge`. It accepts a record only if it holds every record that the new one refers to. */
export interface TopicLog extends Knowledge {
  /** The ids that a record refers to and that the log does not hold, without duplicates. */
  missing(record: SignedRecord): readonly RecordId[];
  /**
   * Adds the next record of a chain. Returns false and changes nothing in these cases:
   *
   * - The log already holds the record.
   * - The record refers to a record that the log lacks.
   * - Its `previous` has another author, or `sequence` is not the sequence of `previous` plus 1.
   * - It has no `previous`, and `sequence` is not 1.
   * - One of its parents is a record of its own author.
   */
  add(record: SignedRecord): boolean;
}

/** Makes an empty log for a topic. */
export type CreateTopicLog = (topic: Topic) => TopicLog;
