/** Each cause of `compare` is planted once in simulated nodes, and is found from both sides where both can know it. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { asJson } from '#contracts/records.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { createNode } from '#reference/node/node.ts';
import { networkOf } from '#reference/node/genesis.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { answerOf } from '#test/support/clusters.ts';
import { councilRecord } from '#test/support/council-records.ts';
import { addEur, EUR } from '#test/support/currencies.ts';
import { createAuthors } from '#test/support/many-authors.ts';
import { chain, content, inventedId, signerOf, siblings, write } from '#test/support/village.ts';
import { altering, ANN, BEN, causesOf, CLEO, street, withoutRecords } from './street.ts';

const onlyAt = (index, layers) => ({
  layersOf: (each) => (each === index ? layers : referenceLayers),
});

describe('without a fault', () => {
  it('a payment of a moment ago is no finding, although no digest counts it', async () => {
    const { compare, pay, wait } = await street('healthy');
    await wait(200_000);
    const id = await pay(ANN, CLEO);
    const { topics, findings } = await compare(ANN);
    expect(findings).toEqual([]);
    expect(topics.map(({ topic }) => topic)).toEqual([TOPIC, COUNCIL_TOPIC]);
    const clock = [{ name: 'ann', count: 1 }];
    expect(topics[0].vectors).toMatchObject(
      ['ann', 'ben', 'cleo'].map((name) => ({ name, clock })),
    );
    expect(topics[0].vectors[1].ageMs).toBeGreaterThan(5_000);
    for (const entry of [id, id.slice(0, 8).toUpperCase(), 'Ann#1']) {
      expect(await compare(ANN, { entry })).toMatchObject({
        entry: { id, label: 'ann#1', holders: ['ann', 'cleo', 'ben'] },
        findings: [],
      });
    }
  });

  it('an entry that nobody has gets no cause', async () => {
    const { compare } = await street('absent');
    expect((await compare(BEN, { entry: 'abcdef' })).findings).toMatchObject([
      { cause: 'unknown', peer: null, commandThere: 'npm run node compare entry abcdef' },
    ]);
    expect(causesOf(await compare(BEN, { entry: 'ann#1' }))).toEqual(['unknown']);
  });

  it.each([
    [{ peer: 'ann' }, 'person_self'],
    [{ peer: 'anna' }, 'person_unknown'],
    [{ entry: '3' }, 'params_invalid'],
    [{ entry: 'ann#0' }, 'params_invalid'],
    [{ entry: 'dora#1' }, 'person_unknown'],
    [{ currency: 'beans' }, 'currency_unknown'],
    [{ topic: 'ledger:beans' }, 'currency_unknown'],
    [{ topic: 'murmuration:addresses' }, 'topic_unknown'],
    [{ topic: TOPIC, currency: 'hours' }, 'params_invalid'],
  ])('%j is refused as %s', async (params, status) => {
    const { ask } = await street('refused', {}, 2);
    expect(await ask(ANN, 'network.compare', params)).toMatchObject({ status });
  });
});

describe('no link', () => {
  it('is named with the last vector, and only for an entry that the peer has not shown', async () => {
    const { cluster, compare, pay, wait } = await street('no link');
    const first = await pay(ANN, CLEO);
    await wait(20_000);
    cluster.crash(CLEO);
    await wait(60_000);
    const second = await pay(ANN, CLEO);
    const { topics, entry, findings } = await compare(ANN, { entry: second });
    expect(entry.holders).toEqual(['ann', 'ben']);
    expect(topics[0].vectors[2]).toMatchObject({ name: 'cleo', clock: [{ count: 1 }] });
    expect(topics[0].vectors[2].ageMs).toBeGreaterThan(60_000);
    const commandThere = `npm run node compare entry ${second.slice(0, 8)} topic ${TOPIC}`;
    // The entry may have reached her through another node.
    expect(findings).toMatchObject([
      { cause: 'no_link', peer: 'cleo', behind: null, commandThere },
    ]);
    expect((await compare(ANN, { entry: first })).findings).toEqual([]);
    expect(await compare(ANN)).toMatchObject({ findings: [], unlinked: ['cleo'] });
  });

  it('has its remedy if this node has cut it', async () => {
    const { at, compare, did, pay } = await street('cut');
    at(CLEO).cut([did(ANN), did(BEN)]);
    const entry = await pay(ANN, CLEO);
    expect((await compare(CLEO, { entry })).findings).toMatchObject([
      { cause: 'no_link', command: 'npm run node fault heal' },
    ]);
  });
});

it('another network is named for a member who has founded one', async () => {
  const founding = (options) =>
    createNode({
      ...options,
      network: networkOf({ ...options.network.genesis, name: 'other' }, content),
    });
  const programOf = (index) => (index === CLEO ? founding : undefined);
  const { compare, pay } = await street('foreign', { programOf });
  const entry = await pay(ANN, CLEO);
  for (const params of [{}, { peer: 'cleo' }, { entry }]) {
    expect((await compare(ANN, params)).findings).toMatchObject([
      { cause: 'another_network', peer: 'cleo' },
    ]);
  }
});

describe('not subscribed', () => {
  it('is seen by the payer, and the payee gets the remedy', async () => {
    const { cluster, compare, must, pay, wait } = await street('left');
    await addEur(cluster);
    await must(CLEO, 'currency.leave', { currency: 'eur' });
    const entry = await pay(ANN, CLEO, 'eur');
    expect((await compare(ANN, { entry })).findings).toMatchObject([
      { cause: 'not_subscribed', peer: 'cleo', topic: EUR },
    ]);
    const remedy = { cause: 'not_subscribed', command: 'npm run node currencies follow eur' };
    expect((await compare(CLEO, { entry, currency: '€' })).findings).toMatchObject([remedy]);
    // The id alone does not tell the currency.
    expect((await compare(CLEO, { entry })).findings).toMatchObject([{ cause: 'unknown' }, remedy]);
    await must(CLEO, 'currency.follow', { currency: 'eur' });
    await wait(2_000);
    expect((await compare(ANN, { entry })).findings).toEqual([]);
  });

  it('is named for a relay, also if the question is about the payee behind it', async () => {
    const { at, cluster, compare, did, must, pay } = await street('relay');
    await addEur(cluster);
    await must(BEN, 'currency.leave', { currency: 'eur' });
    at(CLEO).cut([did(ANN)]);
    const entry = await pay(ANN, CLEO, 'eur');
    expect((await compare(ANN, { entry, peer: 'cleo' })).findings).toMatchObject([
      { cause: 'no_link', peer: 'cleo' },
      { cause: 'not_subscribed', peer: 'ben', commandThere: 'npm run node currencies follow eur' },
    ]);
  });

  it('is named for an entry that is stored, but hidden with its founding currency', async () => {
    const { cluster, compare, must, pay } = await street('hidden');
    await addEur(cluster);
    await must(CLEO, 'currency.leave', { currency: 'hours' });
    const { findings } = await compare(CLEO, { entry: await pay(ANN, CLEO) });
    expect(findings).toMatchObject([{ reason: expect.stringContaining('hides the entries') }]);
  });

  it('is named for two who ask each other for more topics than the class allows', async () => {
    const { at, cluster, compare, did, must } = await street('full', { unlisted: 1 }, 2);
    // A subscription in one direction would be enough to bring ben the note.
    await answerOf(cluster, at(BEN).attest(did(ANN), 0, 30));
    for (let number = 0; number < 12; number += 1) {
      for (const index of [ANN, BEN]) await must(index, 'gossip.open', { topic: `a:${number}` });
    }
    const { id } = await must(ANN, 'gossip.publish', { topic: 'a:11', text: 'beans' });
    expect((await compare(ANN, { entry: id })).findings).toMatchObject([
      { cause: 'not_subscribed', reason: expect.stringContaining('allows no more topics') },
    ]);
  });
});

describe('a private topic', () => {
  const board = async () => {
    const world = await street('private');
    await world.must(ANN, 'gossip.open', { topic: 'board:pay', allowed: ['ben'] });
    await world.wait(6_000);
    const { id } = await world.must(ANN, 'gossip.publish', { topic: 'board:pay', text: 'secret' });
    return { ...world, id };
  };

  it('has "not permitted" for others, and "not subscribed" until a reader joins', async () => {
    const { compare, id, must, wait } = await board();
    expect((await compare(ANN, { entry: id, peer: 'cleo' })).findings).toMatchObject([
      { cause: 'not_permitted', peer: 'cleo', commandThere: null },
    ]);
    expect((await compare(ANN, { entry: id })).findings).toMatchObject([
      { cause: 'not_subscribed', peer: 'ben' },
    ]);
    await must(BEN, 'gossip.open', { topic: 'board:pay' });
    await wait(2_000);
    expect(await compare(BEN, { entry: id })).toMatchObject({
      topics: [{ topic: 'board:pay', opener: 'ann' }],
      entry: { holders: ['ben', 'ann'] },
      findings: [],
    });
  });

  it('looks to others like one that does not exist', async () => {
    const { ask, id } = await board();
    const answerTo = async (params, secret) =>
      JSON.stringify(await ask(CLEO, 'network.compare', params))
        .replaceAll(secret, 'X')
        .replaceAll(/"ageMs":\d+/g, '');
    const other = 'f'.repeat(64);
    expect(await answerTo({ entry: id }, id)).toBe(await answerTo({ entry: other }, other));
    expect(await answerTo({ topic: 'board:pay' }, 'pay')).toBe(
      await answerTo({ topic: 'board:zzz' }, 'zzz'),
    );
    expect(await answerTo({ peer: 'ann' }, other)).not.toMatch(/board|private/);
  });

  it('is not named in a command for somebody who may not read it', async () => {
    const { cluster, compare, id, wait } = await board();
    cluster.crash(CLEO);
    await wait(10_000);
    for (const params of [{ entry: id }, { topic: 'board:pay' }]) {
      expect((await compare(ANN, { ...params, peer: 'cleo' })).findings).toMatchObject([
        { cause: 'no_link', commandThere: 'npm run node compare' },
      ]);
    }
  });
});

it('not permitted is named for an author who may not publish here', async () => {
  const lenient = {
    ...referenceLayers,
    gossip: (options) =>
      referenceLayers.gossip({ ...options, trust: { ...options.trust, mayPublish: () => true } }),
  };
  const { cluster, compare, did, give, wait } = await street('author', onlyAt(BEN, lenient), 2);
  const network = cluster.cooperative.id;
  const vote = councilRecord('icn/vote/1', did(BEN), {
    epoch: 0,
    number: 1,
    proposal: inventedId('a'),
  });
  const { id: _id, signature: _signature, ...draft } = { ...vote, network };
  const signed = referenceLayers
    .records({ content, network })
    .sign(draft, cluster.places[BEN].signer);
  expect(await give(BEN, [asJson(signed)], COUNCIL_TOPIC)).toMatchObject({ taken: 1 });
  await wait(15_000);
  expect((await compare(ANN)).findings).toMatchObject([
    { cause: 'not_permitted', behind: 'self', gaps: [{ author: 'ben', from: 1, to: 1 }] },
  ]);
});

describe('waiting', () => {
  it('names the missing ancestor, and its command leads to the next cause', async () => {
    const { at, claims, compare, did, give, pay } = await street('waiting');
    at(CLEO).cut([did(ANN), did(BEN)]);
    const ids = [await pay(ANN, CLEO), await pay(ANN, CLEO), await pay(ANN, CLEO)];
    await give(CLEO, claims(ANN).slice(1));
    expect((await compare(CLEO, { entry: ids[2] })).findings).toMatchObject([
      {
        cause: 'waiting',
        reason: 'ann#3 has arrived, and waits for its ancestor ann#1, which this node lacks',
        command: `npm run node compare entry "ann#1" topic ${TOPIC}`,
      },
    ]);
    const next = { entry: 'ann#1', topic: TOPIC };
    expect(causesOf(await compare(CLEO, next))).toEqual(['no_link']);
    expect(causesOf(await compare(CLEO))).toEqual(['waiting', 'no_link']);
  });

  it('is only counted if the gossip of a learner cannot list the records', async () => {
    const gossip = (options) => ({ ...referenceLayers.gossip(options), waitingRecords: undefined });
    const world = await street('unlisted', onlyAt(ANN, { ...referenceLayers, gossip }));
    const [, second] = chain(signerOf('mallory'), 2, { network: world.cluster.cooperative.id });
    await world.give(ANN, [asJson(second)]);
    expect(causesOf(await world.compare(ANN, { entry: second.id }))).toEqual([
      'unknown',
      'waiting',
    ]);
  });

  it('names a missing certificate, which the payer cannot see', async () => {
    const deaf = altering((each) => (each.topic === COUNCIL_TOPIC ? withoutRecords(each) : each));
    const { cluster, at, compare, pay, must, wait } = await street('votes', onlyAt(CLEO, deaf));
    await must(ANN, 'council.propose', { kind: 'grant', accounts: ['ann'], baseline: '200' });
    await wait(2_000);
    const entry = await pay(ANN, CLEO);
    expect(at(ANN).judged(entry).record.certificate).toBeDefined();
    expect((await compare(ANN, { entry })).findings).toMatchObject([
      { cause: 'unknown', peer: 'cleo', behind: 'peer', gaps: [{ author: 'ann', from: 1 }] },
    ]);
    expect((await compare(CLEO, { entry })).findings).toMatchObject([
      { cause: 'waiting', command: `npm run node compare topic ${COUNCIL_TOPIC}` },
    ]);
    expect(cluster.places[CLEO].balances(TOPIC).size).toBe(0);
  });
});

describe('in quarantine', () => {
  it('is named for an entry that everybody holds, also after its item was dropped', async () => {
    const { cluster, compare, give, must, wait } = await street('quarantine');
    const empty = write(signerOf('mallory'), { network: cluster.cooperative.id });
    await give(ANN, [asJson(empty)]);
    await wait(1_000);
    const found = { cause: 'in_quarantine', reason: expect.stringContaining('count: empty') };
    expect((await compare(ANN)).findings).toMatchObject([found]);
    await must(ANN, 'ledger.quarantine.drop', { id: empty.id });
    expect((await compare(ANN, { entry: empty.id })).findings).toMatchObject([
      { ...found, command: null },
    ]);
  });

  it('a forged copy is no cause for an entry that counts, and no certain one before', async () => {
    const { at, claims, compare, did, give, pay, wait } = await street('forged');
    at(CLEO).cut([did(ANN), did(BEN)]);
    const entry = await pay(ANN, CLEO);
    await give(CLEO, [{ ...claims(ANN)[0], timestamp: 1 }]);
    expect(causesOf(await compare(CLEO, { entry }))).toEqual(['in_quarantine', 'no_link']);
    at(CLEO).heal();
    await wait(10_000);
    expect((await compare(CLEO, { entry })).findings).toEqual([]);
  });
});

describe('a rate limit', () => {
  it('is named on both sides while a stranger fetches a large ledger', async () => {
    const { at, cluster, compare, did, give, wait } = await street('rate', { unlisted: 1 }, 2);
    at(BEN).cut([did(ANN)]);
    await wait(500);
    const wish = { network: cluster.cooperative.id, memo: 'x'.repeat(500) };
    const made = chain(signerOf('mallory'), 700, wish);
    await give(ANN, made.map(asJson));
    at(BEN).heal();
    await wait(6_000);
    const entry = made.at(-1).id;
    expect((await compare(ANN, { entry })).findings.at(-1)).toMatchObject({
      cause: 'rate_limit',
      behind: 'peer',
      command: 'npm run node trust of ben',
    });
    const { findings } = await compare(BEN);
    expect(causesOf({ findings })).not.toContain('waiting');
    expect(findings.at(-1)).toMatchObject({
      cause: 'rate_limit',
      behind: 'self',
      commandThere: 'npm run node trust of ben',
    });
  });

  it('is named for a peer that is ignored after forgeries', async () => {
    const forging = {
      ...referenceLayers,
      gossip(options) {
        const gossip = referenceLayers.gossip(options);
        const forged = (effect) => {
          const records = Array.from({ length: 30 }, (_, timestamp) => ({
            ...effect.message.records[0],
            timestamp,
          }));
          return { ...effect, message: { ...effect.message, records } };
        };
        const publish = (now, record) =>
          gossip.publish(now, record).map((each) => (each.peers ? forged(each) : each));
        return { ...gossip, publish };
      },
    };
    const { compare, pay } = await street('ignored', onlyAt(BEN, forging), 2);
    const entry = await pay(BEN, ANN);
    expect(causesOf(await compare(ANN, { entry, peer: 'ben' }))).toContain('rate_limit');
    expect((await compare(BEN, { entry })).findings).toMatchObject([
      { cause: 'unknown', reason: expect.stringContaining('ann has not answered') },
    ]);
  });
});

it('a digest without room for all authors makes no claim about the others', async () => {
  const layersOf = (index) => (index === BEN ? altering(withoutRecords) : referenceLayers);
  const { claims, cluster, compare, give, pay, wait } = await street('partial', { layersOf }, 2);
  await createAuthors(cluster, 1_030)(ANN, 1_030);
  await give(BEN, claims(ANN));
  await wait(30_000);
  const ofBen = async () => (await compare(ANN)).findings.filter(({ peer }) => peer === 'ben');
  expect(await ofBen()).toEqual([]);
  await pay(ANN, BEN);
  expect(await ofBen()).toMatchObject([
    { cause: 'unknown', gaps: [], reason: expect.stringContaining('no room for all authors') },
  ]);
});

it('equal counters do not hide another branch of a fork', async () => {
  const deaf = altering(withoutRecords);
  const { cluster, compare, give, wait } = await street('fork', { layersOf: () => deaf }, 2);
  const branches = siblings(signerOf('mallory'), 2, { network: cluster.cooperative.id });
  for (const index of [ANN, BEN]) await give(index, [asJson(branches[index])]);
  await wait(20_000);
  expect(causesOf(await compare(ANN))).toContain('fork');
  expect((await compare(ANN, { entry: branches[ANN].id })).entry.holders).toEqual(['ann']);
});

it('a silent peer is not taken for one that agrees', async () => {
  const { cluster, compare } = await street('silent');
  cluster.pause(CLEO);
  expect((await compare(ANN, { currency: 'hours' })).findings).toMatchObject([
    { cause: 'unknown', peer: 'cleo', reason: expect.stringContaining('has not answered') },
  ]);
});
