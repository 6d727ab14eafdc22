import { describe, expect, it } from 'vitest';
import { createReplica } from '#reference/library/gossip.ts';
import { createLedger, payment } from '#reference/library/ledger.ts';
import { createRecords, createSigner, type SignedRecord } from '#reference/library/records.ts';

const records = createRecords({ network: 'orchard' });
const [ann, ben] = [createSigner(), createSigner()];
const topic = 'ledger:hours';
const limits = { [ann.did]: 10 };
const pay = (amount: number | bigint, previous?: SignedRecord) =>
  records.write(ann, {
    topic,
    kind: 'icn/entry/1',
    body: payment({ from: ann.did, to: ben.did, amount, memo: 'for the apples' }),
    previous,
  });

describe('a ledger', () => {
  it('lets an account owe as much as its limit, and nothing without one', () => {
    const statusOf = (amount: number, owed: { readonly [account: string]: number } = limits) => {
      const ledger = createLedger({ topic, limits: owed });
      const record = pay(amount);
      ledger.add(record);
      expect(ledger.counts(record.id)).toBe(ledger.balance(ben.did) === BigInt(amount));
      return ledger.verdict(record.id)?.status;
    };
    expect(statusOf(10)).toBe('accepted');
    expect(statusOf(11)).toBe('over_limit');
    expect(statusOf(1, {})).toBe('over_limit');
  });

  it('keeps the limit, however much an account was given', () => {
    const ledger = createLedger({ topic, limits: { ...limits, [ben.did]: 1_000 } });
    const body = payment({ from: ben.did, to: ann.did, amount: 1_000 });
    const given = records.write(ben, { topic, kind: 'icn/entry/1', body });
    const [most, more] = [1_010, 1_011].map((amount) =>
      records.write(ann, {
        topic,
        kind: 'icn/entry/1',
        body: payment({ from: ann.did, to: ben.did, amount }),
        parents: [given],
      }),
    );
    for (const record of [given, more!]) ledger.add(record);
    expect(ledger.verdict(more!.id)?.status).toBe('over_limit');
    const other = createLedger({ topic, limits: { ...limits, [ben.did]: 1_000 } });
    for (const record of [given, most!]) other.add(record);
    expect(other.balances()).toEqual(
      new Map([
        [ann.did, -10n],
        [ben.did, 10n],
      ]),
    );
  });

  it('shows a fork, and which payments do not count any more', () => {
    const ledger = createLedger({ topic, limits });
    const [first, second] = [pay(1), pay(2)].toSorted((left, right) =>
      left.id < right.id ? -1 : 1,
    ) as [SignedRecord, SignedRecord];
    const next = pay(1, second);
    for (const record of [next, second]) ledger.add(record);
    expect(ledger.counts(next.id)).toBe(true);
    expect(ledger.forks()).toEqual([]);

    ledger.add(first);
    const statuses = [first, second, next].map(({ id }) => ledger.verdict(id)?.status);
    expect(statuses).toEqual(['accepted', 'forked', 'forked']);
    expect([first, second, next].map(({ id }) => ledger.counts(id))).toEqual([true, false, false]);
    expect(ledger.forks()).toEqual([{ author: ann.did, records: [first.id, second.id] }]);
  });

  it('follows a replica of its topic', () => {
    const ledger = createLedger({ topic, limits });
    const replica = createReplica({
      signer: ann,
      network: 'orchard',
      topic,
      send: () => undefined,
      deliver: ledger.add,
      forget: ledger.forget,
    });
    replica.publish('icn/entry/1', payment({ from: ann.did, to: ben.did, amount: 4 }));
    replica.close();
    expect(ledger.balance(ben.did)).toBe(4n);
  });

  it('takes no record of another topic', () => {
    const ledger = createLedger({ topic: 'ledger:euros', limits });
    const record = pay(1);
    ledger.add(record);
    expect(ledger.verdict(record.id)).toBeUndefined();
    expect(ledger.balances().size).toBe(0);
  });

  it('refuses a topic without a currency, and limits that it cannot keep', () => {
    expect(() => createLedger({ topic: 'hours', limits })).toThrow('such as ledger:hours');
    expect(() => createLedger({ topic, limits: { ann: 1 } })).toThrow('expected DIDs, got ann');
    for (const wrong of [0.5, -1, Infinity]) {
      expect(() => createLedger({ topic, limits: { [ann.did]: wrong } })).toThrow(RangeError);
    }
  });
});

describe('a payment', () => {
  it('goes to somebody else, and is at least 1', () => {
    for (const amount of [0, -1, 2n ** 63n]) expect(() => pay(amount)).toThrow('amount: expected');
    const [from, to] = [ann.did, ann.did];
    expect(() => payment({ from, to, amount: 1 })).toThrow('expected two accounts');
  });

  it('has a whole amount', () => {
    expect(pay(2n ** 60n).body.accounts[0]).toEqual({
      account: ben.did,
      debit: String(2n ** 60n),
    });
    expect(() => pay(1.5)).toThrow(RangeError);
  });
});
