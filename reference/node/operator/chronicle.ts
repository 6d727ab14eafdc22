/**
 * The chronicle of a topic: its records in the order in which they were signed, as far as anybody can know.
 *
 * A timestamp is what the clock of the author showed. If that clock was ahead once, all later entries of the author
 * carry the wrong date, because no entry may be dated before the last one. But a record was signed before all records
 * that cite it, and after all that it cites. So a date is wrong if it contradicts such records by two other authors.
 * One alone may have the wrong clock. It counts if the date is in the future.
 *
 * A record with a wrong date gets the time of the newest record that it cites. That never changes, and no later record
 * stands before it.
 */
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import type { Chronicle, Node } from '#contracts/node.ts';
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import { CLOCKS_DIFFER_MS_MAX } from '../peers/clocks.ts';

/** A date that an author gave. */
interface Witness {
  readonly author: Did;
  readonly timestamp: number;
}

/** What the chronicle needs of a record. */
interface Dated extends Witness {
  readonly id: RecordId;
  readonly links: readonly RecordId[];
}

/** Two witnesses besides the author of the record itself. */
const WITNESSES_MAX = 3;
const NOBODY: readonly Witness[] = [];

/** Keeps the earliest witnesses, one for each author; the latest ones if `sign` is -1. */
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

/** Records that were signed before their date, with the time before which that was. */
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

/** Records that were signed after their date. Those that are dated ahead are no witnesses. */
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

/** Where each record stands in time: at its date, and not before those that it cites. */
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

/** `records`: each after those that it cites. `now`: the latest time that it may be. */
export const chronicleOf = (records: readonly Dated[], now: number): Chronicle => {
  const signed = placesOf(records, NONE);
  // Mostly no date contradicts another one, and nobody has to be asked.
  const isDoubtful = records.some(
    ({ id, timestamp }) =>
      Math.max(signed.get(id)! - timestamp, timestamp - now) > CLOCKS_DIFFER_MS_MAX,
  );
  const ahead = isDoubtful ? datedAhead(records, now) : NONE;
  const wrong = isDoubtful ? [...ahead.keys(), ...datedBehind(records, ahead)] : [];
  const places = isDoubtful ? placesOf(records, ahead) : signed;
  // Records with equal places keep the causal order.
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

/** Each record is read once, because a topic may have more of them than the record store keeps in memory. */
export const createChronicles = (options: ChroniclesOptions): Node['chronicle'] => {
  const { knowledge, read, latestNow } = options;
  /** Of the topic that was asked for last. */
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
