/**
 * Reading back: at start, every record of the store is visited in the order of arrival, causes first. If the
 * node resumes from a point (`resume-point.ts`), only the records after that point are.
 *
 * The store may hold less than was noted outside of it (`tally.ts`). Then it has lost something. Each record is opened
 * again, because it may be damaged. A record whose ancestors are lost is set aside: it enters its topic again later, as
 * if a peer had sent it.
 */
import type { Content } from '#contracts/content.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Records, SignedRecord } from '#contracts/records.ts';
import { afterLoss, NOTHING_YET, withArrival, type AcknowledgedCount } from './tally.ts';

/** Takes a record. False if its ancestors are not there, which can happen only after a loss (`isWhole` is false). */
export type Visit = (record: SignedRecord, isWhole: boolean) => boolean;

export interface Found {
  /** Records whose ancestors were lost. */
  readonly aside: readonly SignedRecord[];
  /** Writes that remove damaged records, and arrivals of records that are gone or set aside. */
  readonly repairs: readonly Write[];
}

/** What was read, and the tally of it. */
export interface ReadBack extends Found {
  /** False if the store has lost records. */
  readonly isWhole: boolean;
  readonly tally: AcknowledgedCount;
}

export interface RecordSource {
  readonly store: Pick<DurableStore, 'get' | 'load'>;
  readonly content: Content;
  readonly owner: Did;
  /** Opens a record again if the store has lost something. */
  readonly open: Records['open'];
  /** What was noted outside of the store. */
  readonly noted?: AcknowledgedCount | undefined;
  /** The tally of the first arrivals, if these are not to be read. */
  readonly skipped?: AcknowledgedCount | undefined;
}

const ARRIVALS = 'arrival/';
const ARRIVAL_DIGITS = 12;

export const arrivalKey = (arrival: number): string =>
  `${ARRIVALS}${String(arrival).padStart(ARRIVAL_DIGITS, '0')}`;

export const readBack = async (source: RecordSource, visit: Visit): Promise<ReadBack> => {
  const { noted, skipped } = source;
  const isWhole = noted === undefined || (await holds(source, noted));
  if (skipped && !isWhole) throw new Error('with it, the store does not hold what was noted');
  const read = isWhole ? readWhole : salvage;
  return { isWhole, ...(await read(source, noted ?? skipped ?? NOTHING_YET, visit)) };
};

/** The hash of a record's text. A record that was given up leaves its hash and its arrival behind. */
export const digestOf = (
  { store, content }: Pick<RecordSource, 'store' | 'content'>,
  id: RecordId,
  text: string | undefined,
): string | undefined => (text === undefined ? store.get(`forgotten/${id}`) : content.hash(text));

/** Every arrival, with the text of its record if that is still there. A record that is taken again has two. */
async function* arrivalsIn({ store, content, skipped = NOTHING_YET }: RecordSource) {
  const from = arrivalKey(skipped.arrival + 1);
  for await (const [key, value] of store.load(ARRIVALS, from)) {
    if (key < from) continue;
    const id = value as RecordId;
    const text = store.get(`record/${id}`);
    const digest = digestOf({ store, content }, id, text);
    yield { key, arrival: Number(key.slice(ARRIVALS.length)), id, text, digest };
  }
}

/** Whether the store holds everything that was noted. */
export const holds = async (source: RecordSource, noted: AcknowledgedCount): Promise<boolean> => {
  let there = source.skipped ?? NOTHING_YET;
  for await (const { arrival, digest } of arrivalsIn(source)) {
    if (arrival > noted.arrival) break;
    if (digest !== undefined) {
      there = withArrival(there, { arrival, digest, record: undefined }, source.owner);
    }
  }
  return there.records === noted.records && there.sum === noted.sum;
};

/** A stored text as the record of that id; undefined for anything else. */
export const genuine = (
  { content, open }: Pick<RecordSource, 'content' | 'open'>,
  id: RecordId,
  text = '',
): SignedRecord | undefined => {
  const parsed = content.parse(new TextEncoder().encode(text));
  const opened = parsed.ok ? open(parsed.value) : parsed;
  return opened.ok && opened.value.id === id ? opened.value : undefined;
};

/** Reads a store that holds what was noted. It may hold more, because a commit is noted after it is durable. */
const readWhole = async (
  source: RecordSource,
  noted: AcknowledgedCount,
  visit: Visit,
): Promise<Omit<ReadBack, 'isWhole'>> => {
  const { store, owner } = source;
  const repairs: Write[] = [];
  const visited = new Set<RecordId>();
  let tally = noted;
  for await (const { key, arrival, id, text, digest } of arrivalsIn(source)) {
    const record = text === undefined ? undefined : valueOf<SignedRecord>(`record/${id}`, text);
    // An earlier version did not note what it gave up.
    if (digest === undefined) repairs.push({ key, value: undefined });
    else if (arrival > noted.arrival)
      tally = withArrival(tally, { arrival, digest, record }, owner);
    if (record && !visited.has(id)) visit(record, true);
    visited.add(id);
  }
  const aside: SignedRecord[] = [];
  for (const [id] of await entriesUnder(store, 'aside/')) {
    const record = genuine(source, id as RecordId, store.get(`record/${id}`));
    if (record) aside.push(record);
  }
  return { aside, repairs, tally };
};

/** Reads what is left of a store that has lost something. */
const salvage = async (
  source: RecordSource,
  noted: AcknowledgedCount,
  visit: Visit,
): Promise<Omit<ReadBack, 'isWhole'>> => {
  const { store, owner } = source;
  const repairs: Write[] = [];
  const placed = new Set<RecordId>();
  let tally = afterLoss(noted);
  for await (const { key, arrival, id, text, digest } of arrivalsIn(source)) {
    const record = genuine(source, id, text);
    const isGivenUp = text === undefined && digest !== undefined;
    if (isGivenUp || (record && (placed.has(id) || visit(record, false)))) {
      placed.add(id);
      tally = withArrival(tally, { arrival, digest: digest!, record }, owner);
    } else repairs.push({ key, value: undefined });
  }
  const aside: SignedRecord[] = [];
  for await (const [key, text] of store.load('record/')) {
    const id = key.slice('record/'.length) as RecordId;
    if (placed.has(id)) continue;
    const record = genuine(source, id, text);
    if (record) aside.push(record);
    repairs.push(record ? { key: `aside/${id}`, value: '' } : { key, value: undefined });
  }
  // By time, which is mostly causes first. So few of them have to wait for others at one moment.
  return { aside: aside.sort((one, other) => one.timestamp - other.timestamp), repairs, tally };
};

/** Parses a stored value. The node wrote it itself, so only damage makes it unreadable: that throws a Fault. */
export const valueOf = <Value extends object>(key: string, text: string): Value => {
  try {
    const value = JSON.parse(text) as Value | null;
    if (typeof value === 'object' && value !== null) return value;
    throw new Error(`expected an object, found ${text}`);
  } catch (error) {
    const reason = `${key} is damaged: ${messageOf(error)}`;
    throw new Fault('store_inconsistent', reason, { cause: error });
  }
};

/** Everything under a prefix, without the prefix. */
export const entriesUnder = async (
  store: Pick<DurableStore, 'load'>,
  prefix: string,
): Promise<(readonly [string, string])[]> => {
  const entries: (readonly [string, string])[] = [];
  for await (const [key, value] of store.load(prefix)) {
    entries.push([key.slice(prefix.length), value]);
  }
  return entries;
};
