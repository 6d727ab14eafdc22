/**
 * Topics: the topics of this node, and who takes part in each. Some are always open. People open others, for everybody,
 * for some people, or for this node only.
 *
 *   gossips.ts                   the gossip of each open topic
 *   topic-peers.ts               which peers join and leave each topic
 *   open-topics.ts               opens and closes a topic while the node runs
 *   policies.ts                  which topics there are, and their rules
 *   private/private-topics.ts    topics that only their readers can find
 *   private/named.ts             people use the name of a topic, and nodes use a hash of it
 *   coordination.ts              what a snapshot stores about topics
 */
import type { Effect } from '#contracts/effects.ts';
import { TRUST_TOPIC, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { createKeeper, type Keeper } from '../durable/snapshotter.ts';
import type { Memory } from '../startup.ts';
import type { Questions } from '../operator/queries.ts';
import type { NodeOptions } from '../options.ts';
import type { Own } from '../authoring/authoring.ts';
import type { Stack } from '../stack.ts';
import type { Output } from '../output.ts';
import { createCoordination, othersIn } from './coordination.ts';
import { createOpenTopics } from './open-topics.ts';
import { createNamed, type Named } from './private/named.ts';
import { createPrivateTopics, type PrivateTopics } from './private/private-topics.ts';
import { createTopicPeers, type TopicPeers } from './topic-peers.ts';

export interface Topics {
  readonly topicPeers: TopicPeers;
  readonly privateTopics: PrivateTopics;
  readonly named: Named;
  readonly coordination: Node['coordination'];
  readonly keeper: Keeper;
  /** Performs what a peer's message led to. */
  readonly bring: (topic: Topic, effects: readonly Effect[]) => void;
}

export const createTopics = (
  { host, signer, coordination: before, snapshots }: NodeOptions,
  stack: Stack,
  { gossips, shelf }: Memory,
  { performer, peers, sending, telling }: Output,
  own: Own,
  questions: Questions,
): Topics => {
  const self = signer.did;
  const { tell, count } = telling;
  const bring: Topics['bring'] = (topic, effects) => {
    own.guard.bringing(effects);
    performer.perform(topic, effects);
  };
  const remembered = before && othersIn(before, self);
  const topicPeers = createTopicPeers({
    ...stack,
    host,
    gossips,
    send: sending.send,
    perform: bring,
    ...(remembered && { remembered }),
  });

  const given = { ...stack, self, host, gossips, topicPeers, performer };
  const coordination = createCoordination({ ...given, unsaved: shelf.unsaved });
  const keeper = createKeeper({ host, snapshots, state: coordination, count });
  const openTopics = createOpenTopics({ ...given, changed: keeper.changed });

  const forPrivate = {
    ...given,
    shelf,
    openTopics,
    peers,
    tell,
    read: stack.store.read,
    send: sending.sendInParts,
    write: performer.write,
    note: (topic: Topic, text: string, before: () => void) =>
      own.publish(topic, () => {
        before();
        return own.author.write('icn/note/1', topic, { text });
      }),
  };
  const privateTopics = createPrivateTopics(forPrivate);
  performer.follow(TRUST_TOPIC, privateTopics.removeFallen);
  const node = { ...own.statements, ...questions };
  const named = createNamed({ ...forPrivate, privateTopics, node });
  return { topicPeers, privateTopics, named, coordination, keeper, bring };
};
