/**
 * Runs the node's subscription protocol: tracks which topics each peer subscribes to, and subscribes to topics at each
 * peer.
 *
 * Each side sends a Subscribe, and repeats it until the other side has acknowledged it, because a link may lose frames.
 * The answer has a status for each topic. A subscription is accepted if the topic is open here, if the peer may read
 * it, and if the peer does not exceed the number of topics for its trust class. This node's Subscribe lists only topics
 * whose names the peer may know (`access/access.ts`). If a peer asks for a private topic that it may not read, the
 * answer is that the topic is unknown.
 *
 * The right to read changes when a key is admitted, replaced or frozen. The peer then gets a new answer without asking.
 * That answer may be lost, so a node also repeats each subscription that was not permitted.
 *
 * A peer may have lacked a topic when this node subscribed, or may have closed it since. A later Subscribe from the
 * peer shows that the topic is open there, so this node subscribes again.
 *
 * Subscriptions are remembered when a session ends, and in snapshots. So a peer that reconnects gets new records at
 * once. If it does not want a topic any more, it unsubscribes.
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
import type { Access } from '../access/access.ts';

/** The time until a Subscribe without an answer is repeated. */
const RETRY_MS = 2_000;
/**
 * The largest number of disconnected peers whose subscriptions are remembered. The one that left first is dropped
 * first.
 */
const AWAY_MAX = 1_024;

export interface SubscriptionsOptions {
  /** The topics that are open at the moment. This node subscribes to them, and accepts subscriptions to them. */
  readonly topics: () => readonly Topic[];
  readonly trust: Pick<Trust & Access, 'mayRead' | 'subscribesAt' | 'budget'>;
  readonly after: Host['after'];
  readonly send: (peer: Did, message: SubscriptionMessage) => void;
  /** Called when a peer joins a topic, and not again before the peer has left it. */
  readonly onJoined: (topic: Topic, peer: Did) => void;
  /** The subscriptions of the last snapshot. */
  readonly remembered?: { readonly [topic: Topic]: readonly Did[] } | undefined;
  /** Called when a peer leaves a topic, but not at the end of a session. */
  readonly onLeft: (topic: Topic, peer: Did) => void;
  /** Called after each answer to a peer that it may not read a topic. */
  readonly onBarred: (topic: Topic, peer: Did) => void;
  /** Called for each answer of a peer that this node may not read a topic. */
  readonly onRefused: (topic: Topic, peer: Did) => void;
}

export interface Subscriptions {
  /**
   * Subscribes to this node's topics at a peer whose session begins, and restores the peer's remembered subscriptions.
   */
  onConnected(peer: Did): void;
  /** Remembers the subscriptions of a peer whose session has ended. */
  onDisconnected(peer: Did): void;
  /** Handles a subscription message. Drops it if the peer is not connected. */
  receive(peer: Did, message: SubscriptionMessage): void;
  /** Subscribes to a newly opened topic at every peer that may read it. */
  onTopicOpened(topic: Topic): void;
  /** Ends the subscriptions to a closed topic, in both directions. */
  onTopicClosed(topic: Topic): void;
  /**
   * Checks the peers' right to read again. A peer that may not read a topic any more leaves it, and joins again when it
   * may. The caller must call this when trust or membership may have changed. Even if the call is late, such a peer gets
   * no records, because `peers/sending.ts` checks the right too.
   */
  review(): void;
  /** Repeats the subscriptions that peers have not permitted. The caller must call this periodically. */
  repeatRefused(): void;
  /** The subscribers of a topic, including disconnected ones. */
  subscribers(topic: Topic): readonly Did[];
  /** The state of the two subscriptions to a topic between this node and a connected peer, one for each direction. */
  subscription(peer: Did, topic: Topic): SubscriptionView;
}

interface PeerState {
  /** The topics for which this node's Subscribe has no answer. */
  readonly unacknowledged: Set<Topic>;
  /** The topics that the peer has refused to this node, each with the status in its answer. */
  readonly denied: Map<Topic, SubscriptionStatus>;
  /** The topics that the peer asked for when it had too many subscriptions. */
  readonly surplus: Set<Topic>;
  /** The topics that the peer subscribes to. */
  readonly wanted: Set<Topic>;
  /** The topics that the peer asked for, and may not read at the moment. */
  readonly barred: Set<Topic>;
  /** The topics for which this node has sent a Subscribe. */
  readonly requested: Set<Topic>;
  retry: Cancel | undefined;
}

/** Splits topics into lists that fit into one message each. */
function* batchesOf(topics: readonly Topic[]): Generator<readonly Topic[]> {
  for (let start = 0; start < topics.length; start += TOPICS_MAX) {
    yield topics.slice(start, start + TOPICS_MAX);
  }
}

export const createSubscriptions = (options: SubscriptionsOptions): Subscriptions => {
  const { topics, trust, after, send, onJoined, onLeft, onBarred, onRefused } = options;
  const peers = new Map<Did, PeerState>();
  /** The subscriptions of disconnected peers. */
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

  /** Restores the remembered subscriptions of a peer that has reconnected, as far as they are still allowed. */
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
    for (const asked of batchesOf([...sides.unacknowledged])) {
      send(peer, { type: 'subscribe', topics: asked });
    }
    sides.retry = after(RETRY_MS, () => subscribe(peer, sides));
  };

  /** Subscribes to those of the `wanted` topics whose names the peer may know. */
  const want = (peer: Did, sides: PeerState, wanted: readonly Topic[]): void => {
    const named = wanted.filter((topic) => trust.subscribesAt(topic, peer));
    if (named.length === 0) return;
    for (const topic of named) {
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

  /** Answers a Subscribe with a status for each topic. The peer joins the accepted topics that it was not in. */
  const onSubscribe = (peer: Did, sides: PeerState, asked: readonly Topic[]): void => {
    const { wanted, denied, barred, surplus } = sides;
    const fresh: Topic[] = [];
    /** The topics that the peer shows to be open there, and had not asked for. */
    const shown = asked.filter((topic) =>
      [wanted, barred, surplus].every((set) => !set.has(topic)),
    );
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
    for (const { topic, status } of acknowledged) {
      if (status === 'not_permitted') onBarred(topic, peer);
    }
    const offered = shown.filter(
      (topic) => denied.get(topic) !== 'not_permitted' && denied.delete(topic),
    );
    want(peer, sides, offered);
  };

  const onSubscribeAck = (peer: Did, sides: PeerState, { topics: answers }: SubscribeAck): void => {
    const { unacknowledged, denied, requested } = sides;
    for (const { topic, status } of answers) {
      const isRefusal = status === 'not_permitted' && requested.has(topic);
      const isAwaited = unacknowledged.delete(topic) || denied.get(topic) === 'not_permitted';
      if (status === 'subscribed') denied.delete(topic);
      else if (isAwaited || isRefusal) denied.set(topic, status);
      if (isRefusal) onRefused(topic, peer);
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
            // A peer that closes a topic also forgets this node's subscription to it.
            if (sides.requested.has(topic)) sides.denied.set(topic, 'topic_unknown');
            if (sides.wanted.delete(topic)) onLeft(topic, peer);
          }
          break;
        case 'subscribe-ack':
          onSubscribeAck(peer, sides, message);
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
        const lost = [...wanted].filter((topic) => !trust.mayRead(topic, peer));
        for (const topic of lost) {
          wanted.delete(topic);
          barred.add(topic);
          onLeft(topic, peer);
        }
        const gained = [...barred].filter((topic) => trust.mayRead(topic, peer));
        for (const topic of gained) barred.delete(topic);
        const changed = [...lost.filter((topic) => !isPrivate(topic)), ...gained];
        for (const asked of batchesOf(changed)) onSubscribe(peer, sides, asked);
        want(
          peer,
          sides,
          [...isHere].filter((topic) => !requested.has(topic)),
        );
      }
    },
    repeatRefused() {
      for (const [peer, { denied }] of peers) {
        const refused = [...denied.keys()].filter((topic) => denied.get(topic) === 'not_permitted');
        for (const asked of batchesOf(refused)) send(peer, { type: 'subscribe', topics: asked });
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
