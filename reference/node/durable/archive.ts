/**
 * An archive: the part of the store with the records of the ledgers and the council, which do not expire. Each stored
 * record gets an _arrival_, a number that gives the order of storing. A _tally_ is the count and checksum of the
 * arrivals (`tally.ts`).
 *
 * A node has two archives. Earlier versions know only the founding currencies, and cannot open a store that has a
 * record of another currency under the keys that they read. So the records of added currencies are stored in the same
 * way under a prefix.
 */
import type { DurableStore, Write } from '#contracts/host.ts';
import type { RecordId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';
import {
  arrivalKey,
  digestOf,
  entriesUnder,
  holds,
  readBack,
  type ReadBack,
  type RecordSource,
  type Visit,
} from './reading-back.ts';
import {
  NOTHING_YET,
  withArrival,
  withoutEnd,
  type OwnEnd,
  type AcknowledgedCount,
} from './tally.ts';

export interface Archive {
  /**
   * Visits every record in the order of arrival, except the first ones, whose tally is `skipped`. The caller must call
   * it at start, before it adds a record.
   */
  load(visit: Visit, skipped?: AcknowledgedCount): Promise<Omit<ReadBack, 'tally'>>;
  /** Whether all arrivals that a tally counts are present and unchanged. Reads each of them. */
  holds(tally: AcknowledgedCount): Promise<boolean>;
  /** The tally of all records, uncommitted ones included. */
  tally(): AcknowledgedCount;
  /**
   * Stops counting records as missing. `ends` gives the last record of this node's chain in each topic, or undefined if
   * there is none.
   */
  accept(ends: ReadonlyMap<Topic, OwnEnd | undefined>): void;
  /** The text of a committed record. */
  text(id: RecordId): string | undefined;
  /** The id of the committed arrival with this number. After a repair, some numbers have no id. */
  arrival(number: number): RecordId | undefined;
  /** The hash that an arrival of this record adds to the sum in the tally, even if `forget` has removed the record. */
  digest(id: RecordId): string | undefined;
  /**
   * The records that `forget` removed while the number of the last arrival was at least `from` and less than `to`,
   * except those that were added again. The store does not show when an earlier run removed a record, so all such
   * removals count for the last arrival before this run.
   */
  forgotten(from: number, to: number): Promise<readonly RecordId[]>;
  /** Gives a record the next arrival. Returns the writes that store it, which the caller must commit. */
  add(record: SignedRecord, text: string): readonly Write[];
  /** Returns the writes that remove a record and keep its hash. The caller must commit them. */
  forget(id: RecordId, text: string): readonly Write[];
}

/** A view of the keys under a prefix, as if they were the whole store. */
const partOf = (store: DurableStore, prefix: string): RecordSource['store'] => ({
  get: (key) => store.get(`${prefix}${key}`),
  async *load(under, from = under) {
    for await (const [key, value] of store.load(`${prefix}${under}`, `${prefix}${from}`)) {
      yield [key.slice(prefix.length), value];
    }
  },
});

export interface ArchiveOptions extends Pick<RecordSource, 'content' | 'owner' | 'open' | 'noted'> {
  readonly store: DurableStore;
}

export const createArchive = (options: ArchiveOptions, prefix: string): Archive => {
  const { content, owner, open, noted } = options;
  const store = partOf(options.store, prefix);
  let tally = noted ?? NOTHING_YET;
  let nextArrival = 0;
  /** Records that have no arrival, because their ancestors were lost. */
  const aside = new Set<RecordId>();
  /** The records that this run has removed, keyed by the number of the last arrival before the removal. */
  const givenUp = new Map<number, RecordId[]>();
  let lastAtStart = -1;

  const textOf = (id: RecordId): string | undefined => store.get(`record/${id}`);

  const allForgotten = async (): Promise<readonly RecordId[]> =>
    (await entriesUnder(store, 'forgotten/')).map(([id]) => id as RecordId);

  const placed = (writes: readonly Write[]): readonly Write[] =>
    writes.map(({ key, value }) => ({ key: `${prefix}${key}`, value }));

  return {
    async load(visit, skipped) {
      const { tally: counted, ...found } = await readBack(
        { store, content, owner, open, noted, skipped },
        visit,
      );
      tally = counted;
      lastAtStart = tally.arrival;
      nextArrival = tally.arrival + 1;
      for (const { id } of found.aside) aside.add(id);
      return { ...found, repairs: placed(found.repairs) };
    },
    holds: (wanted) => holds({ store, content, owner, open }, wanted),
    tally: () => tally,
    accept(ends) {
      const own = new Map(tally.own);
      for (const [topic, end] of ends) {
        if (end) own.set(topic, end);
        else own.delete(topic);
      }
      tally = { ...tally, own, missing: NOTHING_YET.missing };
    },
    text: textOf,
    arrival: (number) => store.get(arrivalKey(number)) as RecordId | undefined,
    digest: (id) => digestOf({ store, content }, id, textOf(id)),
    async forgotten(from, to) {
      const ids: (readonly RecordId[])[] = [];
      for (let arrival = from; arrival < to; arrival++) {
        ids.push(arrival === lastAtStart ? await allForgotten() : (givenUp.get(arrival) ?? []));
      }
      return ids.flat().filter((id) => textOf(id) === undefined);
    },
    add(record, text) {
      const { id } = record;
      const arrival = nextArrival++;
      tally = withArrival(tally, { arrival, digest: content.hash(text), record }, owner);
      return placed([
        { key: `record/${id}`, value: text },
        { key: arrivalKey(arrival), value: id },
        ...(aside.delete(id) ? [{ key: `aside/${id}`, value: undefined }] : []),
      ]);
    },
    forget(id, text) {
      tally = withoutEnd(tally, id);
      givenUp.getOrInsertComputed(tally.arrival, () => []).push(id);
      return placed([
        { key: `record/${id}`, value: undefined },
        { key: `forgotten/${id}`, value: content.hash(text) },
      ]);
    },
  };
};
