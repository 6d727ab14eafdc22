/** Opens, changes and closes topics while the node runs. */
import type { Gossip } from '#contracts/gossip.ts';
import type { Host, Write } from '#contracts/host.ts';
import type { Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import type { Outcome } from '#contracts/outcome.ts';
import type { TopicOpenStatus, TopicPolicy } from '#contracts/topics.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { Policies } from './policies.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { recall } from '../durable/restore.ts';
import { gossipOf } from './gossips.ts';
import type { TopicPeers } from './topic-peers.ts';

export interface OpenTopicsOptions {
  readonly host: Pick<Host, 'monotonic' | 'log'>;
  readonly policies: Policies;
  readonly gossips: Map<Topic, Gossip>;
  readonly gossipFor: (policy: TopicPolicy) => Gossip;
  readonly store: Pick<RecordStore, 'forget' | 'marks' | 'recall'>;
  readonly effectRunner: Pick<EffectRunner, 'forget' | 'write'>;
  readonly topicPeers: Pick<TopicPeers, 'onTopicOpened' | 'onTopicClosed' | 'review'>;
  /** Called when the list of open topics has changed. */
  readonly onChange: () => void;
}

export interface OpenTopics extends Pick<Node, 'close'> {
  open(policy: TopicPolicy): Outcome<void, TopicOpenStatus>;
  /**
   * Opens a topic without the checks and limits that apply to the operator. The caller must make sure that the topic is
   * not open.
   */
  begin(policy: TopicPolicy): void;
  /**
   * Gives an open topic another policy, and keeps its records. Peers join or leave it at once. Its gossip gets a new
   * retention only at the next start.
   */
  change(policy: TopicPolicy): void;
  /** Closes a topic and deletes its records. The caller must make sure that the topic is open. */
  end(topic: Topic): void;
}

export const createOpenTopics = (options: OpenTopicsOptions): OpenTopics => {
  const { host, policies, gossips, store, effectRunner, topicPeers, onChange } = options;

  /**
   * Commits writes without waiting for them. If they are lost, a later start finds the data that they should have
   * deleted.
   */
  const write = (writes: readonly Write[]): void => {
    if (writes.length > 0) effectRunner.write(writes).catch(() => undefined);
  };

  const begin: OpenTopics['begin'] = (policy) => {
    policies.put(policy);
    const gossip = options.gossipFor(policy);
    // The store may still have records of this topic, if a damaged snapshot lost the topic and it was never closed.
    write(recall(store, policy.topic, gossip));
    gossips.set(policy.topic, gossip);
    host.log('info', 'topic_opened', { ...policy });
    topicPeers.onTopicOpened(policy.topic);
    onChange();
  };

  const end: OpenTopics['end'] = (topic) => {
    policies.drop(topic);
    const { knowledge } = gossipOf(gossips, topic);
    const marks = new Map([...knowledge.clock().keys()].map((author) => [author, undefined]));
    write([...knowledge.ordered().flatMap(store.forget), ...store.marks(topic, marks)]);
    gossips.delete(topic);
    effectRunner.forget(topic);
    topicPeers.onTopicClosed(topic);
    host.log('info', 'topic_closed', { topic });
    onChange();
  };

  return {
    begin,
    end,
    change(policy) {
      policies.put(policy);
      host.log('info', 'topic_opened', { ...policy });
      topicPeers.review();
      onChange();
    },
    open(policy) {
      const outcome = policies.objection(policy) ?? policies.admit(host.monotonic());
      if (outcome.ok) begin(policy);
      return outcome;
    },
    close(topic) {
      const isOpen = policies.mayClose(topic);
      if (isOpen) end(topic);
      return isOpen;
    },
  };
};
