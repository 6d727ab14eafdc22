/**
 * Collects the state that the node's snapshot stores about open topics: their policies, their subscribers, and how many
 * records of each author are known.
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
  /**
   * The policies of private topics that an earlier version left in a snapshot, and that `private/storage.ts` has not
   * saved.
   */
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

/** Makes the function that returns the current state, for the next snapshot. */
export const createCoordination = (options: CoordinationOptions): Node['coordination'] => {
  const { self, policies, gossips, store, topicPeers } = options;

  /**
   * The policies that go into a snapshot. Private topics are left out, because `private/storage.ts` stores them. The
   * address topic is left out too, because the node decides at each start whether to open it.
   */
  const snapshotted = (): readonly TopicPolicy[] =>
    policies.all().filter(({ topic }) => !isPrivate(topic) && topic !== ADDRESS_TOPIC);

  /** Maps each topic of the snapshot to its value, and leaves out the topics without one. */
  const byTopic = <Value>(valueOf: (topic: Topic) => Value | undefined) =>
    Object.fromEntries(
      snapshotted().flatMap(({ topic }): [Topic, Value][] => {
        const value = valueOf(topic);
        return value === undefined ? [] : [[topic, value]];
      }),
    );

  /**
   * The version vector of a topic. This node's own records may have been deleted from the topic, so their count comes
   * from `ownTip`.
   */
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
