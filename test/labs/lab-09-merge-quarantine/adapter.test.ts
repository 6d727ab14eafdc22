/** What a learner wrote decides about forks in a whole ledger, and keeps items in a whole quarantine. */
import { describe, expect, it } from 'vitest';
import type { Write } from '#contracts/host.ts';
import type { Ledger } from '#contracts/ledger.ts';
import { asJson, type EntryBody } from '#contracts/records.ts';
import type { Parts } from '#labs/checkpoint.ts';
import { adapter as adapterOf05 } from '#labs/lab-05-mini-ledger/adapter.ts';
import { adapter } from '#labs/lab-09-merge-quarantine/adapter.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { create as createReference } from '#reference/layers/ledger/ledger.ts';
import * as ledger05 from '#solutions/lab-05-mini-ledger/ledger.ts';
import * as past05 from '#solutions/lab-05-mini-ledger/past.ts';
import * as forks from '#solutions/lab-09-merge-quarantine/forks.ts';
import * as inbox from '#solutions/lab-09-merge-quarantine/inbox.ts';
import * as everyRival from '#solutions/lab-09-merge-quarantine/wheats/every-rival/forks.ts';
import * as maps from '#solutions/lab-09-merge-quarantine/wheats/maps/inbox.ts';
import * as noRival from '#solutions/lab-09-merge-quarantine/wheats/no-rival/forks.ts';
import { alice, bob, charlie, genesis, HOURS, pay } from '#test/support/histories.ts';

const partsWith = (changes: Parts = {}): Parts => ({
  forks: { ...forks },
  inbox: { ...inbox },
  ...changes,
});

const first = pay(alice, bob, 100);
const rivals = [pay(alice, bob, 10, { after: first }), pay(alice, charlie, 20, { after: first })];
const [winner, loser] = rivals.toSorted((left, right) => (left.id < right.id ? -1 : 1));
const later = pay(alice, bob, 5, { after: loser! });
const spends = pay(bob, charlie, 30, { seeing: [loser!] });
const all = [first, loser!, later, spends, winner!];

const filled = (ledger: Ledger, records = all): Ledger => {
  for (const record of records) ledger.add(record);
  return ledger;
};
const layers05 = adapterOf05({ ledger: { ...ledger05 }, past: { ...past05 } });

describe.each([
  ['the ledger of the reference', undefined],
  ['the ledger of lab 05', layers05],
] as const)('a rule of a learner in %s', (_, earlier) => {
  const ledgerWith = (rule: typeof forks): Ledger =>
    adapter(partsWith({ forks: { ...rule } }), earlier).ledger!({ genesis });
  const reference = filled(createReference({ genesis }));

  it('gives what the reference gives, if the rule is the same', () => {
    const ledger = filled(ledgerWith(forks));
    expect(ledger.balances(HOURS)).toEqual(reference.balances(HOURS));
    for (const { id } of all) expect(ledger.standing(id)).toBe(reference.standing(id));
  });

  it.each([
    ['no rival counts', noRival, []],
    ['every rival counts', everyRival, rivals],
  ] as const)('decides which rivals count: %s', (__, rule, counting) => {
    const ledger = filled(ledgerWith(rule));
    const counted = all.filter(({ id }) => ledger.standing(id) === 'stands');
    expect(new Set(counted)).toEqual(new Set([first, spends, ...counting]));
    const sums = [...ledger.balances(HOURS).values()];
    expect(sums.reduce((sum, each) => sum + each, 0n)).toBe(0n);
    const owed = [first, ...counting].map(({ body }) =>
      BigInt((body as EntryBody).accounts[0]!.debit!),
    );
    expect(ledger.balance(HOURS, alice)).toBe(-owed.reduce((sum, each) => sum + each, 0n));
    expect(filled(ledgerWith(rule), all.toReversed()).balances(HOURS)).toEqual(
      ledger.balances(HOURS),
    );
  });

  it('changes no verdict', () => {
    const ledger = filled(ledgerWith(noRival));
    for (const { id } of all) {
      expect(ledger.verdict(id)?.status).toBe(reference.verdict(id)?.status);
    }
  });
});

describe.each([
  ['a list', inbox],
  ['a map', maps],
])('quarantine with an inbox that is %s', (_, own) => {
  const quarantineWith = (ledger: Ledger) => {
    const open = () => {
      throw new Error('nothing is opened here');
    };
    const byId = new Map(all.map((record) => [record.id, record]));
    const read = byId.get.bind(byId);
    const limits = { itemsMax: 2, bytesMax: 1e6, ttlMs: 100 };
    const parts = partsWith({ inbox: { ...own } });
    const options = { ledger, content: createContent(), records: { open }, read, limits };
    return adapter(parts).quarantine!(options);
  };
  const stored = (writes: readonly Write[]): [string, string][] =>
    writes.flatMap(({ key, value }) => (typeof value === 'string' ? [[key, value]] : []));

  it('keeps what does not count, over a restart, until it expires or is dropped', () => {
    const ledger = createReference({ genesis });
    const quarantine = quarantineWith(ledger);
    const batch = quarantine.begin();
    for (const record of all) batch.added(record, ledger.add(record));
    const { writes } = batch.close(1_000);
    const claims = quarantine.list(1_000).map(({ claim }) => claim);
    expect(new Set(claims)).toEqual(new Set([asJson(loser!), asJson(later)]));

    const restarted = quarantineWith(ledger);
    expect(restarted.restore(stored(writes))).toEqual({ damaged: 0, writes: [] });
    expect(restarted.list(1_099)).toEqual(quarantine.list(1_099));
    const [newest, oldest] = restarted.list(1_050);
    expect(restarted.drop(1_050, newest!.key)).toHaveLength(1);
    expect(restarted.drop(1_050, newest!.key)).toBeUndefined();
    expect(restarted.list(1_099)).toEqual([oldest]);
    expect(restarted.count(1_100)).toBe(0);
  });
});
