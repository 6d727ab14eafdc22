/**
 * The adapter of lab 09 (merge and quarantine): builds the node's ledger and its quarantine from the learner's
 * functions.
 *
 * The learner's `standing` is the fork choice rule: it decides which entries count once an author has equivocated. The
 * verdicts still come from the learner's ledger of lab 05, or from the reference's if lab 05 is not used. A verdict
 * depends on the causal history of an entry, so this rule does not change it. Entries that the council has settled
 * (made final by a vote) are decided before the rule is called.
 *
 * The learner's inbox keeps the items that the node puts into quarantine. The node also needs to remove items and to
 * count evicted ones, so the adapter adds that.
 */
import type { Json } from '#contracts/identifiers.ts';
import type { CreateQuarantine, QuarantineLimits, QuarantineRecord } from '#contracts/quarantine.ts';
import type { CreateInbox, Rule } from '#given/lab-09-merge-quarantine';
import { create as createReference } from '#reference/layers/ledger/ledger.ts';
import type { Items } from '#reference/layers/quarantine/items.ts';
import { createWith } from '#reference/layers/quarantine/quarantine.ts';
import type { Adapter } from '../checkpoint.ts';
import { ledgerBy } from './ledger.ts';

/** The key under which the store keeps the whole inbox. */
const KEY = 'quarantine/inbox';

/**
 * Implements the quarantine's `Items` with the learner's inbox. The `claim` of an item is a whole `QuarantineRecord`.
 */
const itemsIn = (
  createInbox: CreateInbox,
  limits: QuarantineLimits,
): Items & { load(saved: string): void } => {
  let inbox = createInbox(limits);
  let evicted = 0;
  const list = (now: number): readonly QuarantineRecord[] =>
    inbox.list(now).map(({ claim }) => claim as unknown as QuarantineRecord);
  const get = (now: number, key: string): QuarantineRecord | undefined =>
    list(now).find((record) => record.key === key);
  const put = (record: QuarantineRecord): void => {
    const { key, id, expiresAt } = record;
    inbox.add(expiresAt - limits.ttlMs, { key, id, claim: record as unknown as Json });
  };
  const saving = () => [{ key: KEY, value: JSON.stringify(inbox.save()) }];
  return {
    load(saved) {
      inbox = createInbox(limits, JSON.parse(saved) as Json);
    },
    list,
    get,
    add(now, record) {
      const before = list(now);
      put(record);
      const after = new Set(list(now).map(({ key }) => key));
      evicted += before.filter(({ key }) => !after.has(key)).length;
      return saving();
    },
    /** Takes over an item that the node stored while it ran with another implementation of the inbox. */
    restore(number, record) {
      put(record);
      return saving();
    },
    drop(now, key) {
      const items = list(now);
      if (!items.some((record) => record.key === key)) return undefined;
      inbox = createInbox(limits);
      for (const record of items.toReversed()) if (record.key !== key) put(record);
      return saving();
    },
    /** Does nothing, because the learner's inbox drops expired items itself. */
    purgeExpired: () => [],
    get evicted() {
      return evicted;
    },
  };
};

const quarantineBy =
  (createInbox: CreateInbox): CreateQuarantine =>
  (options) => {
    let load = (_: string): void => {};
    const quarantine = createWith((limits) => {
      const items = itemsIn(createInbox, limits);
      ({ load } = items);
      return items;
    }, options);
    const { restore } = quarantine;
    return Object.assign(quarantine, {
      restore(entries: Parameters<typeof restore>[0]) {
        const others = [...entries].filter(([key, value]) => {
          if (key === KEY) load(value);
          return key !== KEY;
        });
        return restore(others);
      },
    });
  };

export const adapter: Adapter = ({ forks, inbox }, { ledger = createReference } = {}) => ({
  ledger: ledgerBy(forks!['standing'] as Rule, ledger),
  quarantine: quarantineBy(inbox!['createInbox'] as CreateInbox),
});
