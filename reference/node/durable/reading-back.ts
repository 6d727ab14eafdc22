/**
 * Reads the stored records when a node starts. Each has an _arrival_, a number that gives the order of storing. The
 * records are visited in that order, so parents come first. If the node starts from a resume point (`resume-point.ts`),
 * only the records after that point are visited.
 *
 * The node keeps a _tally_ (a count and checksum of its records) outside the store (`tally.ts`). If the store lacks
 * something that the tally counts, it has lost records. Then each record is validated again, because it may be damaged.
 * A record whose ancestors are lost is set aside: it enters its topic again later, as if a peer had sent it.
 */
import type { Content } from '#contracts/content.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { Records, SignedRecord } from '#contracts/records.ts';
import { afterLoss, NOTHING_YET, withArrival, type AcknowledgedCount } from './tally.ts';

/**
 * Receives one record. Returns false if its ancestors are missing, which can happen only after a loss (`isWhole` is
 * false).
 */
export type Visit = (record: SignedRecord, isWhole: boolean) => boolean;

export interface Found {
  /** Records whose ancestors were lost. */
  readonly aside: readonly SignedRecord[];
  /** Writes that remove damaged records, and arrivals of records that are gone or set aside. */
  readonly repairs: readonly Write[];
}

/** The result of reading the store, with the tally of its records. */
export interface ReadBack extends Found {
  /** False if the store has lost records. */
  readonly isWhole: boolean;
  readonly tally: AcknowledgedCount;
}

export interface RecordSource {
  readonly store: Pick<DurableStore, 'get' | 'load'>;
  readonly content: Content;
  readonly owner: Did;
  /** Validates a record. It is used if the store has lost records. */
  readonly open: Records['open'];
  /** The tally that was kept outside the store. */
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

/** The hash of a record's text. For a record that was removed on purpose, the store keeps the hash and the arrival. */
export const digestOf = (
  { store, content }: Pick<RecordSource, 'store' | 'content'>,
  id: RecordId,
  text: string | undefined,
): string | undefined => (text === undefined ? store.get(`forgotten/${id}`) : content.hash(text));

/**
 * Yields each arrival after the skipped ones, with the text of its record if the store still has it. A record that was
 * removed and added again has two arrivals.
 */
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

/** Whether the store has all records that the tally `noted` counts. */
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

/** Parses and validates a stored text. Returns undefined unless it is a valid record with this id. */
export const genuine = (
  { content, open }: Pick<RecordSource, 'content' | 'open'>,
  id: RecordId,
  text = '',
): SignedRecord | undefined => {
  const parsed = content.parse(new TextEncoder().encode(text));
  const opened = parsed.ok ? open(parsed.value) : parsed;
  return opened.ok && opened.value.id === id ? opened.value : undefined;
};

/** The canonical text of a record, in the parts before, between and after its id and its signature. */
const RECORD_TEXT =
  /^(.*?),"id":"([0-9a-f]{64})"(,"kind":.*),"signature":"[\w-]{85}[AQgw]"(,"timestamp":.*)$/s;

/**
 * Whether a stored text is still that of the record with this id. An id is the hash of the canonical text without the
 * id and the signature, so this needs no parsing. The signature is not verified.
 */
export const matchesId = (content: Pick<Content, 'hash'>, id: RecordId, text: string): boolean => {
  const [, before, named, between, after] = RECORD_TEXT.exec(text) ?? [];
  return named === id && content.hash(`${before}${between}${after}`) === id;
};

/** Reads a store that has all records of the tally. It may have more, because the tally is written after the commit. */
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
    // An earlier version removed records without keeping their hashes.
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

/** Reads what is left of a store that has lost records. */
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
  // Sorting by timestamp puts most parents first, so few records have to wait for their parents at the same time.
  return { aside: aside.sort((one, other) => one.timestamp - other.timestamp), repairs, tally };
};

/**
 * Parses a stored value. The node wrote it itself, so only damage makes it unreadable. In that case it throws a Fault.
 */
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

/** Reads all keys and values under a prefix. The keys are returned without the prefix. */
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
