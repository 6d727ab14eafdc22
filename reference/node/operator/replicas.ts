/**
 * Collects what a node knows about the replicas of each topic: its own, and those of its peers
 * (`contracts/replicas.ts`).
 */
import { Fault } from '#contracts/faults.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Host } from '#contracts/host.ts';
import type { Did, Topic } from '#contracts/identifiers.ts';
import type { Knowledge } from '#contracts/knowledge.ts';
import { ADDRESS_TOPIC } from '#contracts/peer-exchange.ts';
import type { SignedRecord } from '#contracts/records.ts';
import type { NodeReplicas, PeerReplica, PeerVector, Replica } from '#contracts/replicas.ts';
import type { Trust } from '#contracts/trust.ts';
import { isPartial } from '#reference/layers/shared/partial-digest.ts';
import type { Delivery } from '../delivery/delivery.ts';
import type { Holding } from '../delivery/holdings.ts';
import type { RecordStore } from '../durable/record-store.ts';
import type { Throttles } from '../peers/throttles.ts';
import type { Gossips } from '../topics/gossips.ts';
import { isDurable } from '../topics/policies.ts';
import type { Registry } from '../topics/private/registry.ts';
import type { TopicPeers } from '../topics/topic-peers.ts';

export interface ReplicasOptions {
  readonly host: Pick<Host, 'monotonic'>;
  readonly gossips: Gossips;
  readonly read: RecordStore['read'];
  readonly trust: Pick<Trust, 'mayRead' | 'mayPublish'>;
  readonly registry: Pick<Registry, 'byTopic'>;
  readonly topicPeers: Pick<TopicPeers, 'subscription'>;
  readonly throttles: Pick<Throttles, 'msAgo'>;
  readonly delivery: Pick<Delivery, 'holdings' | 'probe'>;
}

export const createReplicas = (options: ReplicasOptions): NodeReplicas['replicas'] => {
  const { host, gossips, trust, registry, topicPeers, throttles, delivery } = options;
  const { holdings } = delivery;

  const vectorOf = (knowledge: Knowledge, holding: Holding): PeerVector => {
    const own = knowledge.clock();
    const isCaughtUp = holdings.isCaughtUp(holding);
    const isSame = isCaughtUp && knowledge.tips().every(({ id }) => holdings.holds(holding, id));
    const isWhole = isSame && isDurable(holding.topic);
    const clock = isWhole ? own : holdings.clockOf(holding);
    const hasSameCounters =
      clock.size === own.size && [...own].every(([author, count]) => clock.get(author) === count);
    return {
      clock,
      ageMs: host.monotonic() - holding.receivedAtMs,
      isPartial: !isWhole && isPartial(holding.digest),
      hasOtherBranch: hasSameCounters && !isSame && isDurable(holding.topic),
    };
  };

  const holds = (knowledge: Knowledge, holding: Holding, record: SignedRecord): boolean => {
    const { id, author, sequence } = record;
    // A non-durable topic deletes old records, so a peer that holds a later record may still lack this one.
    const isChain = isDurable(holding.topic) && !knowledge.forked().includes(author);
    const proofs = isChain ? knowledge.run(author, sequence, Infinity) : [id];
    return knowledge.has(id) && proofs.some((each) => holdings.holds(holding, each));
  };

  const peerReplica = (knowledge: Knowledge, topic: Topic, peer: Did): PeerReplica => {
    const holding = holdings.last(peer, topic);
    return {
      vector: holding && vectorOf(knowledge, holding),
      mayRead: trust.mayRead(topic, peer),
      subscription: topicPeers.subscription(peer, topic),
      throttledMsAgo: throttles.msAgo(peer, topic),
      holds: (record) => holding !== undefined && holds(knowledge, holding, record),
    };
  };

  const replicaOf = (topic: Topic, gossip: Gossip): Replica => ({
    name: registry.byTopic(topic)?.name ?? topic,
    opener: registry.byTopic(topic)?.opener,
    isDurable: isDurable(topic),
    knowledge: gossip.knowledge,
    read(id) {
      const record = options.read(id);
      if (record) return record;
      throw new Fault('store_inconsistent', `record ${id} is in the index, but not in the store`);
    },
    waiting: () => gossip.waitingRecords?.() ?? [],
    waitingCount: gossip.waiting().records,
    mayPublish: (author) => trust.mayPublish(topic, author),
    at: (peer) => peerReplica(gossip.knowledge, topic, peer),
    probe: (id, peers, timeoutMs) => delivery.probe(topic, id, peers, timeoutMs),
  });

  return () =>
    [...gossips]
      .filter(([topic]) => topic !== ADDRESS_TOPIC)
      .map(([topic, gossip]) => replicaOf(topic, gossip));
};
