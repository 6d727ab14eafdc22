import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createReplica, type Replica, type ReplicaOptions } from '#reference/library/gossip.ts';
import { payment } from '#reference/library/ledger.ts';
import { createRecords, createSigner, type Did, type Signer } from '#reference/library/records.ts';
import { guarded } from '#reference/sim/guard.ts';
import { createRandom } from '#reference/sim/random.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';

const network = 'orchard';
const records = createRecords({ network });
const topic = 'notes:orchard';
const [ann, ben, cem] = [createSigner(), createSigner(), createSigner()];

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A network in this process: everybody can reach everybody. */
const createNetwork = (isLost: (message: unknown) => boolean = () => false) => {
  const replicas = new Map<Did, Replica>();
  const join = (signer: Signer, options: Partial<ReplicaOptions> = {}): Replica => {
    const replica = createReplica({
      signer,
      network,
      topic,
      send(peer, message) {
        if (!isLost(message))
          replicas.get(peer)?.receive(signer.did, JSON.parse(JSON.stringify(message)));
      },
      ...options,
    });
    for (const [did, other] of replicas) {
      replica.connect(did);
      other.connect(signer.did);
    }
    replicas.set(signer.did, replica);
    return replica;
  };
  return { join };
};

const typeOf = (message: unknown): string => (message as { readonly type: string }).type;
const textsOf = (replica: Replica): string[] =>
  replica.records().map(({ body }) => (body as { readonly text: string }).text);
const say = (replica: Replica, text: string) => replica.publish('icn/note/1', { text });

describe('replicas', () => {
  it('reach the same records in the same order, though half of all messages are lost', async () => {
    const { next } = createRandom('lossy');
    const { join } = createNetwork(() => next() < 0.5);
    const all = [ann, ben, cem].map((signer) => join(signer, { random: next }));
    for (const replica of all) for (const text of ['one', 'two', 'three']) say(replica, text);
    await vi.advanceTimersByTimeAsync(600_000);
    expect(all[0]!.records()).toHaveLength(9);
    for (const replica of all) expect(replica.records()).toEqual(all[0]!.records());
  });

  it('take time and chance only from where you say, so a run can be repeated', async () => {
    vi.useRealTimers();
    const run = () =>
      guarded(async () => {
        const { now, after, runUntil } = createScheduler(0);
        const { next: random } = createRandom('seed');
        const { join } = createNetwork(() => random() < 0.3);
        const all = [ann, ben, cem].map((signer) => join(signer, { now, after, random }));
        for (const replica of all) say(replica, 'one');
        runUntil(600_000);
        expect(all[0]!.records()).toHaveLength(3);
        return all.map((replica) => replica.records());
      });
    expect(await run()).toEqual(await run());
  });

  it('deliver a record once, and before they send anything about it', () => {
    const order: string[] = [];
    const { join } = createNetwork();
    join(ben);
    const replica = join(ann, {
      deliver: ({ sequence }) => void order.push(`deliver ${sequence}`),
      send: (_, message) => void order.push(typeOf(message)),
    });
    order.length = 0;
    say(replica, 'one');
    expect(order).toEqual(['deliver 1', 'announce']);
  });

  it('go on with their own chain after a restart', async () => {
    const before = createNetwork().join(ann);
    say(before, 'one');
    const file = JSON.stringify(before.records());
    before.close();
    const delivered: number[] = [];
    const after = createNetwork().join(ann, {
      deliver: ({ sequence }) => void delivered.push(sequence),
    });
    after.import(JSON.parse(file));
    expect(say(after, 'two')).toMatchObject({ sequence: 2, previous: before.records()[0]!.id });
    expect(delivered).toEqual([1, 2]);
  });

  it('never fork their own chain if a record of the last run is missing', () => {
    const before = createNetwork().join(ann);
    for (const text of ['one', 'two', 'three', 'four', 'five']) say(before, text);
    const file = [...before.records()];
    before.close();
    const [missing] = file.splice(2, 1);

    const { join } = createNetwork();
    const after = join(ann);
    const damaged = { ...missing, body: { text: 'tree' } };
    expect(after.import([...file, file[0], damaged])).toEqual({
      taken: 2,
      waiting: 2,
      refused: [{ record: damaged, reason: expect.any(String) }],
      forked: [],
    });
    expect(() => say(after, 'six')).toThrow(
      `2 of your own records wait for others that are not here`,
    );
    expect(after.import([missing])).toEqual({ taken: 3, waiting: 0, refused: [], forked: [] });
    expect(say(after, 'six')).toMatchObject({ sequence: 6 });
  });

  it('get what is missing of their own chain from a peer', () => {
    const { join } = createNetwork();
    const [before, other] = [join(ann), join(ben)];
    for (const text of ['one', 'two', 'three']) say(before, text);
    before.close();
    const after = join(ann);
    after.import([before.records()[0], before.records()[2]]);
    expect(say(after, 'four')).toMatchObject({ sequence: 4 });
    expect(textsOf(other)).toEqual(['one', 'two', 'three', 'four']);
  });

  it('name who signed two records with one number when they import', () => {
    const before = createNetwork().join(ann);
    say(before, 'one');
    const after = createNetwork().join(ann);
    say(after, 'other one');
    expect(after.import(before.records())).toMatchObject({ taken: 1, forked: [ann.did] });
    expect(say(after, 'another one')).toMatchObject({ sequence: 2 });
  });

  it('sign no payment that cannot count, because their own chain has a fork', () => {
    const entry = (amount: number) => payment({ from: ann.did, to: ben.did, amount });
    const replicas = [1, 2].map(() => createNetwork().join(ann, { topic: 'ledger:hours' }));
    for (const [place, replica] of replicas.entries())
      replica.publish('icn/entry/1', entry(place + 1));
    replicas[0]!.import(replicas[1]!.records());
    expect(() => replicas[0]!.publish('icn/entry/1', entry(3))).toThrow('Go on with a new signer');
  });

  it('take a message as lost if it cannot be sent', async () => {
    const failed: unknown[] = [];
    const { join } = createNetwork();
    const other = join(ben);
    let isDown = true;
    const replica = join(ann, {
      log: (...event) => void failed.push(event),
      async send(_, message) {
        if (isDown) throw new TypeError('fetch failed');
        await Promise.resolve();
        other.receive(ann.did, message);
      },
    });
    say(replica, 'one');
    await vi.advanceTimersByTimeAsync(1_000);
    expect(failed).toContainEqual(['send_failed', 'TypeError: fetch failed', ben.did]);
    isDown = false;
    await vi.advanceTimersByTimeAsync(600_000);
    expect(textsOf(other)).toEqual(['one']);
  });

  it('have the same order, however the records came', () => {
    const [first, second] = [createNetwork().join(ann), createNetwork().join(ben)];
    const notes = [ann, ben, cem, createSigner()].map((signer) =>
      records.write(signer, { topic, kind: 'icn/note/1', body: { text: signer.did } }),
    );
    first.import(notes);
    second.import(notes.toReversed());
    expect(second.records()).toEqual(first.records());
  });

  it('say what a topic looks like before anything is signed', () => {
    const { join } = createNetwork();
    for (const wrong of ['todo', 'my notes:garden', `notes:${'x'.repeat(33)}`]) {
      expect(() => join(ann, { topic: wrong })).toThrow(
        'a prefix, a colon and a name, such as notes:garden',
      );
    }
  });

  it('log what is malformed, forged or not permitted, and keep nothing of it', () => {
    const events: string[] = [];
    const { join } = createNetwork();
    const replica = join(ann, {
      mayPublish: (author) => author !== cem.did,
      log: (event) => void events.push(event),
    });
    const note = { topic, kind: 'icn/note/1', body: { text: 'one' } } as const;
    const forged = { ...records.write(ben, note), body: { text: 'two' } };
    const announce = { type: 'announce', topic, records: [], ids: [] };
    for (const message of [
      undefined,
      'hello',
      { type: 'announce' },
      { ...announce, topic: 'a:b' },
    ]) {
      replica.receive(ben.did, message);
    }
    replica.receive(ben.did, { ...announce, records: [forged, records.write(cem, note)] });
    expect(events).toEqual([
      ...Array<string>(4).fill('record_malformed'),
      'record_id_mismatch',
      'record_not_permitted',
    ]);
    expect(replica.records()).toEqual([]);
  });

  it('do nothing more once they are closed', () => {
    const { join } = createNetwork();
    const [replica, other] = [join(ann), join(ben)];
    replica.close();
    say(other, 'late');
    expect(textsOf(replica)).toEqual([]);
    expect(() => say(replica, 'later')).toThrow('the replica is closed');
    other.close();
    expect(vi.getTimerCount()).toBe(0);
  });

  it('deliver a record again if that failed, and send nothing about it before', () => {
    const { join } = createNetwork();
    const other = join(ben);
    const written: string[] = [];
    let isFull = true;
    const replica = join(ann, {
      deliver({ body }) {
        if (isFull) throw new Error('the disk is full');
        written.push((body as { readonly text: string }).text);
      },
    });
    for (const text of ['one', 'never signed']) {
      expect(() => say(replica, text)).toThrow('the disk is full');
    }
    say(other, 'two');
    expect(textsOf(replica).toSorted()).toEqual(['one', 'two']);
    expect(textsOf(other)).toEqual(['two']);
    isFull = false;
    say(replica, 'three');
    expect(written).toEqual(['one', 'two', 'three']);
    expect(textsOf(other).toSorted()).toEqual(['one', 'three', 'two']);
  });

  it('deliver it again even if nothing comes, because their timers go on', async () => {
    const delivered: number[] = [];
    let failures = 2;
    const replica = createNetwork().join(ann, {
      deliver({ sequence }) {
        if (failures-- > 0) throw new Error('the disk is full');
        delivered.push(sequence);
      },
    });
    expect(() => say(replica, 'one')).toThrow('the disk is full');
    await expect(vi.advanceTimersByTimeAsync(60_000)).rejects.toThrow('the disk is full');
    await vi.advanceTimersByTimeAsync(60_000);
    expect(delivered).toEqual([1]);
  });

  it('repair losses soon, also if the clock of the computer is set back', async () => {
    let isBack = false;
    const { join } = createNetwork((message) => {
      if (isBack || typeOf(message) === 'digest') return false;
      // Ben waits for an answer, and never gets one.
      if (typeOf(message) === 'pull-request') {
        isBack = true;
        vi.setSystemTime(Date.now() - 86_400_000);
      }
      return true;
    });
    const all = [ann, ben].map((signer) => join(signer, { now: Date.now }));
    const first = say(all[0]!, 'one');
    await vi.advanceTimersByTimeAsync(600_000);
    expect(isBack).toBe(true);
    expect(textsOf(all[1]!)).toEqual(['one']);
    expect(say(all[0]!, 'two').timestamp).toBe(first.timestamp);
  });

  it('give messages that every peer takes, however much there is to say', () => {
    const notes = Array.from({ length: 300 }, (_, hour) =>
      records.write(createSigner(), {
        topic,
        kind: 'icn/note/1',
        body: { text: `hour ${hour}` },
      }),
    );
    const messages: unknown[] = [];
    const here = createNetwork().join(ann, {
      send: (_, message) => void messages.push(JSON.parse(JSON.stringify(message))),
    });
    here.import(notes);
    const ranges = notes.map(({ author }) => ({ author, from: 1, to: 1 }));
    const nonce = 'A'.repeat(22);
    here.receive(ben.did, { type: 'pull-request', topic, maxBytes: 1e9, nonce, ranges });
    expect(messages).toHaveLength(2);

    const events: string[] = [];
    const there = createNetwork().join(ben, { log: (event) => void events.push(event) });
    for (const message of messages) there.receive(ann.did, message);
    expect(events).not.toContain('record_malformed');
  });

  it('compare at intervals within bounds', () => {
    const { join } = createNetwork();
    for (const compareIntervalMs of [99, 100.5, 600_001, Number.NaN]) {
      expect(() => join(ann, { compareIntervalMs })).toThrow(RangeError);
    }
    for (const compareIntervalMs of [100, 600_000]) join(createSigner(), { compareIntervalMs });
  });
});
