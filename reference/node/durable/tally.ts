/**
 * The tally: how many records this node has acknowledged. It is noted outside of the store.
 *
 * A damaged database can lose whole commits, and the rest then looks complete. The tally shows the loss. It counts
 * every record that ever arrived, also those that were given up later, so it only grows. The sum of their hashes does
 * not depend on the order, and two different sets never have the same one by accident.
 */
import type { Did, Json, RecordId, Topic } from '#contracts/identifiers.ts';
import type { SignedRecord } from '#contracts/records.ts';

/** The last record of the own chain in a topic. */
export interface OwnEnd {
  readonly sequence: number;
  readonly id: RecordId;
}

export interface AcknowledgedCount {
  /** Number of the last arrival; -1 if there is none. */
  readonly arrival: number;
  /** How many arrivals there are up to that one. */
  readonly records: number;
  /** Sum of the SHA-256 of their texts, modulo 2^256. */
  readonly sum: bigint;
  /** The latest timestamp of a record. */
  readonly newest: number;
  readonly own: ReadonlyMap<Topic, OwnEnd>;
  /** Records that were acknowledged and are gone, none of them dated later than `until`. */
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

/** The tallies of both archives (`archive.ts`). */
export interface Tallies {
  readonly founding: AcknowledgedCount;
  readonly added: AcknowledgedCount;
}

/** An arrival: the SHA-256 of the record's text, and the record unless it was given up since. */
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

/** Adds an arrival. If records are missing, one that is not newer than they are counts as one of them. */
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

/** A record was given up. If it was the last own record, it must not count as missing. */
export const withoutEnd = (tally: AcknowledgedCount, id: RecordId): AcknowledgedCount => {
  const own = new Map([...tally.own].filter(([, end]) => end.id !== id));
  return own.size < tally.own.size ? { ...tally, own } : tally;
};

/** The tally with which a store is read that has lost something. At first, all its records count as missing. */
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

/** The tally as JSON, for a note. */
export const noteOf = ({ sum, own, ...counts }: AcknowledgedCount): Json => ({
  ...counts,
  sum: sum.toString(16),
  own: Object.fromEntries([...own].map(([topic, end]) => [topic, { ...end }])),
});

/** The tally of a note. Its checksum was right, so `noteOf` has made it. */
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
