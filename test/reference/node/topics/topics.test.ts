/** Topics: every message reaches the gossip of its topic, and no other; some reach none. */
import { describe, expect, it } from 'vitest';
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { DurableStore } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { GossipMessage, PullRequest, TopicMessage } from '#contracts/messages.ts';
import type { NodeCount } from '#contracts/node.ts';
import { BUDGETS, type Trust } from '#contracts/trust.ts';
import { createHeldDigests } from '#reference/node/access/held-digests.ts';
import { createByteQuotas } from '#reference/node/peers/byte-quotas.ts';
import {
  createEffectRunner,
  type EffectRunnerOptions,
} from '#reference/node/durable/effect-runner.ts';
import { createReceiving } from '#reference/node/topics/receiving.ts';
import { createTopicPeers } from '#reference/node/topics/topic-peers.ts';
import { createScheduler } from '#reference/sim/scheduler.ts';
import { HOURS, inventedId, nonceOf, signerOf } from '#test/support/village.ts';

const BEN = signerOf('ben').did;
const SECRETS: Topic = 'board:secrets';
const PULL_BYTES_MAX = BUDGETS.Isolated.pullBytesMax;

/** A gossip that notes what it is handed; its only effect names the input. */
const listening = (topic: Topic, heard: string[], messages: TopicMessage[]): Gossip => {
  const note = (input: string): readonly Effect[] => {
    heard.push(`${topic} ${input}`);
    return [{ effect: 'log', event: 'pull_timed_out', detail: `${topic} ${input}` }];
  };
  return {
    start: () => note('start'),
    joined: (_now: number, peer: Did) => note(`joined ${peer}`),
    left: (_now: number, peer: Did) => note(`left ${peer}`),
    receive: (_now: number, _peer: Did, message: TopicMessage) => {
      messages.push(message);
      return note(message.type);
    },
  } as unknown as Gossip;
};

const trust: Trust = {
  score: () => 0,
  classOf: () => 'Isolated',
  mayPublish: () => true,
  mayRead: (topic) => topic !== SECRETS,
  budget: () => ({ ...BUDGETS.Isolated, pullBytesMax: PULL_BYTES_MAX }),
};

/** Two topics, one of them closed to others, and all that they were handed and led to. */
const listeningTo = () => {
  const scheduler = createScheduler(0);
  const heard: string[] = [];
  const messages: TopicMessage[] = [];
  const counted: NodeCount[] = [];
  const performed: string[] = [];
  const said: GossipMessage[] = [];
  const world = {
    gossips: new Map([HOURS, SECRETS].map((topic) => [topic, listening(topic, heard, messages)])),
    trust: { ...trust, subscribesAt: trust.mayRead },
    onBarred: () => {},
    onRefused: () => {},
    host: { after: scheduler.after, monotonic: scheduler.now },
    send: (_peer: Did, message: GossipMessage) => said.push(message),
    perform: (topic: Topic, effects: readonly Effect[]) => {
      for (const effect of effects) {
        if (effect.effect === 'log') performed.push(effect.detail ?? '');
        expect(performed.at(-1)).toContain(topic);
      }
    },
  };
  const topics = createTopicPeers(world);
  const received = createReceiving({
    ...world,
    topicPeers: topics,
    heldDigests: createHeldDigests(trust),
    replacedKeys: { serves: () => false, answer: () => {} },
    byteQuotas: createByteQuotas(trust),
    count: (event) => counted.push(event),
    isWithinLimits: () => true,
    afterRemoteEffects: () => {},
    onRecoveryResponse: (_peer, message) => message,
    onDigest: () => undefined,
    onHeld: () => undefined,
  });
  return { topics: { ...topics, received }, heard, messages, counted, performed, said };
};

const nonce = nonceOf('topics');
const messagesOf = (topic: Topic): TopicMessage[] => [
  { type: 'announce', topic, records: [], ids: [inventedId('a')] },
  { type: 'response', topic, records: [], missing: [] },
  { type: 'digest', topic, clock: {}, count: 0, fingerprint: 'f'.repeat(64), nonce },
  { type: 'pull-response', topic, records: [], done: true, truncated: false, nonce },
  { type: 'request', topic, ids: [inventedId('a')] },
  { type: 'pull-request', topic, ranges: [], maxBytes: 1 << 30, nonce },
];

describe('a message about a topic', () => {
  it('reaches the gossip of its topic, from a peer that joined or not, and is performed', () => {
    const { topics, heard, performed, counted } = listeningTo();
    topics.onConnected(BEN);
    for (const message of messagesOf(HOURS)) topics.received(BEN, message);
    expect(heard).toEqual(messagesOf(HOURS).map(({ type }) => `${HOURS} ${type}`));
    expect(performed).toEqual(heard);
    expect(counted).toEqual([]);
  });

  it('of no topic of ours is counted and heard by nobody, and whoever says it is told so', () => {
    const { topics, heard, counted, said } = listeningTo();
    topics.onConnected(BEN);
    said.length = 0;
    for (const message of messagesOf('ledger:beans')) topics.received(BEN, message);
    expect(heard).toEqual([]);
    expect(said).toEqual(
      messagesOf('ledger:beans').map(() => ({ type: 'unsubscribe', topics: ['ledger:beans'] })),
    );
    expect(counted).toEqual(messagesOf('ledger:beans').map(() => 'topic_unknown'));
  });

  it.each(['request', 'pull-request'])(
    'that asks for what the peer may not read is counted and nothing else: %s',
    (asking) => {
      const { topics, heard, counted, said } = listeningTo();
      topics.onConnected(BEN);
      said.length = 0;
      for (const message of messagesOf(SECRETS)) {
        if (message.type === asking) topics.received(BEN, message);
      }
      expect([heard, said]).toEqual([[], []]);
      expect(counted).toEqual(['request_not_permitted']);
    },
  );

  it('that asks for more than the peer may draw is told to wait, and when it goes on asking it is told nothing', () => {
    const { topics, heard, counted, said } = listeningTo();
    topics.onConnected(BEN);
    said.length = 0;
    for (let index = 0; index < 3; index++) topics.received(BEN, messagesOf(HOURS).at(-1)!);
    expect(heard).toEqual([`${HOURS} pull-request`]);
    expect(counted).toEqual(['pull_deferred', 'pull_deferred']);
    const wait = { type: 'pull-response', topic: HOURS, records: [], done: true, truncated: true };
    expect(said).toEqual([{ ...wait, waitMs: 1_500, nonce }]);
  });

  it('that brings something is heard of a peer that may not read: its author is asked about', () => {
    const { topics, heard } = listeningTo();
    topics.onConnected(BEN);
    for (const message of messagesOf(SECRETS)) topics.received(BEN, message);
    const brought = ['announce', 'response', 'pull-response'];
    expect(heard).toEqual(brought.map((type) => `${SECRETS} ${type}`));
  });

  it('that pulls is cut down to what the class of the peer may cost, and not raised to it', () => {
    const pull = messagesOf(HOURS).at(-1) as PullRequest;
    const heardAs = [1, PULL_BYTES_MAX, PULL_BYTES_MAX, PULL_BYTES_MAX];
    const asked = [1, PULL_BYTES_MAX, PULL_BYTES_MAX + 1, Number.MAX_SAFE_INTEGER];
    asked.forEach((maxBytes, index) => {
      const { topics, messages } = listeningTo();
      topics.onConnected(BEN);
      topics.received(BEN, { ...pull, maxBytes });
      expect(messages).toEqual([{ ...pull, maxBytes: heardAs[index] }]);
    });
  });

  it('is not heard of a peer that is not connected, before or after', () => {
    const { topics, heard, counted, said } = listeningTo();
    const spoken = [...messagesOf(HOURS), ...messagesOf('ledger:beans')];
    for (const message of spoken) topics.received(BEN, message);
    topics.onConnected(BEN);
    topics.onDisconnected(BEN);
    [heard, said].forEach((list) => (list.length = 0));
    for (const message of spoken) topics.received(BEN, message);
    topics.received(BEN, { type: 'subscribe', topics: [HOURS] });
    expect([heard, counted, said]).toEqual([[], [], []]);
  });
});

describe('a peer', () => {
  it('joins each topic it is let into once, and leaves every topic with its session', () => {
    const { topics, heard } = listeningTo();
    topics.start();
    topics.onConnected(BEN);
    for (let time = 0; time < 2; time++) {
      topics.received(BEN, { type: 'subscribe', topics: [HOURS, SECRETS] });
    }
    topics.received(BEN, { type: 'unsubscribe', topics: [HOURS] });
    topics.received(BEN, { type: 'subscribe', topics: [HOURS] });
    topics.onDisconnected(BEN);
    expect(heard).toEqual([
      `${HOURS} start`,
      `${SECRETS} start`,
      `${HOURS} joined ${BEN}`,
      `${HOURS} left ${BEN}`,
      `${HOURS} joined ${BEN}`,
      `${HOURS} left ${BEN}`,
      `${SECRETS} left ${BEN}`,
    ]);
  });
});

describe('timers', () => {
  it('of one name in two topics run each in its own time; a later one replaces its namesake', () => {
    const scheduler = createScheduler(0);
    const rang: string[] = [];
    const ringing = (topic: Topic): Gossip =>
      ({
        elapsed: (now: number, timer: string) => {
          rang.push(`${topic} ${timer} ${now}`);
          return [];
        },
      }) as unknown as Gossip;
    const effectRunner = createEffectRunner({
      host: { after: scheduler.after, monotonic: scheduler.now, store: {} as DurableStore },
      gossips: new Map([HOURS, SECRETS].map((topic) => [topic, ringing(topic)])),
      store: { durable: () => undefined },
    } as unknown as EffectRunnerOptions);
    const schedule = (topic: Topic, delayMs: number): void =>
      effectRunner.perform(topic, [{ effect: 'schedule', timer: 'pull', delayMs }]);
    schedule(HOURS, 5_000);
    for (let round = 1; round <= 4; round++) {
      schedule(SECRETS, 5_000);
      scheduler.runUntil(round * 2_000);
    }
    scheduler.runUntil(60_000);
    expect(rang).toEqual([`${HOURS} pull 5000`, `${SECRETS} pull 11000`]);
    schedule(HOURS, 1_000);
    effectRunner.stop();
    expect(scheduler.pending).toBe(0);
  });
});
