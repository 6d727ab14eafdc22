/**
 * Subscriptions: which topics each peer wants, and which ones this node wants from it.
 *
 * Each side sends a Subscribe, and repeats it until the other side has acknowledged it, because a link may lose frames.
 * The answer has a status for each topic. A peer is accepted if the topic is open here, if it may read it, and if it
 * has not too many topics for its class. A peer never learns of a topic that it may not read.
 *
 * If a peer had no such topic when this node asked, or has closed it since, and subscribes to it later, it has the
 * topic by then. So this node asks again.
 *
 * Subscriptions are remembered when a session ends, and in snapshots. So a peer that comes back gets news at once. If
 * it does not want a topic any more, it unsubscribes.
 */
import type { Cancel, Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import {
  TOPICS_MAX,
  type SubscribeAck,
  type SubscriptionMessage,
  type SubscriptionStatus,
} from '#contracts/messages.ts';
import type { SubscriptionView } from '#contracts/replicas.ts';
import { isPrivate } from '#contracts/topics.ts';
import type { Trust } from '#contracts/trust.ts';

/** Time until a Subscribe without an answer is repeated. */
const RETRY_MS = 2_000;
/** Absent peers whose subscriptions are remembered. The one that left first is dropped first. */
const AWAY_MAX = 1_024;

export interface SubscriptionsOptions {
  /** The topics that are open now. This node wants them, and offers them. */
  readonly topics: () => readonly Topic[];
  readonly trust: Pick<Trust, 'mayRead' | 'budget'>;
  readonly after: Host['after'];
  readonly send: (peer: Did, message: SubscriptionMessage) => void;
  /** A peer joins a topic. Not called again before it has left. */
  readonly onJoined: (topic: Topic, peer: Did) => void;
  /** The subscriptions of the last snapshot. */
  readonly remembered?: { readonly [topic: Topic]: readonly Did[] } | undefined;
  /** A peer leaves a topic. Not called at the end of a session. */
  readonly onLeft: (topic: Topic, peer: Did) => void;
}

export interface Subscriptions {
  /** A session begins: subscribes to our topics. */
  onConnected(peer: Did): void;
  /** A session has ended. */
  onDisconnected(peer: Did): void;
  /** Takes a message. Drops it if the peer is not connected. */
  receive(peer: Did, message: SubscriptionMessage): void;
  /** A topic was opened: subscribes to it at every peer that may read it. */
  onTopicOpened(topic: Topic): void;
  /** A topic was closed, for this node and for its subscribers. */
  onTopicClosed(topic: Topic): void;
  /**
   * Trust may have changed: peers that may not read a topic any more leave it, and join again when they may. Nothing is
   * sent to them in between, even if this is called late.
   */
  review(): void;
  /** The subscribers of a topic, absent ones included. */
  subscribers(topic: Topic): readonly Did[];
  /** What this node and a connected peer have answered each other about a topic. */
  subscription(peer: Did, topic: Topic): SubscriptionView;
}

interface PeerState {
  /** Topics for which our Subscribe has no answer yet. */
  readonly unacknowledged: Set<Topic>;
  /** Topics that the peer has refused to us, each with its answer. */
  readonly denied: Map<Topic, SubscriptionStatus>;
  /** Topics that it asked for when it had too many. */
  readonly surplus: Set<Topic>;
  /** Topics that the peer subscribes to. */
  readonly wanted: Set<Topic>;
  /** Topics that it asked for, and may not read now. */
  readonly barred: Set<Topic>;
  /** Topics for which we have sent a Subscribe. */
  readonly requested: Set<Topic>;
  retry: Cancel | undefined;
}

export const createSubscriptions = (options: SubscriptionsOptions): Subscriptions => {
  const { topics, trust, after, send, onJoined, onLeft } = options;
  const peers = new Map<Did, PeerState>();
  /** The subscriptions of absent peers. */
  const away = new Map<Did, Set<Topic>>();

  const remember = (peer: Did, wanted: Iterable<Topic>): void => {
    const all = new Set([...(away.get(peer) ?? []), ...wanted]);
    away.delete(peer);
    if (all.size > 0) away.set(peer, all);
    for (const longest of away.size > AWAY_MAX ? away.keys() : []) {
      away.delete(longest);
      break;
    }
  };
  for (const [topic, dids] of Object.entries(options.remembered ?? {})) {
    for (const did of dids) remember(did, [topic]);
  }

  /** A peer that comes back joins its old topics. */
  const rejoin = (peer: Did, { wanted }: PeerState): void => {
    const before = away.get(peer) ?? [];
    away.delete(peer);
    for (const topic of before) {
      if (statusFor(topic, peer, wanted) !== 'subscribed') continue;
      wanted.add(topic);
      onJoined(topic, peer);
    }
  };

  const subscribe = (peer: Did, sides: PeerState): void => {
    sides.retry?.();
    sides.retry = undefined;
    if (sides.unacknowledged.size === 0) return;
    const asked = [...sides.unacknowledged];
    for (let start = 0; start < asked.length; start += TOPICS_MAX) {
      send(peer, { type: 'subscribe', topics: asked.slice(start, start + TOPICS_MAX) });
    }
    sides.retry = after(RETRY_MS, () => subscribe(peer, sides));
  };

  /** Subscribes to those of these topics that the peer may know. */
  const want = (peer: Did, sides: PeerState, wanted: readonly Topic[]): void => {
    const readable = wanted.filter((topic) => trust.mayRead(topic, peer));
    if (readable.length === 0) return;
    for (const topic of readable) {
      sides.unacknowledged.add(topic);
      sides.requested.add(topic);
    }
    subscribe(peer, sides);
  };

  const statusFor = (topic: Topic, peer: Did, wanted: ReadonlySet<Topic>): SubscriptionStatus => {
    if (!topics().includes(topic)) return 'topic_unknown';
    if (!trust.mayRead(topic, peer)) return isPrivate(topic) ? 'topic_unknown' : 'not_permitted';
    const isFull = wanted.size >= trust.budget(peer).subscriptionsMax;
    return isFull && !wanted.has(topic) ? 'full' : 'subscribed';
  };

  /** Answers a Subscribe with a status for each topic. The peer joins those that it was not in. */
  const onSubscribe = (peer: Did, sides: PeerState, asked: readonly Topic[]): void => {
    const { wanted, denied, barred, surplus } = sides;
    const fresh: Topic[] = [];
    const acknowledged = asked.map((topic): SubscribeAck['topics'][number] => {
      const status = statusFor(topic, peer, wanted);
      if (status === 'subscribed' && !wanted.has(topic)) {
        wanted.add(topic);
        fresh.push(topic);
      }
      // These sets cannot grow without limit, because only open topics have these statuses.
      if (status === 'not_permitted') barred.add(topic);
      if (status === 'full') surplus.add(topic);
      return { topic, status };
    });
    send(peer, { type: 'subscribe-ack', topics: acknowledged });
    for (const topic of fresh) onJoined(topic, peer);
    const offered = fresh.filter((topic) => denied.delete(topic));
    want(peer, sides, offered);
  };

  const onSubscribeAck = (
    { unacknowledged, denied }: PeerState,
    { topics: answers }: SubscribeAck,
  ): void => {
    for (const { topic, status } of answers) {
      if (unacknowledged.delete(topic) && status !== 'subscribed') denied.set(topic, status);
      if (status === 'subscribed') denied.delete(topic);
    }
  };

  return {
    onConnected(peer) {
      const sides: PeerState = {
        unacknowledged: new Set(),
        denied: new Map(),
        surplus: new Set(),
        wanted: new Set(),
        barred: new Set(),
        requested: new Set(),
        retry: undefined,
      };
      peers.set(peer, sides);
      want(peer, sides, topics());
      rejoin(peer, sides);
    },
    onDisconnected(peer) {
      const sides = peers.get(peer);
      if (!sides) return;
      sides.retry?.();
      peers.delete(peer);
      remember(peer, sides.wanted);
    },
    receive(peer, message) {
      const sides = peers.get(peer);
      if (!sides) return;
      switch (message.type) {
        case 'subscribe':
          onSubscribe(peer, sides, message.topics);
          break;
        case 'unsubscribe':
          for (const topic of message.topics) {
            sides.barred.delete(topic);
            sides.surplus.delete(topic);
            // A peer that closes a topic also forgets our subscription to it.
            if (sides.requested.has(topic)) sides.denied.set(topic, 'topic_unknown');
            if (sides.wanted.delete(topic)) onLeft(topic, peer);
          }
          break;
        case 'subscribe-ack':
          onSubscribeAck(sides, message);
          break;
      }
    },
    onTopicOpened(topic) {
      for (const [peer, sides] of peers) want(peer, sides, [topic]);
    },
    onTopicClosed(topic) {
      for (const wanted of away.values()) wanted.delete(topic);
      for (const [peer, { retry: _, ...sets }] of peers) {
        const isRequested = sets.requested.has(topic);
        for (const set of Object.values(sets)) set.delete(topic);
        if (isRequested) send(peer, { type: 'unsubscribe', topics: [topic] });
      }
    },
    review() {
      const isHere = new Set(topics());
      for (const [peer, sides] of peers) {
        const { wanted, barred, requested } = sides;
        for (const topic of wanted) {
          if (trust.mayRead(topic, peer)) continue;
          wanted.delete(topic);
          barred.add(topic);
          onLeft(topic, peer);
        }
        const again = [...barred].filter((topic) => trust.mayRead(topic, peer));
        for (const topic of again) barred.delete(topic);
        for (let start = 0; start < again.length; start += TOPICS_MAX) {
          onSubscribe(peer, sides, again.slice(start, start + TOPICS_MAX));
        }
        want(
          peer,
          sides,
          [...isHere].filter((topic) => !requested.has(topic)),
        );
      }
    },
    subscribers(topic) {
      const here = [...peers].map(([peer, { wanted }]) => [peer, wanted] as const);
      return [...here, ...away].filter(([, wanted]) => wanted.has(topic)).map(([peer]) => peer);
    },
    subscription(peer, topic) {
      const sides = peers.get(peer);
      const isAnswered = sides?.requested.has(topic) && !sides.unacknowledged.has(topic);
      const refusal = sides?.surplus.has(topic) ? 'full' : undefined;
      return {
        ofPeer: sides?.wanted.has(topic) ? 'subscribed' : refusal,
        ofSelf: isAnswered ? (sides?.denied.get(topic) ?? 'subscribed') : undefined,
      };
    },
  };
};
