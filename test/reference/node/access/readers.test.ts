/** A node gives records only to members, and takes them from anybody. */
import { describe, expect, it } from 'vitest';
import { COUNCIL_TOPIC } from '#contracts/certificates.ts';
import { WAITING_TOPIC } from '#contracts/joining.ts';
import { asJson } from '#contracts/records.ts';
import { RETENTION_DEFAULT } from '#contracts/topics.ts';
import { requestToJoin } from '#reference/operations/joining/requests.ts';
import { TOPIC } from '#reference/sim/cluster.ts';
import { run } from '#test/support/clusters.ts';
import { EUR, eurFor } from '#test/support/currencies.ts';
import { foundLane, NOTES, recordsIn } from './lane.ts';

const [ANN, BEN, CLEO, PIA, EVE] = [0, 1, 2, 3, 4];
const policyOf = (topic) => ({
  topic,
  access: { access: 'Public' },
  scope: 'network',
  retention: RETENTION_DEFAULT,
});

/** Ann and Ben run, and hold records in every topic. Pia has asked to join, and Eve holds an invitation. */
const busyLane = async (seed: string) => {
  const lane = foundLane(seed, { nodes: 5, unlisted: 2, names: ['ann', 'ben', 'cleo'] });
  const { at, didOf, done } = lane;
  await lane.start(ANN, BEN, PIA);
  await lane.link(BEN, ANN);
  for (const decision of eurFor([ANN, BEN, CLEO].map(didOf))) await lane.decide(decision);
  await lane.pay(ANN, BEN);
  await done(at(BEN).pay({ currency: 'eur', to: didOf(ANN), amount: 5n }));
  await done(at(ANN).attest(didOf(BEN), 0.9, 30));
  at(ANN).open(policyOf(NOTES));
  await done(at(ANN).publish(NOTES, 'beans in May'));
  await done(requestToJoin(at(PIA), 'pia'));
  await lane.link(PIA, ANN);
  return lane;
};

/** A peer without the right to read gets answers about subscriptions, and requests in the topics that anybody may give. */
const leaksIn = (heard) =>
  heard.filter(
    ({ type, topic }) =>
      topic !== undefined &&
      !(type.endsWith('request') && [COUNCIL_TOPIC, WAITING_TOPIC].includes(topic)),
  );

describe('a peer that asks for everything by every kind of message', () => {
  it('gets the records of all topics if it is a member', async () => {
    const { heard } = await (await busyLane('member')).askForEverything(CLEO, ANN);
    expect(new Set(recordsIn(heard).map(({ topic }) => topic))).toEqual(
      new Set([TOPIC, EUR, 'trust:attestations', COUNCIL_TOPIC, WAITING_TOPIC, NOTES]),
    );
  });

  it('gets no record, id or count if it is no member, even if a member trusts it', async () => {
    const { at, didOf, done, pay, askForEverything } = await busyLane('outsider');
    await done(at(ANN).attest(didOf(EVE), 1, 30));
    const { heard } = await askForEverything(EVE, ANN);
    await pay(BEN, EVE);
    expect(leaksIn(heard)).toEqual([]);
    expect(JSON.stringify(heard)).not.toMatch(at(ANN).knowledge(TOPIC).ordered()[0]);
    const named = heard.flatMap(({ type, topics }) => (type === 'subscribe' ? topics : []));
    expect(new Set(named)).toEqual(new Set([TOPIC, COUNCIL_TOPIC, WAITING_TOPIC]));
    expect(at(ANN).counters().get('request_not_permitted')).toBeGreaterThan(20);
  });

  it('gets nothing if its account is frozen', async () => {
    const lane = await busyLane('frozen');
    await lane.done(lane.at(BEN).freeze());
    lane.cluster.crash(BEN);
    expect(leaksIn((await lane.askForEverything(BEN, ANN)).heard)).toEqual([]);
  });

  it('gets the certificates up to its replacement, and nothing else, if its key is replaced', async () => {
    const { at, didOf, done, admit, askForEverything } = await busyLane('replaced');
    const { value } = await done(
      at(ANN).council.announce({ replaces: didOf(CLEO), account: didOf(EVE) }),
    );
    await admit(PIA);
    const { heard } = await askForEverything(CLEO, ANN);
    const certificates = at(ANN).council.certificates();
    const proof = certificates
      .slice(0, certificates.findIndex(({ proposal }) => proposal.id === value.id) + 1)
      .flatMap(({ proposal, votes }) => [proposal, ...votes]);
    expect(new Set(recordsIn(heard).map(({ id }) => id))).toEqual(
      new Set(proof.map(({ id }) => id)),
    );
    expect(new Set(leaksIn(heard).map(({ topic }) => topic))).toEqual(new Set([COUNCIL_TOPIC]));
    expect(
      new Set(heard.filter(({ type }) => type === 'digest').map(({ count }) => count)),
    ).toEqual(new Set([proof.length]));
  });

  it('gets the notes of a public topic', async () => {
    const { at, done, askForEverything } = await busyLane('public');
    at(ANN).open({ ...policyOf('news:all'), isPublic: true }, 'everybody');
    await done(at(ANN).publish('news:all', 'open day'));
    const { heard } = await askForEverything(EVE, ANN, ['news:all', NOTES]);
    expect(new Set(recordsIn(heard).map(({ body }) => body.text))).toEqual(new Set(['open day']));
  });
});

describe('the payment of a key that is no member', () => {
  it('is stored when she pushes it, and reaches the other members', async () => {
    const { cluster, at, didOf, pay, askForEverything } = await busyLane('pushed');
    const paid = await pay(ANN, EVE, 300n);
    const { say, sign } = await askForEverything(EVE, ANN, []);
    const record = sign({ after: undefined, to: didOf(BEN), amount: 200, seeing: [paid.value] });
    say({ type: 'announce', topic: TOPIC, records: [asJson(record)], ids: [] });
    await run(cluster, 2_000);
    expect([ANN, BEN].map((index) => at(index).balances(TOPIC).get(didOf(EVE)))).toEqual([
      100n,
      100n,
    ]);
  });

  it('is pushed by her node at its next link, if she made it from books that she once read', async () => {
    const { at, didOf, done, pay, start, link, ask } = await busyLane('old books');
    await pay(ANN, EVE, 300n);
    await start(EVE);
    for (const topic of [COUNCIL_TOPIC, TOPIC]) {
      await done(
        at(EVE).imported(
          topic,
          [...at(ANN).exported(topic)].map((line) => JSON.parse(line)),
        ),
      );
    }
    await pay(EVE, BEN, 200n);
    await link(EVE, ANN);
    expect(at(BEN).balances(TOPIC).get(didOf(EVE))).toBe(100n);
    expect((await ask(EVE, 'network.sync', { timeoutMs: 15_000 })).reason).toMatch(
      /waits for admission.*has sent its own entries to ann/,
    );
  });
});

describe('a freeze that was signed without a link', () => {
  it('reaches a member in every currency, although the first ledger already ends the membership', async () => {
    const { cluster, at, didOf, done, start, link, ask } = await busyLane('freeze offline');
    cluster.crash(BEN);
    await start(BEN);
    await done(at(BEN).freeze());
    await link(BEN, ANN);
    expect([TOPIC, EUR].map((topic) => at(ANN).knowledge(topic).forked())).toEqual([
      [didOf(BEN)],
      [didOf(BEN)],
    ]);
    expect((await ask(BEN, 'network.sync', { timeoutMs: 15_000 })).reason).toMatch(
      /^this account is frozen/,
    );
  });
});
