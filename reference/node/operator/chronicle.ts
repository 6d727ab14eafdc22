/**
 * Computes the chronicle of a topic: its records in the estimated order of signing, even if some timestamps are wrong.
 *
 * A timestamp comes from the author's clock. If that clock was ahead once, the author's later entries have wrong
 * timestamps too, because no entry may be dated before the previous one. But causal order gives bounds: a record was
 * signed after its ancestors and before its descendants. So a timestamp counts as wrong if it contradicts such records
 * by two other authors. One author is not enough, because that author's clock may be the wrong one. A timestamp in the
 * future counts as wrong even if no record contradicts it.
 *
 * A record with a wrong timestamp gets the time of its newest parent. That time does not change, and no record that was
 * signed later is placed before it.
 */
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Chronicle, Node } from '#contracts/node.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { CLOCKS_DIFFER_MS_MAX } from '../peers/clocks.ts';

/** The timestamp of a record, as evidence about the signing time of its ancestors and descendants. */
interface Witness {
  readonly author: Did;
  readonly timestamp: number;
}

/** The fields of a record that the chronicle needs. `links` are its parents. */
interface Dated extends Witness {
  readonly id: RecordId;
  readonly links: readonly RecordId[];
}

/** Three witnesses are kept, so that two remain if one is the record's own author. */
const WITNESSES_MAX = 3;
const NOBODY: readonly Witness[] = [];

/** Makes a reducer that keeps the earliest witnesses, one for each author, or the latest ones if `sign` is -1. */
const keeping =
  (sign: 1 | -1) =>
  (witnesses: readonly Witness[], one: Witness): readonly Witness[] => {
    const order = (left: Witness, right: Witness): number =>
      sign * (left.timestamp - right.timestamp);
    const last = witnesses[WITNESSES_MAX - 1];
    if (last && order(last, one) <= 0) return witnesses;
    const same = witnesses.find(({ author }) => author === one.author);
    if (same && order(same, one) <= 0) return witnesses;
    const others = witnesses.filter((each) => each !== same);
    return [...others, one].sort(order).slice(0, WITNESSES_MAX);
  };
const withEarliest = keeping(1);
const withLatest = keeping(-1);

/** Finds the records whose timestamp is too late. Maps each to an upper bound for its real signing time. */
const datedAhead = (records: readonly Dated[], now: number): ReadonlyMap<RecordId, number> => {
  const ahead = new Map<RecordId, number>();
  const witnesses = new Map<RecordId, readonly Witness[]>();
  for (const record of records.toReversed()) {
    const { id, author, timestamp, links } = record;
    const citing = witnesses.get(id) ?? NOBODY;
    for (const link of links) {
      const known = witnesses.get(link) ?? NOBODY;
      witnesses.set(link, [...citing, record].reduce(withEarliest, known));
    }
    const [first, second] = citing.filter((each) => each.author !== author);
    const isFuture = timestamp > now + CLOCKS_DIFFER_MS_MAX;
    const isContradicted = second && timestamp > second.timestamp + CLOCKS_DIFFER_MS_MAX;
    if (isFuture || isContradicted) ahead.set(id, Math.min(first?.timestamp ?? now, now));
  }
  return ahead;
};

/** Finds the records whose timestamp is too early. Records in `ahead` are not used as witnesses. */
const datedBehind = (
  records: readonly Dated[],
  ahead: ReadonlyMap<RecordId, number>,
): ReadonlySet<RecordId> => {
  const behind = new Set<RecordId>();
  const witnesses = new Map<RecordId, readonly Witness[]>();
  for (const record of records) {
    const { id, author, timestamp, links } = record;
    const cited = links.flatMap((link) => witnesses.get(link) ?? NOBODY).reduce(withLatest, NOBODY);
    witnesses.set(id, ahead.has(id) ? cited : withLatest(cited, record));
    const [, second] = cited.filter((each) => each.author !== author);
    if (second && timestamp < second.timestamp - CLOCKS_DIFFER_MS_MAX) behind.add(id);
  }
  return behind;
};

/**
 * The time by which each record is sorted: its timestamp, but not earlier than the time of its parents. The timestamps
 * of records in `ahead` are ignored.
 */
const placesOf = (
  records: readonly Dated[],
  ahead: ReadonlyMap<RecordId, number>,
): ReadonlyMap<RecordId, number> => {
  const places = new Map<RecordId, number>();
  for (const { id, timestamp, links } of records) {
    const cited = links.reduce((latest, link) => Math.max(latest, places.get(link) ?? 0), 0);
    const end = ahead.get(id);
    places.set(id, end === undefined ? Math.max(timestamp, cited) : cited || end);
  }
  return places;
};

const NONE: ReadonlyMap<RecordId, number> = new Map();

/**
 * Computes the chronicle. The caller must pass `records` in causal order, parents first. `now` is an upper bound for
 * the current time.
 */
export const chronicleOf = (records: readonly Dated[], now: number): Chronicle => {
  const signed = placesOf(records, NONE);
  // Usually no timestamp contradicts another one, and the search for witnesses can be skipped.
  const isDoubtful = records.some(
    ({ id, timestamp }) =>
      Math.max(signed.get(id)! - timestamp, timestamp - now) > CLOCKS_DIFFER_MS_MAX,
  );
  const ahead = isDoubtful ? datedAhead(records, now) : NONE;
  const wrong = isDoubtful ? [...ahead.keys(), ...datedBehind(records, ahead)] : [];
  const places = isDoubtful ? placesOf(records, ahead) : signed;
  // The sort is stable, so records with equal times stay in causal order.
  const ids = records.map(({ id }) => id);
  return {
    ids: ids.sort((left, right) => places.get(left)! - places.get(right)!),
    estimates: new Map(wrong.map((id) => [id, places.get(id)!])),
  };
};

interface ChroniclesOptions {
  readonly knowledge: (topic: Topic) => Knowledge;
  readonly read: (id: RecordId) => SignedRecord;
  readonly latestNow: () => number;
}

/**
 * Makes the node's `chronicle` method. It caches the fields that it needs, so that repeated calls for one topic read
 * each record once. A topic may have more records than the record store keeps in memory.
 */
export const createChronicles = (options: ChroniclesOptions): Node['chronicle'] => {
  const { knowledge, read, latestNow } = options;
  /** The cached records of the topic that was requested last. */
  let latest: { readonly topic: Topic; readonly records: ReadonlyMap<RecordId, Dated> } | undefined;

  const dated = (held: Knowledge, id: RecordId): Dated => {
    const record = read(id);
    const { author, timestamp } = record;
    return { id, author, timestamp, links: held.links?.(id) ?? linksOf(record) };
  };

  return (topic) => {
    const held = knowledge(topic);
    const known = latest?.topic === topic ? latest.records : undefined;
    const records = held.ordered().map((id) => known?.get(id) ?? dated(held, id));
    latest = { topic, records: new Map(records.map((record) => [record.id, record])) };
    return chronicleOf(records, latestNow());
  };
};
