/** What a node gives the page of its member: her account, reviews, payments and statements. The nodes are simulated. */
import { describe, expect, it, onTestFinished } from 'vitest';
import type { Node } from '#contracts/node.ts';
import { createAccount } from '#reference/daemon/serving/account.ts';
import { createChanges } from '#reference/daemon/serving/changes.ts';
import { statementOf } from '#reference/daemon/serving/download.ts';
import { createOrders } from '#reference/daemon/serving/orders.ts';
import type { Order } from '#reference/daemon/serving/page/messages.ts';
import { create as createMailbox } from '#reference/layers/mailbox/mailbox.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { runMethod } from '#reference/operations/methods.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { allAgree, answerOf, nodeOf, run, runUntil } from '#test/support/clusters.ts';
import { lines } from '#test/support/histories.ts';
import { village } from '#test/reference/operations/overview/overview-village.ts';

const YEAR_MS = 365 * 86_400_000;
const payment = (amount = '1'): Order => ({ method: 'ledger.pay', params: { to: 'ben', amount } });

/** The page is that of cleo. ann is the steward. */
const member = async () => {
  const made = await village();
  const { cluster, nodes, of, done } = made;
  const [ann, ben, cleo] = nodes;
  const changes = createChanges({ createMailbox });
  onTestFinished(changes.close);
  const orders = createOrders(
    (method, params) => runMethod(nodeOf(cluster.places[2]), method, params),
    changes,
    ' data ./cleo',
  );
  const review = (order: Order) => answerOf(cluster, orders.review(order));
  const sign = (order: Order) => answerOf(cluster, orders.sign(order));
  const ready = async (order: Order) => {
    const answer = await review(order);
    if (answer.state !== 'ready') throw new Error(answer.reason);
    return answer.review;
  };
  const decide = async (decision: Parameters<Node['council']['propose']>[0]) => {
    const id = await done(ann.council.propose(decision));
    if (ann.council.view().open.length > 0) await done(ann.council.vote(id));
  };
  const accountOf = createAccount(cleo);
  return {
    ...made,
    ann,
    ben,
    cleo,
    changes,
    review,
    sign,
    ready,
    decide,
    account: () => accountOf(of(cleo)),
  };
};

describe('a reviewed order', () => {
  it.each([0, YEAR_MS, -YEAR_MS])(
    'is paid once, if the clock is off by %i ms at the review',
    async (offMs) => {
      const { cluster, cleo, ready, review, sign } = await member();
      for (const count of [0, 1, 2]) {
        cluster.setClock(2, offMs);
        const { order } = await ready(payment());
        expect(cleo.history(TOPIC, cleo.did)).toHaveLength(count);
        cluster.setClock(2, 0);
        expect(await sign(order)).toMatchObject({ state: 'paid' });
        expect(await sign(order)).toMatchObject({ state: 'duplicate' });
        expect(await review(order)).toMatchObject({ state: 'duplicate' });
      }
    },
  );

  it('is paid after another payment, and is found after a restart, although no credit is left', async () => {
    const { cluster, account, ready, review, sign } = await member();
    const rest = (Number(account().spendable) - 1).toFixed(2);
    const { order } = await ready(payment(rest));
    await sign(payment());
    expect(account().spendable).toBe(rest);
    expect(await sign(order)).toMatchObject({ state: 'paid' });
    expect(await review(payment('0.01'))).toEqual(await sign(payment('0.01')));
    expect(account().spendable).toBe('0.00');
    cluster.crash(2);
    await cluster.start(2);
    expect(await review(order)).toMatchObject({ state: 'duplicate' });
  });

  it('has no known outcome while the node stops', async () => {
    const { changes, review } = await member();
    changes.close();
    expect(await review(payment())).toMatchObject({ state: 'unknown' });
  });

  it('is refused during an own fork, and needs a confirmation after the decision', async () => {
    const { ann, cleo, pay, done, fork, decide, account, ready, review, sign } = await member();
    await pay(cleo, ann);
    const twin = await fork(2);
    expect(await review(payment())).toEqual(await sign(payment()));
    await done(runMethod(cleo, 'home.claim', { anyway: true }));
    expect(await review(payment())).toMatchObject({
      state: 'refused',
      reason: expect.stringMatching(/ledger conflicts data \.\/cleo$/),
    });
    expect(account().spendable).toBe('0.00');
    await decide(await done(Promise.resolve(ann.council.checkpoint([twin]))));
    const { reason, anyway } = await review(payment());
    expect(reason).toMatch(/could not spend.*choose "Review anyway"$/);
    const { order, warnings } = await ready(anyway);
    expect(warnings).toEqual([expect.stringContaining('this key has a fork')]);
    expect(await sign(order)).toMatchObject({ state: 'paid' });
    expect(await sign(order)).toMatchObject({ state: 'duplicate' });
  });

  it('is found after the key of its payee was replaced, and another one is known to be unpaid', async () => {
    const { cluster, ann, done, ready, review, sign } = await member();
    const [paid, unpaid] = [await ready(payment('1')), await ready(payment('2'))];
    await sign(paid.order);
    await runUntil(cluster, () => allAgree(cluster));
    const account = createSigner(new Uint8Array(32)).did;
    await done(runMethod(ann, 'council.propose', { kind: 'replace', replaces: 'ben', account }));
    await run(cluster, 3_000);
    expect(await review(paid.order)).toMatchObject({ state: 'duplicate' });
    expect(await review(unpaid.order)).toMatchObject({ state: 'refused', isUnpaid: true });
  });

  it('is not called paid if the commit of its entry fails', async () => {
    const { cluster, cleo, ready } = await member();
    const { order } = await ready(payment());
    cluster.places[2].disk.fail(new Error('ENOSPC'), false);
    const both = [
      runMethod(cleo, order.method, order.params),
      runMethod(cleo, 'ledger.pay.preview', order.params),
    ];
    expect(await answerOf(cluster, Promise.allSettled(both))).toMatchObject([
      { status: 'rejected' },
      { status: 'rejected' },
    ]);
  });

  it('does not take a partial refund for the whole', async () => {
    const { ben, cleo, pay, account, ready, review, sign } = await member();
    const entry = await pay(ben, cleo);
    const whole = await ready({ method: 'ledger.refund', params: { entry } });
    const part = await ready({
      ...payment(),
      params: { to: 'ben', amount: '0.01', refunds: entry },
    });
    expect(await sign(part.order)).toMatchObject({ state: 'paid' });
    expect(await sign(part.order)).toMatchObject({ state: 'duplicate' });
    expect(await review(whole.order)).toMatchObject({ state: 'refused', isUnpaid: true });
    expect(account().payments[1].refund).toBe('partial');
  });

  it('refunds after a ruling only "anyway", and only once', async () => {
    const { ben, cleo, pay, done, decide, account, ready, review, sign } = await member();
    const entry = await pay(ben, cleo);
    const dispute = await done(ben.dispute(TOPIC, entry, 'stale'));
    await decide({
      kind: 'ruling',
      topic: TOPIC,
      dispute,
      accounts: lines(cleo.did, ben.did, 6),
      reason: 'a part',
    });
    const anyway: Order = { method: 'ledger.refund', params: { entry, anyway: true } };
    expect(await review({ ...anyway, params: { entry } })).toMatchObject({
      state: 'refused',
      reason: expect.stringMatching(/choose "Review anyway"$/),
      anyway,
    });
    const { order } = await ready(anyway);
    expect(await sign(order)).toMatchObject({ state: 'paid' });
    expect(await sign(order)).toMatchObject({ state: 'duplicate' });
    expect(account().payments.map(({ change, refund }) => [change, refund])).toEqual([
      ['-0.10', undefined],
      ['-0.06', undefined],
      ['+0.10', 'made'],
    ]);
  });
});

it('an account has its own last 100 payments, however many others came later', async () => {
  const { cluster, cleo, account } = await member();
  for (const payee of [2, 1]) {
    for (let amount = 1n; amount <= 105n; amount += 1n) {
      cluster.pay(0, payee, payee === 2 ? amount : 1n);
      await run(cluster, 10);
    }
  }
  await runUntil(cluster, () => allAgree(cluster));
  const changes = account().payments.map(({ change }) => change);
  expect([changes.length, changes[0], changes.at(-1)]).toEqual([100, '+1.05', '+0.06']);
  expect(cleo.history(TOPIC, cleo.did, undefined, 2).map(({ change }) => change)).toEqual([
    104n,
    105n,
  ]);
});

it('an account begins with a new payment, also if 100 older ones have later dates', async () => {
  const { cluster, ben, cleo, pay, account } = await member();
  for (const index of [0, 1, 2]) cluster.setClock(index, YEAR_MS);
  await run(cluster, 120_000);
  for (let count = 0; count < 100; count += 1) cluster.pay(0, 2, 1n);
  await run(cluster, 1_000);
  await runUntil(cluster, () => allAgree(cluster));
  for (const index of [0, 1, 2]) cluster.setClock(index, 0);
  await run(cluster, 120_000);
  const id = await pay(ben, cleo);
  expect(cleo.history(TOPIC, cleo.did)[0].record.id).toBe(id);
  expect(account().payments[0].id).toBe(id);
});

it('an account says why a part of its balance cannot be spent', async () => {
  const { ben, cleo, pay, done, decide, account } = await member();
  const dispute = await done(cleo.dispute(TOPIC, await pay(cleo, ben), 'stale'));
  expect(account().shortfall).toBeUndefined();
  const accounts = lines(ben.did, cleo.did, 6);
  await decide({ kind: 'ruling', topic: TOPIC, dispute, accounts, reason: 'a part' });
  expect(account().shortfall).toMatch(/^You are 0\.06 hours short of credit, .* a ruling/);
});

it('a statement has the own payments of its days', async () => {
  const { ann, ben, cleo, pay } = await member();
  await pay(ann, ben);
  await pay(ann, cleo);
  const today = new Date(cleo.now()).toISOString().slice(0, 10);
  const of = (from: string, to: string) => statementOf(cleo, { from, to, semicolon: false });
  expect(await of(today, today)).toEqual({ rows: 1, csv: expect.stringContaining('cleo,0.10,') });
  expect(await of('', '2000-01-01')).toMatchObject({ rows: 0 });
  expect(await of(today, '2000-01-01')).toEqual({ reason: expect.stringContaining('is earlier') });
});
