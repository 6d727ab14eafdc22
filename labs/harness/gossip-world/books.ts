/**
 * The books of a node in the simulated network for gossip: a ledger with a quarantine, which computes balances from the
 * entries that gossip delivers.
 */
import type { Genesis } from '#contracts/genesis.ts';
import type { Did, RecordId } from '#contracts/identifiers.ts';
import type { NodeLayers } from '#contracts/layers.ts';
import type { EntryLine, SignedRecord } from '#contracts/records.ts';
import { create as createLedger } from '#reference/layers/ledger/ledger.ts';
import { create as createQuarantine } from '#reference/layers/quarantine/quarantine.ts';
import { TOPIC, content, nameOf, records, signerOf } from './entries.ts';
import type { Counters } from './run.ts';
import type { Name } from './step.ts';

/** The layers that books consist of; the reference fills those that are not given. */
export type BookLayers = Partial<Pick<NodeLayers, 'ledger' | 'quarantine'>>;

export interface Books {
  /** Counts the entries that one input of gossip has delivered, in this order. */
  deliver(now: number, delivered: readonly SignedRecord[]): void;
  /** The balances by the accounts' names. An account that no entry mentions is left out. */
  balances(): Counters;
  /** Entries that are held and do not count. */
  aside(): readonly RecordId[];
}

const CURRENCY = 'hours';

/** The founding document of a cooperative of these nodes, each with the same credit limit. */
const genesisOf = (names: readonly Name[], creditLimit: number): Genesis => ({
  kind: 'icn/genesis/1',
  name: 'a world of labs',
  stewards: [],
  quorum: 1,
  currencies: [{ name: CURRENCY, decimals: 0 }],
  grants: names.map((name) => ({
    account: signerOf(name).did,
    currency: CURRENCY,
    baseline: creditLimit,
    cap: creditLimit,
    untilSequence: 1_000_000,
  })),
  trust: [],
  names: {},
});

/** The lines of a payment: the receiver is owed more, the payer owes more. */
export const paying = (from: Did, to: Did, amount: number): readonly EntryLine[] => [
  { account: to, debit: String(amount) },
  { account: from, credit: String(amount) },
];

export const createBooks = (
  names: readonly Name[],
  creditLimit: number,
  read: (id: RecordId) => SignedRecord | undefined,
  layers: BookLayers = {},
): Books => {
  const { ledger: makeLedger = createLedger, quarantine: makeQuarantine = createQuarantine } =
    layers;
  const ledger = makeLedger({ genesis: genesisOf(names, creditLimit) });
  const quarantine = makeQuarantine({ ledger, records, content, read });
  const counted: RecordId[] = [];
  return {
    deliver(now, delivered) {
      counted.push(...delivered.map(({ id }) => id));
      const batch = quarantine.begin();
      for (const record of delivered) batch.added(record, ledger.add(record));
      batch.close(now);
    },
    balances: () =>
      Object.fromEntries(
        [...ledger.balances(TOPIC)].map(([did, balance]) => [nameOf(did), Number(balance)]),
      ),
    aside: () =>
      counted.filter(
        (id) => ledger.verdict(id)?.status !== 'accepted' || ledger.standing(id) !== 'stands',
      ),
  };
};
