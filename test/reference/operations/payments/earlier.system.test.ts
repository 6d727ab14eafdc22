/** The index of own payments and the ledger's search give the answers of a plain search, whatever has happened. */
import { expect, it } from 'vitest';
import { netsOf } from '#contracts/records.ts';
import { createHistories, searchRows } from '#reference/node/operator/history.ts';
import {
  earlierPayments,
  equalEntries,
  lastEqualPayment,
} from '#reference/operations/payments/earlier.ts';
import { isCounting } from '#reference/operations/payments/journal.ts';
import { indexOwnPayments } from '#reference/operations/payments/own-payments.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { createRandom } from '#reference/sim/random.ts';
import { nodeOf, recordsOf } from '#test/support/clusters.ts';
import { village } from '../keys-village.ts';

const MEMOS = ['', 'eggs'];

/** Reads the whole history, and remembers nothing. */
const plainPayments = (node, since) => {
  const own = node.council.keysOf(node.did);
  const records = own
    .flatMap((key) => node.history(TOPIC, key, since))
    .filter(isCounting)
    .map(({ record }) => record);
  return records
    .filter(({ author, body }) => own.includes(author) && !body.refunds)
    .map(({ id, timestamp, body }) => {
      const [payee, amount] = [...netsOf(body.accounts)].find(([did]) => !own.includes(did))!;
      const isGivenBack = records.some((each) => each.body.refunds === id);
      return {
        id,
        timestamp,
        transfer: `hours ${payee} ${amount}`,
        memo: body.memo ?? '',
        isGivenBack,
      };
    })
    .toSorted((one, other) => Number(one.isGivenBack) - Number(other.isGivenBack));
};

const compare = (node, since, payee) => {
  const plain = plainPayments(node, since);
  expect(earlierPayments(node, since)).toEqual(plain);
  for (const memo of MEMOS) {
    const payment = { currency: 'hours', to: payee.did, amount: 100n, memo };
    const equal = plain.filter(
      (each) => each.transfer === `hours ${payee.did} 100` && each.memo === memo,
    );
    expect(equalEntries(node, payment, since).toSorted()).toEqual(
      equal.map(({ id }) => id).toSorted(),
    );
    const dates = equal.flatMap(({ isGivenBack, timestamp }) => (isGivenBack ? [] : timestamp));
    expect(lastEqualPayment(node, payment, since)?.timestamp ?? 0).toBe(Math.max(0, ...dates));
  }
};

it.each(['a', 'b'])('finds what a plain search finds, with the seed %s', async (seed) => {
  const random = createRandom(seed);
  const { cluster, ann, ben, cleo, emil, fresh, ask, agree, sign, spread, propose } =
    await village();
  const place = cluster.places[4]!;
  const signed = () => recordsOf(cluster.places[0]!).filter(({ author }) => author === emil.did);

  /** Most queries are about the newest entries, so that the index is often incomplete. */
  const compareAll = () => {
    const records = recordsOf(cluster.places[0]!);
    for (const node of [nodeOf(place), fresh]) {
      const { id, timestamp } = random.pick(records);
      if (random.integer(4) === 0) indexOwnPayments(node).take(2).toArray();
      compare(node, Math.max(timestamp, random.pick(records).timestamp), ben);
      const refunding = new Set(records.map((each) => each.id));
      for (const search of [{ prefix: id.slice(0, 1 + random.integer(12)) }, { refunding }]) {
        expect(node.searchHistory(TOPIC, emil.did, search)).toEqual(
          searchRows(node.history(TOPIC, emil.did), search),
        );
      }
    }
  };
  const payment = () => ({
    to: random.pick(['ben', 'ben', 'cleo']),
    amount: '1',
    ...random.pick([{}, { memo: 'eggs' }]),
  });
  const pay = () => ask(nodeOf(place), 'ledger.pay', payment());
  const restart = async (disk?) => {
    cluster.crash(4);
    if (disk) place.disk.restore(disk);
    await cluster.start(4);
  };
  /** A copy of the key signs after this entry. The ledger refuses 5 000 hours. */
  const signElsewhere = (after) =>
    spread(
      sign(after, random.pick([ben, cleo]), random.pick([1, 1, 2, 5_000]), {
        timestamp: after.timestamp + random.integer(2_000),
      }),
    );
  const usual = [
    pay,
    pay,
    () => ask(ben, 'ledger.pay', { to: 'emil', amount: '1', anyway: true }),
    () => ask(ben, 'ledger.refund', { entry: random.pick(signed()).id }),
    () => restart(),
  ];
  const play = async (count, moves) => {
    for (let move = 0; move < count; move++) {
      await random.pick<() => Promise<unknown>>(moves)();
      await agree();
      compareAll();
    }
  };

  await play(3, [pay]);
  const backup = place.disk.copy();
  await play(8, usual);
  await restart(backup);
  compareAll();
  await play(4, [...usual, () => signElsewhere(signed().at(-1))]);
  compare(nodeOf(place), 0, ben);

  // A node keeps two children of a fork, so a third one may replace one that the index has.
  const parent = signed()[1];
  await play(3, [() => signElsewhere(parent)]);
  const [{ records }] = ann.conflicts(TOPIC);
  await propose({ kind: 'checkpoint', deciding: [random.pick(records).id] });
  expect(ann.conflicts(TOPIC)[0].decided).toBeDefined();
  await play(3, usual);

  await propose({ kind: 'replace', replaces: 'emil', account: fresh.did });
  expect(fresh.council.keysOf(fresh.did)).toHaveLength(2);
  await play(3, [() => ask(fresh, 'ledger.pay', payment())]);
  for (const node of [nodeOf(place), fresh]) compare(node, 0, ben);
  expect(
    new Set(earlierPayments(fresh, 0).map(({ id }) => fresh.judged(id).record.author)).size,
  ).toBe(2);
});

it('reads no entry twice, and none that the member has received', async () => {
  const { ben, emil, must, agree } = await village();
  const { id } = await must(emil, 'ledger.pay', { to: 'ben', amount: '1' });
  await must(ben, 'ledger.pay', { to: 'emil', amount: '1' });
  await agree();
  const read: string[] = [];
  const judged = (each) => (read.push(each), emil.judged(each));
  const node = Object.assign(Object.create(emil), { judged, history: undefined });
  for (let call = 0; call < 2; call++) expect(earlierPayments(node, 0)).toMatchObject([{ id }]);
  expect(read).toEqual([id]);
});

it('searches the history of a ledger that has no search', async () => {
  const { ben, emil, must, agree } = await village();
  const { id } = await must(emil, 'ledger.pay', { to: 'ben', amount: '1' });
  await agree();
  const refund = await must(ben, 'ledger.refund', { entry: id });
  const ledger = {
    history: () => [id, refund.id],
    verdict: ben.verdict,
    standing: () => 'stands' as const,
    isSettled: () => false,
  };
  const { searchHistory } = createHistories(ledger, (each) => ben.judged(each).record);
  const found = (search) => searchHistory(TOPIC, ben.did, search).map(({ record }) => record.id);
  expect(found({ prefix: id.slice(0, 7) })).toEqual([id]);
  expect(found({ refunding: new Set([id]) })).toEqual([refund.id]);
});
