/**
 * The tally: the count and checksum of the records that this node has acknowledged. A copy is kept outside the store.
 *
 * A damaged database can lose whole commits, and the rest then looks complete. The tally reveals the loss. It counts
 * every arrival (a record that was added to the store), even if the record was deleted later, so it only grows. The
 * checksum is the sum of the records' hashes. It does not depend on their order, and in practice two different sets
 * never have the same sum by accident.
 */
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';

/** The last record of this node's own chain in a topic. */
export interface OwnEnd {
  readonly sequence: number;
  readonly id: RecordId;
}

export interface AcknowledgedCount {
  /** The number of the last arrival, counted from 0. It is -1 if there is none. */
  readonly arrival: number;
  /** How many arrivals there are up to that one. */
  readonly records: number;
  /** The sum of the SHA-256 hashes of the records' texts, modulo 2^256. */
  readonly sum: bigint;
  /** The latest timestamp of a record. */
  readonly newest: number;
  readonly own: ReadonlyMap<Topic, OwnEnd>;
  /** The number of acknowledged records that the store has lost. None of them has a timestamp later than `until`. */
  readonly missing: { readonly records: number; readonly until: number };
}

export const NOTHING_YET: AcknowledgedCount = {
  arrival: -1,
  records: 0,
  sum: 0n,
  newest: 0,
  own: new Map(),
  missing: { records: 0, until: 0 },
};

/** The tallies of both archives (`archive.ts`). `added` is for the currencies that the stewards added later. */
export interface Tallies {
  readonly founding: AcknowledgedCount;
  readonly added: AcknowledgedCount;
}

/** An arrival: its number, the SHA-256 hash of the record's text, and the record unless it has been deleted. */
export interface Arrival {
  readonly arrival: number;
  readonly digest: string;
  readonly record: SignedRecord | undefined;
}

const MODULUS = 1n << 256n;

const ownWith = (
  own: AcknowledgedCount['own'],
  { topic, sequence, id }: SignedRecord,
): AcknowledgedCount['own'] =>
  (own.get(topic)?.sequence ?? 0) < sequence ? new Map(own).set(topic, { sequence, id }) : own;

/**
 * Returns the tally with one more arrival. If records are missing, a record that is not newer than `missing.until` is
 * assumed to be one of them.
 */
export const withArrival = (
  tally: AcknowledgedCount,
  { arrival, digest, record }: Arrival,
  self: Did,
): AcknowledgedCount => {
  const { records, until } = tally.missing;
  const isBack = records > 0 && (record?.timestamp ?? 0) <= until;
  return {
    arrival: Math.max(tally.arrival, arrival),
    records: tally.records + 1,
    sum: (tally.sum + BigInt(`0x${digest}`)) % MODULUS,
    newest: Math.max(tally.newest, record?.timestamp ?? 0),
    own: record?.author === self ? ownWith(tally.own, record) : tally.own,
    missing: isBack ? { records: records - 1, until } : tally.missing,
  };
};

/**
 * Returns the tally after the node has deleted the record `id` on purpose. If that was the end of an own chain, it is
 * removed from `own`, so that it does not count as missing.
 */
export const withoutEnd = (tally: AcknowledgedCount, id: RecordId): AcknowledgedCount => {
  const own = new Map([...tally.own].filter(([, end]) => end.id !== id));
  return own.size < tally.own.size ? { ...tally, own } : tally;
};

/**
 * Returns the initial tally for reading a store that has lost records. All records count as missing until they are
 * read.
 */
export const afterLoss = ({
  arrival,
  records,
  newest,
  own,
  missing,
}: AcknowledgedCount): AcknowledgedCount => ({
  ...NOTHING_YET,
  arrival,
  newest,
  own,
  missing: { records: records + missing.records, until: Math.max(newest, missing.until) },
});

/** Converts a tally to JSON, so that it can be stored. */
export const noteOf = ({ sum, own, ...counts }: AcknowledgedCount): Json => ({
  ...counts,
  sum: sum.toString(16),
  own: Object.fromEntries([...own].map(([topic, end]) => [topic, { ...end }])),
});

/**
 * The inverse of `noteOf`. It validates nothing, so the caller must pass an undamaged result of `noteOf`, such as one
 * whose checksum was verified.
 */
export const tallyOf = (note: Json): AcknowledgedCount => {
  const { sum, own, ...counts } = note as unknown as Omit<AcknowledgedCount, 'sum' | 'own'> & {
    readonly sum: string;
    readonly own: { readonly [topic: Topic]: OwnEnd };
  };
  return {
    ...counts,
    sum: BigInt(`0x${sum}`),
    own: new Map<Topic, OwnEnd>(Object.entries(own)),
  };
};
