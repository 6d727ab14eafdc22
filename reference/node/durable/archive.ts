/**
 * An archive: records that are never forgotten, in the order in which they were stored.
 *
 * A node has two. Programs of earlier versions know the founding currencies only, and cannot open a store that has a
 * record of another one where they look. So records of added currencies are stored in the same way under a prefix.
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
  /** At start: visits every record in the order of arrival, except the first ones, whose tally is `skipped`. */
  load(visit: Visit, skipped?: AcknowledgedCount): Promise<Omit<ReadBack, 'tally'>>;
  /** Whether the arrivals of a tally are all there, and unchanged. Reads each of them. */
  holds(tally: AcknowledgedCount): Promise<boolean>;
  /** The tally of all records, uncommitted ones included. */
  tally(): AcknowledgedCount;
  /** Goes on without the missing records. The ends of the own chain are these, or undefined if there is none. */
  accept(ends: ReadonlyMap<Topic, OwnEnd | undefined>): void;
  /** The text of a committed record. */
  text(id: RecordId): string | undefined;
  /** The id of the committed arrival with this number. A repair leaves numbers without one. */
  arrival(number: number): RecordId | undefined;
  /** What an arrival of this record adds to the sum in the tally, also if the record was given up. */
  digest(id: RecordId): string | undefined;
  /**
   * The records that were given up for the arrivals from the number `from` up to, but without, `to`, and not taken again.
   * The store does not say when an earlier run gave one up, so all those count for the last arrival before this run.
   */
  forgotten(from: number, to: number): Promise<readonly RecordId[]>;
  /** Each gives the writes that do it. */
  add(record: SignedRecord, text: string): readonly Write[];
  forget(id: RecordId, text: string): readonly Write[];
}

/** The part of a store under a prefix, as if it were all of it. */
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
  /** The records that this run has given up, by the number of the last arrival before that. */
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
      const ids = givenUp.get(tally.arrival) ?? [];
      givenUp.set(tally.arrival, ids);
      ids.push(id);
      return placed([
        { key: `record/${id}`, value: undefined },
        { key: `forgotten/${id}`, value: content.hash(text) },
      ]);
    },
  };
};
