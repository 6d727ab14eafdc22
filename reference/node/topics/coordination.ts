/**
 * Coordination: what a snapshot stores about the open topics: their policies, their subscribers, and how many records
 * of each author are known.
 */
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import type { CoordinationState } from '#contracts/snapshot.ts';
import { isPrivate, type TopicPolicy } from '#contracts/topics.ts';
import type { RecordStore } from '../durable/record-store.ts';
import type { Policies } from './policies.ts';
import { gossipOf, type Gossips } from './gossips.ts';
import type { TopicPeers } from './topic-peers.ts';

export interface CoordinationOptions {
  readonly self: Did;
  readonly policies: Pick<Policies, 'all'>;
  readonly gossips: Gossips;
  readonly store: Pick<RecordStore, 'ownTip'>;
  readonly topicPeers: Pick<TopicPeers, 'subscribers'>;
  /** Policies of private topics from a snapshot of an earlier program, until `private/storage.ts` has them. */
  readonly unsaved: () => readonly TopicPolicy[];
}

/** The subscribers of each topic in a snapshot, without this node. */
export const othersIn = (
  { subscriptions }: CoordinationState,
  self: Did,
): CoordinationState['subscriptions'] =>
  Object.fromEntries(
    Object.entries(subscriptions).map(([topic, dids]) => [
      topic,
      dids.filter((did) => did !== self),
    ]),
  );

/** The state at this moment, for the next snapshot. */
export const createCoordination = (options: CoordinationOptions): Node['coordination'] => {
  const { self, policies, gossips, store, topicPeers } = options;

  /** All topics except private ones, which `private/storage.ts` stores, and the addresses, which each start opens or not. */
  const snapshotted = (): readonly TopicPolicy[] =>
    policies.all().filter(({ topic }) => !isPrivate(topic) && topic !== ADDRESS_TOPIC);

  /** The values of those topics that have one. */
  const byTopic = <Value>(valueOf: (topic: Topic) => Value | undefined) =>
    Object.fromEntries(
      snapshotted().flatMap(({ topic }): [Topic, Value][] => {
        const value = valueOf(topic);
        return value === undefined ? [] : [[topic, value]];
      }),
    );

  /** How many records of each author are known. Own records may have left the topic, so `ownTip` counts for them. */
  const clockOf = (topic: Topic): CoordinationState['clocks'][Topic] => {
    const clock = new Map(gossipOf(gossips, topic).knowledge.clock());
    const tip = store.ownTip(topic);
    if (tip) clock.set(self, tip.sequence);
    return Object.fromEntries(clock);
  };

  return () => ({
    owner: self,
    topics: [...snapshotted(), ...options.unsaved()],
    subscriptions: byTopic((topic) => [self, ...topicPeers.subscribers(topic)].sort()),
    clocks: byTopic(clockOf),
    ownTips: byTopic((topic) => store.ownTip(topic)),
  });
};
