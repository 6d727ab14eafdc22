/** The announce batcher: what is sent at once, what waits for a batch, and what is never sent. */
import { describe, expect, it } from 'vitest';
import type { Did, Json, RecordId } from '#contracts/identifiers.ts';
import { BATCH_MAX, type TopicMessage } from '#contracts/messages.ts';
import {
  ANNOUNCE_WINDOW_MS,
  createAnnounceBatcher,
} from '#reference/node/peers/announce-batcher.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';
import { HOURS, inventedId, nonceOf, signerOf } from '#test/support/village.ts';

const [ann, ben] = [signerOf('ann').did, signerOf('ben').did];

const announce = (...records: readonly Json[]): TopicMessage => ({
  type: 'announce',
  topic: HOURS,
  records,
  ids: [],
});
const request = (...ids: readonly RecordId[]): TopicMessage => ({
  type: 'request',
  topic: HOURS,
  ids,
});
const digest: TopicMessage = {
  type: 'digest',
  topic: HOURS,
  clock: {},
  count: 0,
  fingerprint: '',
  nonce: nonceOf('batcher'),
};

interface Sent {
  readonly atMs: number;
  readonly peers: readonly Did[];
  readonly message: TopicMessage;
}

const batcherOf = () => {
  const scheduler = createScheduler(0);
  const sent: Sent[] = [];
  const batcher = createAnnounceBatcher({
    host: { after: scheduler.after, monotonic: scheduler.now },
    send: (peers, message) => sent.push({ atMs: scheduler.now(), peers, message }),
  });
  return { scheduler, batcher, sent };
};

/** The records that a peer was told, message by message. */
const sentTo = (sent: readonly Sent[], peer: Did): (readonly Json[])[] =>
  sent.flatMap(({ peers, message }) =>
    peers.includes(peer) && message.type === 'announce' ? [message.records] : [],
  );

describe('the announce batcher', () => {
  it('sends the first announcement at once, and what follows together and in order', () => {
    const { scheduler, batcher, sent } = batcherOf();
    for (const record of [1, 2, 3, 4]) {
      batcher.send([ann], announce(record));
      scheduler.runUntil(scheduler.now() + 1);
    }
    scheduler.runUntil(1_000);
    expect(sent).toEqual([
      { atMs: 0, peers: [ann], message: announce(1) },
      { atMs: ANNOUNCE_WINDOW_MS, peers: [ann], message: announce(2, 3, 4) },
    ]);
    expect(scheduler.pending).toBe(0);
  });

  it('keeps nobody waiting longer than the window, and sends no more than a message in each', () => {
    const { scheduler, batcher, sent } = batcherOf();
    const saidAt = new Map<Json, number>();
    for (let record = 0; record < 1_000; record++) {
      saidAt.set(record, scheduler.now());
      batcher.send(record % 3 === 0 ? [ann] : [ann, ben], announce(record));
      scheduler.runUntil(scheduler.now() + 1);
    }
    scheduler.runUntil(2_000);
    for (const { atMs, message } of sent) {
      if (message.type !== 'announce') continue;
      for (const record of message.records) {
        expect(atMs - saidAt.get(record)!).toBeLessThanOrEqual(ANNOUNCE_WINDOW_MS);
      }
    }
    for (const [peer, count] of [
      [ann, 1_000],
      [ben, 666],
    ] as const) {
      const told = sentTo(sent, peer);
      const records = told.flat() as number[];
      expect(records).toEqual(records.toSorted((left, right) => left - right));
      expect(new Set(records).size).toBe(count);
      expect(told.length).toBeLessThanOrEqual(1_000 / ANNOUNCE_WINDOW_MS + 2);
    }
  });

  it('sends at once what comes a window after the last message, whatever other peers get', () => {
    const { scheduler, batcher, sent } = batcherOf();
    for (let time = 0; time < 200; time++) {
      batcher.send([ben], announce(time));
      if (time % ANNOUNCE_WINDOW_MS === 7) batcher.send([ann], announce(time));
      scheduler.runUntil(scheduler.now() + 1);
    }
    const toAnn = sent.filter(({ peers }) => peers.includes(ann));
    expect(toAnn.map(({ atMs }) => atMs)).toEqual([7, 32, 57, 82, 107, 132, 157, 182]);
  });

  it('is no faster for a sender that sends around the ends of windows', () => {
    const { scheduler, batcher, sent } = batcherOf();
    // Ben keeps the window open; Ann is told just before and just after each of its ends.
    for (let time = 0; time < 1_000; time++) {
      const place = time % ANNOUNCE_WINDOW_MS;
      if (place === 10) batcher.send([ben], announce(time));
      if (place === 1 || place === ANNOUNCE_WINDOW_MS - 1) batcher.send([ann], announce(time));
      scheduler.runUntil(scheduler.now() + 1);
    }
    expect(sentTo(sent, ann).length).toBeLessThanOrEqual(1_000 / ANNOUNCE_WINDOW_MS + 1);
  });

  it('sends one message to peers that get the same, and others apart', () => {
    const { scheduler, batcher, sent } = batcherOf();
    batcher.send([ann, ben], announce(1));
    batcher.send([ann, ben], announce(2));
    scheduler.runUntil(ANNOUNCE_WINDOW_MS);
    batcher.send([ann, ben], announce(3));
    batcher.send([ben], announce(4));
    scheduler.runUntil(1_000);
    expect(sent.map(({ peers, message }) => [peers, message])).toEqual([
      [[ann, ben], announce(1)],
      [[ann, ben], announce(2)],
      [[ann], announce(3)],
      [[ben], announce(3, 4)],
    ]);
  });

  it('asks for each id once, and beside what is announced', () => {
    const { scheduler, batcher, sent } = batcherOf();
    const [one, two, three] = ['1', '2', '3'].map(inventedId) as [RecordId, RecordId, RecordId];
    batcher.send([ann], request(one));
    batcher.send([ann], announce(1));
    batcher.send([ann], request(two, three));
    batcher.send([ann], request(three));
    scheduler.runUntil(1_000);
    expect(sent.map(({ message }) => message)).toEqual([
      request(one),
      announce(1),
      request(two, three),
    ]);
  });

  it('sends what waits before a digest that claims it', () => {
    const { scheduler, batcher, sent } = batcherOf();
    for (const record of [1, 2]) batcher.send([ann, ben], announce(record));
    batcher.send([ann], digest);
    expect(sent.map(({ peers, message }) => [peers, message])).toEqual([
      [[ann, ben], announce(1)],
      [[ann], announce(2)],
      [[ann], digest],
    ]);
    scheduler.runUntil(1_000);
    expect(sentTo(sent, ann)).toEqual([[1], [2]]);
    expect(sentTo(sent, ben)).toEqual([[1], [2]]);
  });

  it('holds no more than a batch for anybody', () => {
    const { batcher, sent } = batcherOf();
    const records = BATCH_MAX * 3 + 1;
    for (let record = 0; record < records; record++) batcher.send([ann], announce(record));
    expect(sentTo(sent, ann).map(({ length }) => length)).toEqual([
      1,
      BATCH_MAX,
      BATCH_MAX,
      BATCH_MAX,
    ]);
  });

  it('forgets what waits for who is gone, for a topic that is closed, and when it stops', () => {
    const { scheduler, batcher, sent } = batcherOf();
    const speak = (): void => {
      for (const record of [1, 2]) batcher.send([ann, ben], announce(record));
    };
    speak();
    batcher.onDisconnected(ann);
    scheduler.runUntil(100);
    expect(sentTo(sent, ann)).toEqual([[1]]);
    expect(sentTo(sent, ben)).toEqual([[1], [2]]);
    speak();
    batcher.onTopicClosed(HOURS);
    expect(scheduler.pending).toBe(0);
    speak();
    batcher.stop();
    expect(scheduler.pending).toBe(0);
    scheduler.runUntil(1_000);
    expect(sentTo(sent, ben)).toEqual([[1], [2], [1], [1]]);
  });
});
