/** `ledger.feed`: what comes, what comes again, and which cursors are refused. cleo has the till. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { asJson } from '#contracts/records.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf, nodeOf, run, startCluster, turns } from '#test/support/clusters.ts';
import { addEur, decideAlone, EUR, payEur, settle } from '#test/support/currencies.ts';
import { createTill } from '#test/support/till.ts';
import { village } from '../keys-village.ts';

const CLEO = 2;
const byId = (left, right) => (left.id < right.id ? -1 : 1);

const shop = async (asked = {}) => {
  const world = await village();
  const { cluster } = world;
  const place = cluster.places[CLEO];
  const till = createTill(asked);
  /** Reads the feed to its end, which must give what the node has. */
  const news = async (stepsMax) => {
    const items = await answerOf(cluster, till.catchUp(nodeOf(place), stepsMax));
    const [booked, held] = await till.compare(nodeOf(place));
    expect(booked).toEqual(held);
    return items;
  };
  const take = (...entries) =>
    answerOf(cluster, nodeOf(place).imported(entries[0].topic, entries.map(asJson)));
  const cutOff = () => {
    const others = cluster.places.filter((each) => each !== place);
    return cluster.network.partition(
      [place.address],
      others.map(({ address }) => address),
    );
  };
  const backUp = () => ({ disk: place.disk.copy(), notes: place.notes.copy() });
  const restart = async (backup) => {
    cluster.crash(CLEO);
    if (backup) place.disk.restore(backup.disk);
    if (backup?.notes) place.notes.restore(backup.notes);
    await cluster.start(CLEO);
  };
  /** First entries of emil, the smallest id first. */
  const rivals = (...payees) =>
    payees.map((to, at) => world.sign(undefined, to, at + 1)).sort(byId);
  /** The payment of a member who has signed nothing else, made where no other node sees it. */
  const signedBy = (index, hours) => {
    const { did, signer } = cluster.places[index];
    const amount = String(hours * 100);
    const accounts = [
      { account: place.did, debit: amount },
      { account: did, credit: amount },
    ];
    return world.sign(undefined, place, hours, { author: did, body: { accounts } }, signer);
  };
  return { ...world, place, till, news, take, cutOff, backUp, restart, rivals, signedBy };
};

describe('the feed', () => {
  it('has a payment that was made without a link, which the pages of the history skip', async () => {
    const { cluster, ben, cleo, dan, must, agree, news } = await shop();
    const [bens, ...others] = [1, 0, 2, 3, 4, 5].map((index) => cluster.places[index].address);
    const heal = cluster.network.partition([bens], others);
    await must(ben, 'ledger.pay', { to: 'cleo', amount: '2', memo: 'invoice 1' });
    await run(cluster, 1_000);
    const { id } = await must(dan, 'ledger.pay', { to: 'cleo', amount: '3', memo: 'invoice 2' });
    await must(dan, 'ledger.pay', { to: 'ann', amount: '1' });
    await run(cluster, 1_000);
    expect(await news()).toMatchObject([{ id, memo: 'invoice 2' }]);
    heal();
    await agree();
    expect((await must(cleo, 'ledger.history', { after: id })).entries).toEqual([]);
    expect(await news()).toMatchObject([
      {
        kind: 'entry',
        from: 'ben',
        to: 'cleo',
        change: '+2.00',
        memo: 'invoice 1',
        settled: false,
        lines: [
          { did: cleo.did, change: '+2.00' },
          { did: ben.did, change: '-2.00' },
        ],
      },
    ]);
    expect(await news()).toEqual([]);
  });

  it('has an entry again when it becomes final, and only the entries of that checkpoint', async () => {
    const { cluster, cleo, sign, spread, news } = await shop();
    const first = sign(undefined, cleo, 1);
    const second = sign(first, cleo, 2);
    const third = sign(second, cleo, 3);
    await spread(first);
    await settle(cluster);
    expect(await news()).toMatchObject([{ id: first.id, settled: true }]);
    await spread(second, third);
    expect(await news()).toMatchObject([{ settled: false }, { settled: false }]);
    await settle(cluster);
    expect(await news(1)).toMatchObject([second, third].map(({ id }) => ({ id, settled: true })));
    const rival = sign(undefined, cleo, 4);
    await spread(rival);
    expect(await news()).toMatchObject([{ id: rival.id, standing: 'fork' }]);
  });

  it('has a branch again when a fork displaces it, and when the stewards choose it', async () => {
    const { cleo, dan, sign, spread, propose, news, till } = await shop();
    const first = sign(undefined, cleo, 1);
    const second = sign(first, cleo, 2);
    await spread(first, second);
    await news();
    // The rival does not name cleo.
    const tries = Array.from({ length: 64 }, (_, at) => sign(undefined, dan, 1, { timestamp: at }));
    await spread(tries.find(({ id }) => id < first.id));
    expect(await news()).toMatchObject(
      [first, second].map(({ id }) => ({ id, standing: 'fork', change: '0.00' })),
    );
    await propose({ kind: 'checkpoint', deciding: [first.id] });
    await news(1);
    expect(till.balance()).toBe(300n);
  });

  it.each([false, true])(
    'lists a booked payment once as removed if the node has deleted it (restart: %s)',
    async (restarts) => {
      const { cleo, rivals, signedBy, take, news, till, restart, place } = await shop();
      const [least, next, booked] = rivals(cleo, cleo, cleo);
      await take(booked);
      await news();
      await take(least, next);
      if (restarts) await restart();
      expect(nodeOf(place).knowledge(TOPIC).has(booked.id)).toBe(false);
      await news(1);
      expect(new Set(till.book.keys())).toEqual(new Set([least.id, next.id]));
      await take(signedBy(3, 1), signedBy(3, 2));
      expect(await till.readPage(nodeOf(place))).toMatchObject({ items: [{}, {}], removed: [] });
    },
  );

  it('has a ruling under its id in the history, and no notice', async () => {
    const { ben, fresh, must, agree, propose, news } = await shop();
    const { id } = await must(ben, 'ledger.pay', { to: 'cleo', amount: '5' });
    const dispute = await must(ben, 'ledger.dispute', { entry: id, reason: 'too little' });
    await agree();
    await news();
    await propose({ kind: 'member', account: fresh.did, name: 'fay' });
    const ruling = { dispute: dispute.id, from: 'cleo', to: 'ben', amount: '2', reason: 'half' };
    await propose({ kind: 'ruling', ...ruling });
    const rulings = (await news()).filter(({ kind }) => kind === 'ruling');
    expect(rulings).toMatchObject([{ change: '-2.00', memo: 'half', settled: true }]);
  });

  it('follows an added currency, whose ruling waits behind a checkpoint', async () => {
    const { cluster, ann, ben, cleo, place, must, agree, news, cutOff, take, till } = await shop({
      currency: 'eur',
    });
    await addEur(cluster);
    const paid = await payEur(cluster, cluster.places[1], place, 500n);
    await must(ben, 'ledger.pay', { to: 'cleo', amount: '7' });
    await agree();
    expect(await news()).toMatchObject([{ id: paid.value, change: '+5.00' }]);

    const heal = cutOff();
    const dispute = await must(ben, 'ledger.dispute', { entry: paid.value, reason: 'late' });
    await run(cluster, 1_000);
    await must(ann, 'council.propose', { kind: 'checkpoint', currency: 'eur' });
    await run(cluster, 5_000);
    const accounts = [
      { account: ben.did, debit: '200' },
      { account: cleo.did, credit: '200' },
    ];
    const ruling = { kind: 'ruling', topic: EUR, dispute: dispute.id, accounts, reason: 'late' };
    await answerOf(cluster, decideAlone(ann, ann.decisions.ruling(ruling).value));
    await take(...[...ann.exported(COUNCIL_TOPIC)].map((line) => JSON.parse(line)));
    expect(cleo.currencies()[1].hindrance).toContain('waits for');
    expect(await news()).toEqual([]);

    heal();
    await agree();
    expect(await news()).toMatchObject([{ settled: true }, { kind: 'ruling', change: '-2.00' }]);
    await must(cleo, 'currency.leave', { currency: 'eur' });
    await must(cleo, 'currency.follow', { currency: 'eur' });
    expect([await news(), till.beginnings]).toEqual([[], 0]);
  });

  it('begins again when a key is replaced, and then has the payments to both keys', async () => {
    const { ben, fresh, must, agree, propose, news, till } = await shop({ account: 'dan' });
    await must(ben, 'ledger.pay', { to: 'dan', amount: '5' });
    await agree();
    await news();
    await propose({ kind: 'replace', replaces: 'dan', account: fresh.did });
    await must(ben, 'ledger.pay', { to: 'dan', amount: '1' });
    await agree();
    await news();
    expect([till.beginnings, till.balance()]).toEqual([1, 600n]);
  });

  it('reports nothing that a crash can take back', async () => {
    const { cluster, cleo, place, rivals, take, till, news, cutOff, restart } = await shop();
    cutOff();
    const [least, booked] = rivals(cleo, cleo);
    await take(booked);
    await run(cluster, 1_000);
    // The call finds no commit under way. The rival enters the ledger before the page is read.
    void till.readPage(cleo).catch(() => undefined);
    void cleo.imported(TOPIC, [asJson(least)]).catch(() => undefined);
    expect(cleo.judged(booked.id).standing).toBe('fork');
    for (let round = 0; round < 5; round++) await turns();
    await restart();
    expect(nodeOf(place).knowledge(TOPIC).has(least.id)).toBe(false);
    expect(await news()).toMatchObject([{ id: booked.id, standing: 'stands' }]);
  });

  it('reads as much of the store for a new entry after 300 entries as after 30', async () => {
    const readsAfter = async (count) => {
      let reads = 0;
      const hostOf = (_, host) => {
        const get = (key) => ((reads += 1), host.store.get(key));
        return Object.assign(Object.create(host), { store: { ...host.store, get } });
      };
      const cluster = await startCluster('cost', 2, { stewards: 1, hostOf });
      const node = nodeOf(cluster.places[0]);
      const till = createTill();
      const payAndSettle = async (payments) => {
        for (let paid = 0; paid < payments; paid++) cluster.pay(1, 0, 1n);
        await run(cluster, 5_000);
        await settle(cluster);
      };
      await payAndSettle(count);
      await answerOf(cluster, till.catchUp(node));
      await payAndSettle(1);
      reads = 0;
      const items = await till.catchUp(node, 1);
      return { reads, items: items.length, missing: BigInt(count + 1) - till.balance() };
    };
    const few = await readsAfter(30);
    expect(few).toMatchObject({ items: 2, missing: 0n });
    expect(await readsAfter(300)).toEqual(few);
  });
});

describe('a cursor', () => {
  it('survives a restart, and a backup that was made after it', async () => {
    const { signedBy, take, news, till, cutOff, backUp, restart } = await shop();
    cutOff();
    const [bens, dans] = [signedBy(1, 1), signedBy(3, 2)];
    await take(bens);
    await news();
    await restart();
    expect(await news()).toEqual([]);
    await take(dans);
    await restart(backUp());
    expect([await news(), till.beginnings]).toMatchObject([[{ id: dans.id }], 0]);
  });

  it.each([
    ['nothing', []],
    ['another record', ['late', 'first']],
    ['the same record, after another one', ['late', 'last']],
  ])('is refused if a restored store has %s at its position', async (_, names) => {
    const { signedBy, take, news, till, cutOff, backUp, restart } = await shop();
    cutOff();
    const entries = { first: signedBy(1, 1), last: signedBy(3, 2), late: signedBy(4, 4) };
    const backup = backUp();
    await take(entries.first, entries.last);
    await news();
    await restart(backup);
    for (const name of names) await take(entries[name]);
    await news();
    expect(till.beginnings).toBe(1);
  });

  it('is refused at once if another record is at its position, however much is left to read', async () => {
    const { signedBy, take, news, till, place, cutOff, backUp, restart } = await shop();
    cutOff();
    const entries = [signedBy(1, 1), signedBy(3, 2), signedBy(4, 4)];
    const backup = backUp();
    await take(entries[0]);
    await news();
    await restart(backup);
    await take(...entries.toReversed());
    await till.readPage(nodeOf(place), 1);
    expect(till.beginnings).toBe(1);
  });

  it('is refused if a restored store lacks a later record, whose effect the till has seen', async () => {
    const { cleo, rivals, signedBy, take, news, till, cutOff, backUp, restart } = await shop();
    cutOff();
    const [least, displaced] = rivals(cleo, cleo);
    await news();
    await take(displaced, signedBy(1, 1));
    const backup = backUp();
    await take(least);
    expect((await till.readPage(cleo, 1)).items).toMatchObject([{ standing: 'fork' }]);
    await restart(backup);
    await news();
    expect(till.beginnings).toBe(1);
  });

  it('is refused if the store has lost an earlier record, and the next one holds', async () => {
    const { signedBy, take, news, till, cutOff, backUp, restart } = await shop();
    cutOff();
    const [lost, last] = [signedBy(1, 1), signedBy(3, 2)];
    await take(lost, last);
    await news();
    await restart({ disk: new Map([...backUp().disk].filter(([key]) => !key.endsWith(lost.id))) });
    expect(await news()).toMatchObject([{ id: last.id }]);
    await take(lost);
    expect([await news(), till.beginnings]).toMatchObject([[{ id: lost.id }], 1]);
  });

  it('is refused if it is damaged, or of another account, currency or list', async () => {
    const { cluster, cleo, sign, spread, must, ask } = await shop();
    await addEur(cluster);
    const entry = sign(undefined, cleo, 1);
    await spread(entry);
    const { cursor } = await must(cleo, 'ledger.feed');
    const wrong = [
      { after: cursor, account: 'ben' },
      { after: cursor, currency: 'eur' },
      { after: cursor.slice(0, -1) },
      { after: cursor.replace(/\.0\.(\w+)$/, '.1.$1') },
      { after: entry.id },
      { after: '' },
    ];
    for (const params of wrong) {
      expect(await ask(cleo, 'ledger.feed', params)).toMatchObject({
        status: 'cursor_unknown',
        reason: expect.stringContaining('Empty your book, and leave out "after"'),
      });
    }
    expect(await must(cleo, 'ledger.feed', { after: null })).toMatchObject({ cursor });
    const same = { after: cursor, account: 'cleo', currency: 'hours' };
    expect(await must(cleo, 'ledger.feed', same)).toMatchObject({ items: [], cursor, more: false });
  });
});
