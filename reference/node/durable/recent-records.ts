/**
 * Keeps the current records of the topics that delete old records, in memory and in the store.
 *
 *   said/ID              a record
 *   left/TOPIC/AUTHOR    a chain mark: the newest of this author's records that the topic has deleted
 *
 * Peers can send most of this data again, so damage here never keeps a node from starting. Each value begins with a
 * checksum (the hash of the rest), and a value with a wrong checksum is dropped.
 */
import type { Content } from '#contracts/content.ts';
import { messageOf } from '#contracts/faults.ts';
import type { ChainMark } from '#contracts/gossip.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';

const RECORDS_PREFIX = 'said/';
const MARKS_PREFIX = 'left/';

/** A record and its depth in the topic when it was stored. */
interface RecentRecord {
  readonly depth: number;
  readonly record: SignedRecord;
}

/** The stored chain marks and records of one topic. */
export interface Recalled {
  readonly marks: readonly ChainMark[];
  /** The records, sorted so that parents come first. */
  readonly kept: readonly RecentRecord[];
}

export interface RecentRecords {
  /**
   * Reads all values. Returns the keys of damaged values, and the reason if not all could be read. The caller must call
   * it at start, before `recall`.
   */
  load(): Promise<{ readonly damaged: readonly string[]; readonly failure?: string }>;
  /** Returns the data that `load` found for a topic. A second call for the topic returns empty lists. */
  recall(topic: Topic): Recalled;
  get(id: RecordId): SignedRecord | undefined;
  /**
   * Adds a record to memory, and returns the write that stores it. The caller must commit the writes that `keep`,
   * `forget` and `mark` return.
   */
  keep(record: SignedRecord, depth: number): Write;
  forget(id: RecordId): Write | undefined;
  mark(topic: Topic, author: Did, mark: ChainMark | undefined): Write;
}

export const createRecentRecords = (store: DurableStore, content: Content): RecentRecords => {
  const records = new Map<RecordId, SignedRecord>();
  const found = new Map<Topic, { readonly marks: ChainMark[]; readonly kept: RecentRecord[] }>();

  const sealed = (value: ChainMark | RecentRecord): string => {
    const text = JSON.stringify(value);
    return `${content.hash(text)} ${text}`;
  };

  /** Verifies the checksum, and parses the value. Returns undefined if the checksum is wrong. */
  const unsealed = <Value>(value: string): Value | undefined => {
    const space = value.indexOf(' ');
    const text = value.slice(space + 1);
    return content.hash(text) === value.slice(0, space) ? (JSON.parse(text) as Value) : undefined;
  };

  const foundOf = (topic: Topic) =>
    found.getOrInsertComputed(topic, () => ({ marks: [], kept: [] }));

  /** Visits the values under a prefix, and adds the keys of damaged values to `damaged`. */
  const visit = async <Value>(
    prefix: string,
    take: (value: Value, rest: string) => void,
    damaged: string[],
  ): Promise<void> => {
    for await (const [key, text] of store.load(prefix)) {
      const value = unsealed<Value>(text);
      if (value === undefined) damaged.push(key);
      else take(value, key.slice(prefix.length));
    }
  };

  return {
    async load() {
      const damaged: string[] = [];
      try {
        await visit<ChainMark>(
          MARKS_PREFIX,
          (mark, rest) => foundOf(rest.slice(0, rest.lastIndexOf('/'))).marks.push(mark),
          damaged,
        );
        await visit<RecentRecord>(
          RECORDS_PREFIX,
          (each) => foundOf(each.record.topic).kept.push(each),
          damaged,
        );
        return { damaged };
      } catch (error) {
        return { damaged, failure: messageOf(error) };
      }
    },
    recall(topic) {
      const { marks, kept } = foundOf(topic);
      found.delete(topic);
      kept.sort((a, b) => a.depth - b.depth || a.record.sequence - b.record.sequence);
      for (const { record } of kept) records.set(record.id, record);
      return { marks, kept };
    },
    get: (id) => records.get(id),
    keep(record, depth) {
      records.set(record.id, record);
      return { key: `${RECORDS_PREFIX}${record.id}`, value: sealed({ depth, record }) };
    },
    forget: (id) =>
      records.delete(id) ? { key: `${RECORDS_PREFIX}${id}`, value: undefined } : undefined,
    mark: (topic, author, mark) => ({
      key: `${MARKS_PREFIX}${topic}/${author}`,
      value: mark && sealed(mark),
    }),
  };
};
