/** A replaced key pays no more once its node knows, and people are told what a copy of it has paid. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { asJson } from '#contracts/records.ts';
import { createKeyWarnings } from '#reference/commands/node/daemon/key-warnings.ts';
import { createAccount } from '#reference/daemon/serving/account.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run } from '#test/support/clusters.ts';
import { addEur, EUR } from '#test/support/currencies.ts';
import { village } from '../keys-village.ts';

const statusOf = async (node) => (await runMethod(node, 'network.status', {})).value;

const lostLaptop = async (stewards = 1) => {
  const made = await village(stewards);
  const { fresh, must, propose } = made;
  const replace = () => propose({ kind: 'replace', replaces: 'emil', account: fresh.did });
  const unmoved = async (node) => (await statusOf(node)).unmoved.map(({ id }) => id);
  const marked = async (node) =>
    (await must(node, 'ledger.history')).entries.flatMap((each) => (each.unmoved ? each.id : []));
  return { ...made, replace, unmoved, marked };
};

describe('the node of a replaced key', () => {
  it('refuses every way to pay, also after a restart, and can still freeze', async () => {
    const { cluster, ben, emil, ask, must, agree, replace, overview, notices } = await lostLaptop();
    const payment = { to: 'ben', amount: '1', anyway: true };
    const { id: entry } = await must(ben, 'ledger.pay', { to: 'emil', amount: '2' });
    await agree();
    await replace();
    for (const [method, params] of [
      ['ledger.pay', payment],
      ['ledger.pay', { ...payment, amount: '5000' }],
      ['ledger.pay.preview', payment],
      ['ledger.pay.check', { payments: [payment] }],
      ['ledger.refund', { entry, anyway: true }],
      ['ledger.refund.preview', { entry }],
    ]) {
      expect(await ask(emil, method, params)).toMatchObject({
        status: 'key_replaced',
        reason: expect.stringMatching(/replaced this key.*freeze account$/),
      });
    }
    expect(await must(emil, 'ledger.pay.list', { payments: [payment] })).toMatchObject({
      ids: [],
      refusal: { status: 'key_replaced' },
    });
    const accounts = [
      { account: ben.did, debit: '1' },
      { account: emil.did, credit: '1' },
    ];
    expect(await answerOf(cluster, emil.enter('hours', { accounts }))).toMatchObject({
      status: 'key_replaced',
    });
    expect(createAccount(emil)(overview(emil)).spendable).toBe('0.00');
    expect(notices(emil)[0]).toMatch(/^The stewards have replaced this key/);
    expect(emil.knowledge(TOPIC).clock().has(emil.did)).toBe(false);

    cluster.crash(4);
    await cluster.start(4);
    const again = nodeOf(cluster.places[4]);
    expect(await ask(again, 'ledger.pay', payment)).toMatchObject({ status: 'key_replaced' });
    expect(await must(again, 'ledger.freeze')).toMatchObject({ isReplaced: true });
    expect((await statusOf(again)).keyWarning).not.toContain('freeze');
  });

  it('refuses as soon as it has the certificate, although it lacks the entries of an earlier one', async () => {
    const { cluster, ann, ben, emil, fresh, ask, must } = await lostLaptop();
    emil.cut(cluster.places.map(({ did }) => did));
    await must(ann, 'ledger.pay', { to: 'ben', amount: '1' });
    await must(ann, 'council.propose', { kind: 'checkpoint' });
    await run(cluster, 5_000);
    await must(ann, 'council.propose', { kind: 'replace', replaces: 'emil', account: fresh.did });
    const records = [...ann.exported(COUNCIL_TOPIC)].map((line) => JSON.parse(line));
    await answerOf(cluster, emil.imported(COUNCIL_TOPIC, records));
    expect(emil.council.view().accepted).toBe(0);
    expect(await ask(emil, 'ledger.pay', { to: ben.did, amount: '1' })).toMatchObject({
      status: 'key_replaced',
    });
  });

  it('pays while the replacement lacks its votes, and still knows that an order is paid', async () => {
    const { ben, emil, fresh, ask, must, agree, replace, propose } = await lostLaptop(2);
    const { id } = await replace();
    const order = { to: 'ben', amount: '1', once: { since: 0, nth: 1 } };
    await must(emil, 'ledger.pay', order);
    await agree();
    await must(ben, 'council.vote', { id });
    await agree();
    expect(await ask(emil, 'ledger.pay', order)).toMatchObject({ status: 'paid_already' });
    expect(await ask(emil, 'ledger.pay', { to: 'ben', amount: '2' })).toMatchObject({
      status: 'key_replaced',
    });
    await propose({ kind: 'grant', accounts: ['cleo'], baseline: '200' });
    expect(await ask(fresh, 'ledger.pay', { to: 'ben', amount: '2' })).toMatchObject({ ok: true });
  });
});

describe('a payment that the moved balance lacks', () => {
  it('is told to payee, new key and steward, whatever its date, until it has moved', async () => {
    const made = await lostLaptop();
    const { ann, ben, cleo, dan, fresh, ask, sign, spread, replace, unmoved, marked, notices } =
      made;
    const included = sign(undefined, ben, 6);
    await spread(included);
    await replace();
    const warnings = createKeyWarnings(cleo);
    expect(warnings()).toEqual([]);
    const early = sign(included, cleo, 3);
    await spread(early);
    expect(early.timestamp).toBe(included.timestamp);

    for (const node of [ann, cleo, fresh]) {
      expect(await unmoved(node)).toEqual([early.id]);
      expect(notices(node)).toEqual([
        expect.stringMatching(/^emil's replaced key has paid 3\.00 hours to cleo, /),
      ]);
    }
    for (const node of [ben, dan]) expect(await unmoved(node)).toEqual([]);
    expect([await marked(cleo), await marked(fresh), await marked(ben)]).toEqual([
      [early.id],
      [early.id],
      [],
    ]);
    expect(warnings()[0]).toContain(`3.00 hours to cleo (entry ${early.id.slice(0, 8)})`);
    expect(warnings()).toEqual([]);
    expect((await ask(cleo, 'ledger.refund', { entry: early.id })).reason).toContain(
      'has not moved',
    );

    expect((await replace()).gist).toMatch(
      /takes over a balance of -3\.00 hours .* has paid 3\.00 hours to cleo$/,
    );
    expect(ann.balances(TOPIC).get(fresh.did)).toBe(-900n);
    expect([await unmoved(cleo), await marked(cleo), notices(cleo)]).toEqual([[], [], []]);
  });

  it('is printed once by a running node that has it before the balance has moved', async () => {
    const { cluster, ann, cleo, sign, agree, replace } = await lostLaptop();
    const warnings = createKeyWarnings(cleo);
    const lines = [];
    cleo.watch((event) => lines.push(...warnings(event)));
    cleo.cut(cluster.places.map(({ did }) => did));
    await answerOf(cluster, cleo.imported(TOPIC, [asJson(sign(undefined, cleo, 3))]));
    await replace();
    expect([ann.council.replacements()[0].step, lines]).toEqual(['done', []]);
    cleo.heal();
    await agree();
    expect(lines).toEqual([
      expect.stringContaining('has paid 3.00 hours to cleo'),
      expect.stringContaining('a steward types'),
    ]);
  });

  it('is found if no balance had to move, and if the old key is at 0 again', async () => {
    const { ann, ben, cleo, emil, must, sign, spread, replace, unmoved } = await lostLaptop();
    await replace();
    await must(ben, 'ledger.pay', { to: emil.did, amount: '3', anyway: true });
    const paid = sign(undefined, cleo, 3);
    await spread(paid);
    expect(ann.balances(TOPIC).get(emil.did)).toBe(0n);
    expect(await unmoved(cleo)).toEqual([paid.id]);
  });

  it('is promised no move while it is in an undecided fork', async () => {
    const { ann, ben, cleo, fresh, must, sign, spread, replace } = await lostLaptop();
    const before = sign(undefined, ben, 1);
    await spread(before, sign(before, ben, 3), sign(before, cleo, 3));
    expect((await replace()).gist).toMatch(
      /balance of -1\.00 hours move.* Another -3\.00 hours stay/,
    );
    expect(ann.balances(TOPIC).get(fresh.did)).toBe(-100n);
    expect(await must(ann, 'council.status')).toMatchObject({
      unmoved: [{ amount: '3.00', command: null }],
      replacements: [{ left: '-3.00 hours', movable: null }],
    });
  });

  it('keeps its mark when it is settled, and its reminder for ten certificates', async () => {
    const { cleo, sign, spread, propose, replace, unmoved, marked } = await lostLaptop();
    await replace();
    const paid = sign(undefined, cleo, 3);
    await spread(paid);
    await propose({ kind: 'checkpoint' });
    for (let count = 1; count <= 10; count++) {
      expect(await unmoved(cleo)).toEqual([paid.id]);
      await propose({ kind: 'grant', accounts: ['dan'], baseline: `${100 + count}` });
    }
    expect([await unmoved(cleo), await marked(cleo)]).toEqual([[], [paid.id]]);
  });

  it('is found in an added currency, and only there', async () => {
    const { cluster, ann, cleo, emil, must, sign, spread, agree, replace, unmoved } =
      await lostLaptop();
    await addEur(cluster);
    const { id } = await must(emil, 'ledger.pay', { to: 'cleo', amount: '1', currency: 'eur' });
    await must(emil, 'ledger.pay', { to: 'cleo', amount: '1' });
    await agree();
    await replace();
    expect(await unmoved(ann)).toEqual([]);
    const paid = sign(ann.judged(id).record, cleo, 2, { topic: EUR });
    await spread(paid);
    expect((await statusOf(cleo)).unmoved).toMatchObject([
      { id: paid.id, currency: 'eur', amount: '2.00' },
    ]);
  });
});
