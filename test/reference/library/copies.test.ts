/** A program may change what it has given to the library, and what it got from it. */
import { createHash } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { increment, merge } from '#reference/library/clocks.ts';
import { createReplica, type Replica, type ReplicaOptions } from '#reference/library/gossip.ts';
import { createLedger, payment } from '#reference/library/ledger.ts';
import { createIdSet } from '#reference/library/reconciliation.ts';
import { createRecords, createSigner, type SignedRecord } from '#reference/library/records.ts';
import { createSimulation } from '#reference/library/sim.ts';
import { spoil } from './spoil.ts';

const [network, topic, kind] = ['orchard', 'ledger:hours', 'icn/entry/1'] as const;
const records = createRecords({ network });
const [ann, ben] = [createSigner(), createSigner()];

const toBen = (amount: number) => payment({ from: ann.did, to: ben.did, amount });
const write = (amount: number, previous?: SignedRecord): SignedRecord =>
  records.write(ann, { topic, kind, body: toBen(amount), previous, timestamp: 0 });

describe('replicas', () => {
  const PLACES = [
    'options',
    'body',
    'published',
    'imported',
    'report',
    'delivered',
    'sent',
    'received',
    'records',
  ] as const;

  /** Ann imports one record and publishes three. Ben pulls three of them, and the last one is pushed. */
  const recordsAfter = (place?: (typeof PLACES)[number]): (readonly SignedRecord[])[] => {
    const at = (here: typeof place, value: unknown): void => {
      if (here === place) spoil(value);
    };
    const world = createSimulation({ seed: 1 });
    const [atAnn, atBen] = [ann, ben].map((signer) => {
      const link = world.start(signer.did, (message, from) => {
        replica.receive(from as typeof signer.did, message);
        at('received', message);
      });
      const options: ReplicaOptions = {
        network,
        topic,
        signer: { ...signer },
        now: world.now,
        after: world.after,
        random: world.random.next,
        deliver: (record) => at('delivered', record),
        send(peer, message) {
          link.send(peer, message);
          at('sent', message);
        },
      };
      const replica = createReplica(options);
      at('options', options);
      return replica;
    }) as [Replica, Replica];
    const publish = (amount: number): void => {
      const body = toBen(amount);
      at('published', atAnn.publish(kind, body));
      at('body', body);
      at('records', atAnn.records());
    };
    const file = [write(1)];
    at('report', atAnn.import(file));
    at('imported', file);
    publish(2);
    publish(3);
    atAnn.connect(ben.did);
    atBen.connect(ann.did);
    world.run();
    publish(4);
    world.run();
    return [atAnn.records(), atBen.records()];
  };

  it.each(PLACES)('hold what was signed, if a program changes: %s', (place) => {
    const [signed] = recordsAfter();
    expect(signed?.map(({ body }) => body)).toEqual([1, 2, 3, 4].map(toBen));
    expect(recordsAfter(place)).toEqual([signed, signed]);
  });
});

describe('records', () => {
  it('share no object with the arguments of `write` and `open`', () => {
    const body = toBen(1);
    const written = records.write(ann, { topic, kind, body, timestamp: 0 });
    spoil(body);
    expect(written).toEqual(write(1));
    const opened = records.open(written);
    spoil(written);
    expect(opened).toEqual({ ok: true, value: write(1) });
  });

  it('take a body behind a proxy, as a user interface makes it', () => {
    const body = new Proxy(toBen(1), {});
    expect(records.write(ann, { topic, kind, body, timestamp: 0 })).toEqual(write(1));
  });

  it('refuse a body with a cycle', () => {
    const body = toBen(1);
    Object.assign(body, { memo: body });
    expect(() => records.write(ann, { topic, kind, body })).toThrow('no canonical form');
  });

  it('are signed with the same key after the seed was wiped', () => {
    const seed = new Uint8Array(32).fill(7);
    const signer = createSigner(seed);
    const signature = signer.sign(Uint8Array.of(1));
    seed.fill(0);
    expect(signer.sign(Uint8Array.of(1))).toEqual(signature);
  });
});

describe('a ledger', () => {
  it('books a record that had to wait as it was added, within the limits that it was given', () => {
    const limits = { [ann.did]: 10 };
    const ledger = createLedger({ topic, limits });
    limits[ann.did] = 0;
    const first = write(1);
    const second = write(2, first);
    ledger.add(second);
    spoil(second);
    ledger.add(first);
    expect(ledger.balance(ben.did)).toBe(3n);
  });

  it('keeps its verdicts, forks and balances', () => {
    const ledger = createLedger({ topic, limits: { [ann.did]: 10 } });
    const added = [write(1), write(2), write(99)];
    for (const record of added) ledger.add(record);
    const results = () => ({
      verdicts: added.map(({ id }) => ledger.verdict(id)),
      forks: ledger.forks(),
      balances: ledger.balances(),
    });
    const before = structuredClone(results());
    (ledger.balances() as Map<string, bigint>).clear();
    spoil(results());
    expect(results()).toEqual(before);
  });
});

it('a search finds the missing ids, if `ask` changes the question after it was sent', async () => {
  const ids = Array.from({ length: 1_000 }, (_, number) =>
    createHash('sha256').update(String(number)).digest('hex'),
  );
  const server = createIdSet(ids);
  const missing = await createIdSet(ids.slice(1)).missing((question) => {
    const answer = server.answer(question);
    spoil(question);
    return answer;
  });
  expect(missing).toEqual([ids[0]]);
});

it('a new clock is never one of the arguments', () => {
  const clock = new Map([['ann', 1]]);
  const results = [merge(clock, new Map()), merge(clock, clock), increment(clock, 'ann')];
  clock.clear();
  expect(results.map((each) => each.get('ann'))).toEqual([1, 1, 2]);
});

it('a simulated message that arrives twice has the bytes that were sent, both times', () => {
  const world = createSimulation<Uint8Array>({ seed: 1, duplicates: 1 });
  const arrived: number[][] = [];
  const node = world.start('ann', (bytes) => {
    arrived.push([...bytes]);
    bytes.fill(0);
  });
  const sent = Uint8Array.of(7);
  node.send('ann', sent);
  sent.fill(0);
  world.run();
  expect(arrived).toEqual([[7], [7]]);
});
