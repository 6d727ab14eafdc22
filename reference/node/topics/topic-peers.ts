/**
 * The peers of each topic: the gossip of a topic learns which peers join and leave.
 *
 * A peer joins by a subscription (`subscriptions.ts`). Its other messages go to the gossip by `receiving.ts`.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { SubscriptionMessage } from '#contracts/messages.ts';
import type { Trust } from '#contracts/trust.ts';
import { gossipOf, type Gossips } from './gossips.ts';
import { createSubscriptions, type Subscriptions } from './subscriptions.ts';

export interface TopicPeersOptions {
  readonly gossips: Gossips;
  readonly trust: Pick<Trust, 'mayRead' | 'budget'>;
  readonly host: Pick<Host, 'after' | 'monotonic'>;
  readonly send: (peer: Did, message: SubscriptionMessage) => void;
  /** Performs what a topic's gossip decided. */
  readonly perform: (topic: Topic, effects: readonly Effect[]) => void;
  /** A peer has subscribed to these topics, open here or not. Called before the answer. */
  readonly onAsked?: (topics: readonly Topic[]) => void;
  /** See SubscriptionsOptions. */
  readonly remembered?: { readonly [topic: Topic]: readonly Did[] } | undefined;
}

export interface TopicPeers extends Pick<Subscriptions, 'subscription'> {
  /** Starts the gossip of every topic, which sets its timers. */
  start(): void;
  onConnected(peer: Did): void;
  onDisconnected(peer: Did): void;
  isConnected(peer: Did): boolean;
  /** A peer subscribes to topics, or answers our own subscription. */
  receive(peer: Did, message: SubscriptionMessage): void;
  /** A topic was opened. Its gossip is in `gossips` already. */
  onTopicOpened(topic: Topic): void;
  /** A topic was closed. Its gossip is gone from `gossips` already. */
  onTopicClosed(topic: Topic): void;
  subscribers(topic: Topic): readonly Did[];
  /** See Subscriptions. */
  review(): void;
}

export const createTopicPeers = (options: TopicPeersOptions): TopicPeers => {
  const { gossips, trust, host, send, perform, remembered } = options;
  const peers = new Set<Did>();

  /** Hands a topic's gossip an input and performs what follows from it. */
  const run = (topic: Topic, input: (gossip: Gossip, now: number) => readonly Effect[]): void =>
    perform(topic, input(gossipOf(gossips, topic), host.monotonic()));

  const subscriptions = createSubscriptions({
    topics: () => [...gossips.keys()],
    trust,
    after: host.after,
    send,
    remembered,
    onJoined: (topic, peer) => run(topic, (gossip, now) => gossip.joined(now, peer)),
    onLeft: (topic, peer) => run(topic, (gossip, now) => gossip.left(now, peer)),
  });

  return {
    start() {
      for (const topic of gossips.keys()) run(topic, (gossip, now) => gossip.start(now));
    },
    onConnected(peer) {
      peers.add(peer);
      subscriptions.onConnected(peer);
    },
    onDisconnected(peer) {
      peers.delete(peer);
      subscriptions.onDisconnected(peer);
      for (const topic of gossips.keys()) run(topic, (gossip, now) => gossip.left(now, peer));
    },
    isConnected: (peer) => peers.has(peer),
    receive(peer, message) {
      if (message.type === 'subscribe') options.onAsked?.(message.topics);
      subscriptions.receive(peer, message);
    },
    onTopicOpened(topic) {
      run(topic, (gossip, now) => gossip.start(now));
      subscriptions.onTopicOpened(topic);
    },
    onTopicClosed: subscriptions.onTopicClosed,
    subscribers: subscriptions.subscribers,
    subscription: subscriptions.subscription,
    review: subscriptions.review,
  };
};
