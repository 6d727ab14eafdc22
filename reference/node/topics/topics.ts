/**
 * Assembles the part of the node that manages its topics (sets of records that nodes share), and the peers that take
 * part in each. Some topics are always open. The operator opens others: for the members, for everybody, for chosen
 * readers, or for this node only.
 *
 *   gossips.ts                   the gossip of each open topic
 *   topic-peers.ts               which peers join and leave each topic
 *   open-topics.ts               opens and closes a topic while the node runs
 *   policies.ts                  which topics there are, and their rules
 *   private/private-topics.ts    topics that only their readers can find
 *   private/named.ts             translates the names that people use into the hashes that nodes use
 *   coordination.ts              the state of the topics that a snapshot stores
 */
import type { Effect } from '#contracts/effects.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Host } from '#contracts/host.ts';
import { TRUST_TOPIC, type Did, type Topic } from '#contracts/identifiers.ts';
import { WAITING_POLICY, WAITING_TOPIC } from '#contracts/joining.ts';
import type { Node } from '#contracts/node.ts';
import type { Records } from '#contracts/records.ts';
import type { CoordinationState, SnapshotStore } from '#contracts/snapshot.ts';
import type { TopicPolicy } from '#contracts/topics.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import type { Access } from '../access/access.ts';
import type { Author } from '../authoring/author.ts';
import type { Publish } from '../authoring/publisher.ts';
import type { SigningGuard } from '../authoring/signing-guard.ts';
import type { EffectRunner } from '../durable/effect-runner.ts';
import type { RecordStore } from '../durable/record-store.ts';
import { createSnapshotter, type Snapshotter } from '../durable/snapshotter.ts';
import type { Events } from '../operator/events.ts';
import type { Queries } from '../operator/queries.ts';
import type { Sending } from '../peers/sending.ts';
import { createCoordination, othersIn } from './coordination.ts';
import { createOpenTopics, type OpenTopics } from './open-topics.ts';
import type { Policies } from './policies.ts';
import { createNamed, type NamedTopics } from './private/named.ts';
import { createPrivateTopics, type PrivateTopics } from './private/private-topics.ts';
import type { PrivateStorage } from './private/storage.ts';
import { createTopicPeers, type TopicPeers, type TopicPeersOptions } from './topic-peers.ts';

export interface TopicsOptions extends Pick<TopicPeersOptions, 'onBarred' | 'onRefused'> {
  readonly self: Did;
  readonly host: Pick<Host, 'after' | 'monotonic' | 'log'>;
  readonly lastSnapshot: CoordinationState | undefined;
  /** Stores the next snapshots. If it is undefined, none are made. */
  readonly snapshots: SnapshotStore | undefined;
  readonly records: Pick<Records, 'open'>;
  readonly store: Pick<RecordStore, 'read' | 'ownTip' | 'forget' | 'marks' | 'recall'>;
  readonly trust: TrustLayer & Access;
  readonly policies: Policies;
  readonly gossipFor: (policy: TopicPolicy) => Gossip;
  readonly gossips: Map<Topic, Gossip>;
  readonly privateStorage: PrivateStorage;
  readonly effectRunner: Pick<EffectRunner, 'perform' | 'write' | 'forget' | 'afterEachStep'>;
  /** The peers that are connected at the moment. */
  readonly peers: () => readonly Did[];
  readonly sending: Sending;
  readonly events: Pick<Events, 'emit' | 'count'>;
  readonly guard: Pick<SigningGuard, 'beforeRemoteEffects'>;
  readonly author: Pick<Author, 'write'>;
  readonly publish: Publish;
  /** Publishes a note in a topic that is not private. */
  readonly publishNote: Node['publish'];
  readonly queries: Pick<Queries, 'said' | 'topics' | 'knowledge'>;
}

export interface Topics {
  readonly topicPeers: TopicPeers;
  readonly openTopics: OpenTopics;
  readonly privateTopics: PrivateTopics;
  readonly named: NamedTopics;
  readonly coordination: Node['coordination'];
  readonly snapshotter: Snapshotter;
  /** Performs the effects that a peer has caused. The signing guard (`authoring/signing-guard.ts`) sees them first. */
  readonly performRemote: (topic: Topic, effects: readonly Effect[]) => void;
}

export const createTopics = (options: TopicsOptions): Topics => {
  const { self, host, lastSnapshot, snapshots, records, store, trust, policies } = options;
  const { gossipFor, gossips, privateStorage, effectRunner, peers, sending, events } = options;
  const { guard, author, publish, publishNote, queries } = options;

  // This part tracks which peers take part in each topic.
  const performRemote: Topics['performRemote'] = (topic, effects) => {
    guard.beforeRemoteEffects(effects);
    effectRunner.perform(topic, effects);
  };
  const topicPeers = createTopicPeers({
    host,
    gossips,
    trust,
    send: sending.send,
    perform: performRemote,
    onBarred: options.onBarred,
    onRefused: options.onRefused,
    onAsked(asked): void {
      if (asked.includes(WAITING_TOPIC)) named.open(WAITING_POLICY, 'everybody');
    },
    remembered: lastSnapshot && othersIn(lastSnapshot, self),
  });

  // This part tracks which topics are open. Each change goes into a snapshot.
  const { unsaved } = privateStorage;
  const coordination = createCoordination({ self, policies, gossips, store, topicPeers, unsaved });
  const { count, emit } = events;
  const snapshotter = createSnapshotter({ host, snapshots, state: coordination, count });
  const openTopics = createOpenTopics({
    host,
    policies,
    gossips,
    gossipFor,
    store,
    effectRunner,
    topicPeers,
    onChange: snapshotter.markDirty,
  });

  // This part runs the private topics, and resolves their names.
  const privateTopics = createPrivateTopics({
    self,
    host,
    privateStorage,
    records,
    trust,
    policies,
    gossips,
    topicPeers,
    openTopics,
    peers,
    emit,
    read: store.read,
    send: sending.sendFragmented,
    write: effectRunner.write,
    note: (topic, text, before) =>
      publish(topic, () => {
        before();
        return author.write('icn/note/1', topic, { text });
      }),
  });
  effectRunner.afterEachStep(TRUST_TOPIC, privateTopics.removeDistrusted);
  const named = createNamed({
    self,
    host,
    trust,
    policies,
    privateStorage,
    privateTopics,
    openTopics,
    publishNote,
    queries,
  });

  return { topicPeers, openTopics, privateTopics, named, coordination, snapshotter, performRemote };
};
