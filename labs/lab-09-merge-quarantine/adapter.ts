/**
 * Two layers of the node with the learner's functions: the ledger and quarantine.
 *
 * `standing` decides which entries count once an author has equivocated. The ledger of lab 05 goes on giving
 * verdicts, and so does that of the reference if lab 05 is not there. A verdict depends on the causal history of an entry, so it
 * does not change with this rule. Entries that a council has settled are decided before the rule is asked.
 *
 * The inbox keeps what the node puts into quarantine. The node also removes items, and asks how many were lost.
 */
import type { Json } from '#contracts/identifiers.ts';
import type { CreateQuarantine, QuarantineLimits, QuarantineRecord } from '#contracts/quarantine.ts';
import type { CreateInbox, Rule } from '#given/lab-09-merge-quarantine';
import { create as createReference } from '#reference/layers/ledger/ledger.ts';
import type { Items } from '#reference/layers/quarantine/items.ts';
import { createWith } from '#reference/layers/quarantine/quarantine.ts';
import type { Adapter } from '../checkpoint.ts';
import { ledgerBy } from './ledger.ts';

/** Where the store keeps the whole inbox. */
const KEY = 'quarantine/inbox';

/** Items in an inbox. The `claim` of each is a whole record of quarantine. */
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
    /** Left by a node with another inbox: it moves into this one. */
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
    /** The inbox itself lets them go. */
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
