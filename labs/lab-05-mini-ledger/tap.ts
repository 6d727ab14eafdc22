/**
 * The tap of lab 05 (mini-ledger): the part of the `graft` scenario that runs inside the learner's node. It records
 * what the learner's `add` decides, and lets an entry reach `add` before its parents.
 *
 * In a node, gossip holds an entry back until its parents are there, so the ledger never sees one early. Here `add`
 * gets such an entry as soon as the node has verified it. When gossip delivers it later, the node uses the verdict that
 * `add` has given meanwhile.
 */
import { linksOf, type SignedRecord } from '#contracts/records.ts';
import type { Tap } from '../harness/graft/tap.ts';
import { entryOf } from './adapter.ts';
import type { CreateLedger, Decision, Ledger } from './given.ts';

/** What `add` returned, by the id of the entry that it got. */
export type Report = { [id: string]: readonly Decision[] };

export const createTap = (): Tap<Report> => {
  const returned: Report = {};
  const early = new Set<string>();
  let ledger: Ledger | undefined;

  const tapped =
    (create: CreateLedger): CreateLedger =>
    (limitOf, past) => {
      const own = create(limitOf, past);
      ledger = {
        verdictOf: (entry) => own.verdictOf(entry),
        balances: () => own.balances(),
        add(entry) {
          if (!early.has(entry.id)) {
            const decisions = own.add(entry);
            returned[entry.id] = Array.isArray(decisions) ? decisions.map(({ id, verdict }) => ({ id, verdict })) : [];
          }
          // The node always gets a verdict. Without one it would stop before the scenario can report that one is
          // missing.
          const decision = Object.values(returned)
            .flat()
            .find(({ id }) => id === entry.id);
          return [decision ?? { id: entry.id, verdict: 'over_limit' }];
        },
      };
      return ledger;
    };

  const onVerified = (record: SignedRecord): void => {
    if (!ledger || record.kind !== 'icn/entry/1' || linksOf(record).every((id) => id in returned)) return;
    ledger.add(entryOf(record));
    early.add(record.id);
  };

  return {
    parts: (parts) => ({
      ...parts,
      ledger: { ...parts['ledger'], create: tapped(parts['ledger']!['create'] as CreateLedger) },
    }),
    layers: (layers) => ({
      records(options) {
        const records = layers.records(options);
        return {
          ...records,
          open(value) {
            const opened = records.open(value);
            if (opened.ok) onVerified(opened.value);
            return opened;
          },
        };
      },
    }),
    answer: () => returned,
  };
};
