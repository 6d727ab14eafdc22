/** Payments that give their payee nothing: they need `anyway`, and `sync` reports those that do not count. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { TOPIC } from '#reference/sim/cluster.ts';
import { village } from '../keys-village.ts';

const GARDEN = JSON.parse(
  readFileSync('reference/operations/contract-language/examples/shared-garden.json', 'utf8'),
);
const SYNC = { timeoutMs: 15_000 };

/** Each method that pays, with the parameters that pay an hour to this key. */
const waysToPay = (to: string) => [
  ['ledger.pay', { to, amount: '1' }],
  ['ledger.pay.preview', { to, amount: '1' }],
  ['contract.run', { document: GARDEN, rule: 'worked', arguments: { helper: to, time: '1' } }],
];

const expectAnywayNeeded = async ({ ask }, node, ways, status: string) => {
  for (const [method, params] of ways) {
    const { count } = node.knowledge(TOPIC);
    expect({ method, ...(await ask(node, method, params)) }).toEqual({
      method,
      ok: false,
      status,
      reason: expect.stringMatching(/add the word "anyway"$/),
    });
    expect(node.knowledge(TOPIC).count).toBe(count);
    expect(await ask(node, method, { ...params, anyway: true })).toMatchObject({ ok: true });
  }
};

/** The first line of a list is refused, and the second has `anyway`. */
const expectColumnNeeded = async ({ must }, node, to: string, status: string) => {
  const payments = [
    { to, amount: '7' },
    { to, amount: '7', anyway: true },
  ];
  expect((await must(node, 'ledger.pay.check', { payments })).wrong).toEqual([
    { index: 0, reason: expect.stringContaining('"anyway"') },
  ]);
  expect(await must(node, 'ledger.pay.list', { payments: payments.toReversed() })).toMatchObject({
    ids: [expect.any(String)],
    refusal: { status },
  });
};

describe('a payee who is no member', () => {
  it('needs "anyway" each time, until the admission', async () => {
    const made = await village();
    const { ben, fresh, ask, propose } = made;
    await expectAnywayNeeded(made, ben, waysToPay(fresh.did), 'person_not_member');
    await expectColumnNeeded(made, ben, fresh.did, 'person_not_member');

    await propose({ kind: 'member', account: fresh.did, name: 'fay' });
    for (const [method, params] of waysToPay(fresh.did)) {
      expect(await ask(ben, method, params)).toMatchObject({ ok: true });
    }
  });

  it('may have frozen the account, and a repeated payment is still known as paid', async () => {
    const made = await village();
    const { ben, emil, ask, must, agree } = made;
    const order = { to: 'emil', amount: '3', once: { since: 0, nth: 1 } };
    await must(ben, 'ledger.pay', order);
    await must(emil, 'ledger.freeze');
    await agree();
    expect(await ask(ben, 'ledger.pay', order)).toMatchObject({ status: 'paid_already' });
    expect((await ask(ben, 'ledger.pay', { to: 'emil', amount: '4' })).reason).toMatch(/frozen/);
    await expectAnywayNeeded(made, ben, waysToPay(emil.did), 'person_not_member');
  });
});

describe('a key with a fork', () => {
  /** A copy of emil's key has signed two first entries: 2 hours to ben, and 3 to cleo. */
  const forked = async () => {
    const made = await village();
    const { ben, cleo, emil, sign, spread, must, propose } = made;
    const { id: received } = await must(ben, 'ledger.pay', { to: 'emil', amount: '5' });
    const branches = [sign(undefined, ben, 2), sign(undefined, cleo, 3)];
    await spread(...branches);
    await must(emil, 'home.claim', { anyway: true });
    const decide = ({ id }) => propose({ kind: 'checkpoint', deciding: [id] });
    return { ...made, received, branches, decide };
  };

  it('pays only with "anyway" after the decision', async () => {
    const made = await forked();
    const { ben, emil, ask, received, branches, decide } = made;
    await decide(branches[0]);
    const refund = { entry: received };
    const ways = [
      ...waysToPay(ben.did),
      ['ledger.refund.preview', refund],
      ['ledger.refund', refund],
    ];
    await expectAnywayNeeded(made, emil, ways, 'key_forked');
    await expectColumnNeeded(made, emil, ben.did, 'key_forked');
    expect(
      await ask(emil, 'ledger.pay', { to: 'ben', amount: '1', anyway: true, spendable: true }),
    ).toMatchObject({ status: 'key_forked' });
  });

  it('makes the sync of its owner fail with the payment that does not count, and no other sync', async () => {
    const { ben, cleo, emil, ask, branches, decide } = await forked();
    const phrases = ['2.00 hours to ben', '3.00 hours to cleo'];
    const expectExcluded = async (at: number) => {
      expect(await ask(emil, 'network.sync', SYNC)).toMatchObject({
        status: 'key_forked',
        reason: expect.stringContaining(
          `does not count: ${phrases[at]}; entry ${branches[at].id.slice(0, 8)}.`,
        ),
      });
      for (const node of [ben, cleo]) expect((await ask(node, 'network.sync', SYNC)).ok).toBe(true);
    };
    const loser = branches[0].id < branches[1].id ? 1 : 0;
    await expectExcluded(loser);
    await decide(branches[loser]);
    await expectExcluded(1 - loser);
  });

  it('lets a sync succeed if the fork excludes no payment', async () => {
    const { ben, emil, ask, sign, spread, propose } = await village();
    const paid = sign(undefined, ben, 2);
    await spread(paid, sign(undefined, emil, 1));
    await propose({ kind: 'checkpoint', deciding: [paid.id] });
    expect(emil.conflicts(TOPIC)).toHaveLength(1);
    expect(await ask(emil, 'network.sync', SYNC)).toMatchObject({ ok: true });
  });
});
