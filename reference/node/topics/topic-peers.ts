/**
 * Notifies the gossip of each of the node's topics when a peer joins or leaves that topic.
 *
 * A peer joins by subscribing (`subscriptions.ts`). Its other messages reach the gossip through `receiving.ts`.
 */
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { SubscriptionMessage } from '#contracts/messages.ts';
import { gossipOf, type Gossips } from './gossips.ts';
import {
  createSubscriptions,
  type Subscriptions,
  type SubscriptionsOptions,
} from './subscriptions.ts';

export interface TopicPeersOptions extends Pick<
  SubscriptionsOptions,
  'trust' | 'onBarred' | 'onRefused'
> {
  readonly gossips: Gossips;
  readonly host: Pick<Host, 'after' | 'monotonic'>;
  readonly send: (peer: Did, message: SubscriptionMessage) => void;
  /** Performs the effects that a topic's gossip has returned. */
  readonly perform: (topic: Topic, effects: readonly Effect[]) => void;
  /** Called with the topics in a peer's Subscribe, whether they are open here or not, before the answer is sent. */
  readonly onAsked?: (topics: readonly Topic[]) => void;
  /** The subscriptions of the last snapshot. */
  readonly remembered?: { readonly [topic: Topic]: readonly Did[] } | undefined;
}

export interface TopicPeers extends Pick<Subscriptions, 'subscription' | 'repeatRefused'> {
  /** Starts the gossip of every topic, which sets its timers. */
  start(): void;
  onConnected(peer: Did): void;
  onDisconnected(peer: Did): void;
  isConnected(peer: Did): boolean;
  /** Handles a peer's message that subscribes, unsubscribes, or answers this node's subscription. */
  receive(peer: Did, message: SubscriptionMessage): void;
  /**
   * Starts the gossip of a newly opened topic, and subscribes to the topic. The caller must first add that gossip to
   * `gossips`.
   */
  onTopicOpened(topic: Topic): void;
  /** Ends the subscriptions to a closed topic. The caller must first remove the topic's gossip from `gossips`. */
  onTopicClosed(topic: Topic): void;
  subscribers(topic: Topic): readonly Did[];
  /** Checks the peers' right to read again: see `Subscriptions.review`. */
  review(): void;
}

export const createTopicPeers = (options: TopicPeersOptions): TopicPeers => {
  const { gossips, trust, host, send, perform, remembered, onBarred, onRefused } = options;
  const peers = new Set<Did>();

  /** Passes an input to a topic's gossip, and performs the resulting effects. */
  const run = (topic: Topic, input: (gossip: Gossip, now: number) => readonly Effect[]): void =>
    perform(topic, input(gossipOf(gossips, topic), host.monotonic()));

  const subscriptions = createSubscriptions({
    topics: () => [...gossips.keys()],
    trust,
    after: host.after,
    send,
    remembered,
    onBarred,
    onRefused,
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
    repeatRefused: subscriptions.repeatRefused,
  };
};
