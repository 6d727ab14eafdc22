/**
 * The operator's access to the quarantine, which holds forged entries and entries that do not count. It lists the
 * items, and releases or drops them.
 *
 * Releasing an item checks its record again from the beginning. If it is a genuine record that the ledger does not
 * hold, it is imported into its topic, like a record from a file. The item leaves quarantine only if the record then
 * counts.
 */
import type { Effect } from '#contracts/effects.ts';
import type { DurableStore, Host, Write } from '#contracts/host.ts';
import type { Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { Node, NodeQuarantine, ReleaseStatus } from '#contracts/node.ts';
import { accepted, refused, type Refused } from '#contracts/outcome.ts';
import type { Quarantine, QuarantineItem, Review } from '#contracts/quarantine.ts';
import { asJson, type SignedRecord } from '#contracts/records.ts';
import type { Gossips } from '../topics/gossips.ts';

export interface NodeQuarantineOptions {
  readonly quarantine: Quarantine;
  readonly ledger: Pick<Ledger, 'verdict' | 'standing'>;
  readonly host: Pick<Host, 'now' | 'monotonic'>;
  readonly gossips: Gossips;
  /** Resolves when the writes are durable. */
  readonly write: (writes: readonly Write[]) => Promise<void>;
  /** Performs the effects. Resolves when their writes are durable and their messages are on their way. */
  readonly performAndWait: (topic: Topic, effects: readonly Effect[]) => Promise<void>;
}

/** Loads the quarantine from the store. Returns the number of damaged items, and the writes that remove them. */
export const restoreQuarantine = async (
  store: DurableStore,
  quarantine: Quarantine,
): Promise<ReturnType<Quarantine['restore']>> => {
  const entries: (readonly [string, string])[] = [];
  for (const prefix of ['quarantine/', 'merge/']) {
    for await (const entry of store.load(prefix)) entries.push(entry);
  }
  return quarantine.restore(entries);
};

export const createNodeQuarantine = (
  options: NodeQuarantineOptions,
): Pick<Node, 'mergeReport' | 'quarantine'> => {
  const { quarantine, ledger, host, gossips, write, performAndWait } = options;
  /** Keys of items that are being released. */
  const underWay = new Set<string>();

  /**
   * Whether the item's record counts in the ledger. A forgery never does, even if it has the id of a record that
   * counts.
   */
  const counts = ({ id, proven }: QuarantineItem): boolean =>
    proven && ledger.verdict(id)?.status === 'accepted' && ledger.standing(id) === 'stands';

  /** Imports a record into its topic, if that topic is open. */
  const offer = async (record: SignedRecord): Promise<void> => {
    const claim = asJson(record);
    const effects = gossips.get(record.topic)?.import(host.monotonic(), [claim]);
    if (effects) await performAndWait(record.topic, effects);
  };

  const refusalOf = (
    { reason, detail }: QuarantineItem,
    review: Review,
  ): Refused<ReleaseStatus> => {
    if (review.worth === 'unknown')
      return refused('quarantine_unknown', 'the item is not in quarantine any more');
    const today = review.worth === 'refused' ? review : { reason, detail };
    return refused('still_refused', `${today.reason}: ${today.detail}`);
  };

  const release: NodeQuarantine['release'] = async (key) => {
    if (underWay.has(key)) return refused('quarantine_busy', `${key} is being released`);
    const item = quarantine.get(host.now(), key);
    if (!item) return refused('quarantine_unknown', `nothing in quarantine has the key ${key}`);
    underWay.add(key);
    try {
      const first = quarantine.review(host.now(), key);
      if (first.worth === 'admissible') await offer(first.record);
      const review = quarantine.review(host.now(), key);
      const writes = review.worth === 'stands' ? quarantine.drop(host.now(), key) : undefined;
      if (!writes) return refusalOf(item, review);
      await write(writes);
      return accepted(item.id);
    } finally {
      underWay.delete(key);
    }
  };

  return {
    mergeReport: () => quarantine.lastDecision(),
    quarantine: {
      list: (withCounting = false) =>
        quarantine.list(host.now()).filter((item) => withCounting || !counts(item)),
      get: (key) => quarantine.get(host.now(), key),
      release,
      async drop(key) {
        const writes = quarantine.drop(host.now(), key);
        if (writes) await write(writes);
        return writes !== undefined;
      },
      async purge() {
        const { purged, writes } = quarantine.purgeExpired(host.now());
        if (purged > 0) await write(writes);
        return purged;
      },
    },
  };
};
