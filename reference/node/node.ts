/**
 * Assembles the reference node. Its layers make the decisions, and the parts around them connect the layers to a store,
 * to peers and to the operator.
 *
 * `createNode` makes the parts in six stages, and each call lists all dependencies of its part. The host (clock, disk
 * and network) and the layers are arguments: the simulator passes another host, and a learner passes a layer of a lab.
 *
 * The path of one payment, from `npm run node pay` on Bob's node to a balance on Alice's:
 *
 *   commands/node/payments/             parses the command, and sends it to Bob's running node
 *   operations/payments/pay.ts          turns names and amounts into DIDs and minor units, and calls `pay`
 *   api.ts                              shows which part implements `pay`, and each other method of a node
 *   authoring/statements.ts             chooses what to sign, and the topic
 *   authoring/publisher.ts              waits until the node knows all records that Bob's key has signed. Two records
 *                                       with one sequence number would be a fork, and would block Bob's account
 *   authoring/author.ts                 signs the payment as a record, if Bob's own ledger accepts it
 *   layers/gossip/gossip.ts             `publish` turns the record into effects: store, deliver, broadcast
 *   durable/effect-runner.ts            performs the effects. Delivering an entry adds it to the ledger, which
 *                                       computes the new balances. All writes are collected
 *   durable/steps.ts                    commits the writes together, and only then sends messages
 *   durable/acknowledging.ts            also records each commit outside the store, so that a later loss is detected
 *   peers/announce-batcher.ts           batches announcements that follow each other closely
 *   peers/sending.ts                    encodes the message as frames, for peers that may read the topic
 *
 *   host/transport/stream-link.ts       receives the bytes on Alice's node
 *   peers/session.ts                    splits them into messages. The peer has proven its DID in the handshake
 *   topics/receiving.ts                 checks that the topic is open, and that the peer is within its limits
 *   layers/gossip/gossip.ts             `receive` checks each record and turns it into effects again. They are
 *                                       performed as above, and Alice's ledger has the new balances
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { asJson } from '#contracts/records.ts';
import type { DialView } from '#contracts/surroundings.ts';
import { createReplacedKeys } from './access/replaced-keys.ts';
import { createApi } from './api.ts';
import { createAuthoring } from './authoring/authoring.ts';
import { createDecisions } from './currencies/decisions.ts';
import { createFollowing } from './currencies/following.ts';
import { createDelivery } from './delivery/delivery.ts';
import type { Holding } from './delivery/holdings.ts';
import { createFeed } from './feed/feed.ts';
import { createLifecycle } from './lifecycle.ts';
import { withMetrics } from './operator/counters.ts';
import { registerGauges } from './operator/gauges.ts';
import { createImporting } from './operator/importing.ts';
import { createNodeQuarantine } from './operator/quarantine.ts';
import { createQueries } from './operator/queries.ts';
import { createReplicas } from './operator/replicas.ts';
import type { NodeOptions } from './options.ts';
import { createOutput } from './output.ts';
import { createPeerExchange } from './peer-exchange/peer-exchange.ts';
import { createClocks } from './peers/clocks.ts';
import { createPeers } from './peers/peers.ts';
import { restoreStack } from './startup.ts';
import { createTopics } from './topics/topics.ts';

/**
 * Reads and checks the store, and makes a node from it. Rejects with a `Fault` if the store cannot be used. The node
 * does not listen until the caller calls `start`.
 */
export const createNode = async (options: NodeOptions): Promise<Node> => {
  const { network, signer, layers, settings, commandLines, notes, snapshots } = options;
  const self = signer.did;
  const { host, counters } = withMetrics(options.host, self);

  // 1. Layers: they are restored to the state that they had when this node stopped.
  const { stack, restored } = await restoreStack({
    host,
    network,
    signer,
    layers,
    settings,
    commandLines,
    notes,
    verify: options.verify,
    coordination: options.coordination,
  });
  const { content, frames, records, store, policies, reconciliation } = stack;
  const { ledger, council, membership, trust, quarantine } = stack;
  const { gossips, attestations } = restored;

  // 2. Output: the effects of the layers go first to the store, and then to the network.
  const output = createOutput({
    self,
    host,
    counters,
    notes,
    pageRecords: options.pageRecords,
    content,
    frames,
    store,
    ledger,
    council,
    trust,
    quarantine,
    gossips,
    attestations,
    repairs: restored.repairs,
    point: restored.point,
  });
  const { effectRunner, resumePointWriter, events, sending, byteQuotas, home, peers } = output;

  // 3. Authoring: the node signs records with its key. Their timestamps also depend on the clocks of peers.
  const isStranger = (peer: Did): boolean => trust.classOf(peer) === 'Isolated';
  const clocks = createClocks({ host, isStranger, emit: events.emit });
  const { guard, ownChain, author, publish, statements, freeze, steward } = createAuthoring({
    host,
    network,
    signer,
    settings,
    commandLines,
    records,
    unsigned: stack.unsigned,
    store,
    ledger,
    council,
    membership,
    trust,
    reconciliation,
    gossips,
    attestations,
    clocks,
    home,
    effectRunner,
    whenOwnChecked: resumePointWriter.whenOwnChecked,
    lastDigests: (): readonly Holding[] => delivery.holdings.all(),
    awaitedPeers: options.awaitedPeers,
    dials: (): readonly DialView[] => peering.dials(),
    peers,
    send: sending.send,
    emit: events.emit,
  });

  // 4. Topics: their records, which ones are open, and which peers take part. Each added currency is a topic too.
  const queries = createQueries({
    content,
    records,
    store,
    policies,
    reconciliation,
    ledger,
    council,
    gossips,
    histories: stack.histories,
    createLedgerAndCouncil: stack.createLedgerAndCouncil,
    latestNow: () => clocks.possible().latest,
  });
  const replacedKeys = createReplacedKeys({
    host,
    council,
    membership,
    gossips,
    gossipFor: stack.gossipFor,
    read: store.read,
    perform: effectRunner.perform,
    sendUnchecked: sending.sendUnchecked,
  });
  const topics = createTopics({
    self,
    host,
    lastSnapshot: options.coordination,
    snapshots,
    records,
    store,
    trust,
    policies,
    gossipFor: stack.gossipFor,
    gossips,
    privateStorage: restored.privateStorage,
    effectRunner,
    peers,
    sending,
    events,
    guard,
    author,
    publish,
    publishNote: statements.publish,
    queries,
    onBarred(topic, peer): void {
      if (replacedKeys.serves(topic, peer)) replacedKeys.offer(peer);
    },
    onRefused: (topic, peer): void => delivery.onRefused(topic, peer),
  });
  const { topicPeers, privateTopics, snapshotter } = topics;
  const following = createFollowing({
    host,
    founding: network.genesis,
    council,
    ledger,
    gossips,
    unfollowed: restored.unfollowed,
    addedLedgers: restored.addedLedgers,
    effectRunner,
    topicPeers,
    watch: events.watch,
    onChange: snapshotter.markDirty,
  });

  // 5. Peers: connections, incoming messages, and what these show about the delivery of this node's payments.
  const delivery = createDelivery({
    self,
    host,
    content,
    gossips,
    ledger,
    council: steward,
    trust,
    read: store.read,
    ownEnd: store.ownEnd,
    currencies: following.currencies,
    effectRunner,
    topicPeers,
    peers,
    watch: events.watch,
    isMember: () => membership(self) === 'member',
    isRecovering: () => guard.view().objection?.status === 'home_copied',
    tracksDelivery: options.tracksDelivery ?? false,
  });
  const { peering, foreigners, throttles } = createPeers({
    host,
    network: network.id,
    signer,
    settings,
    counters,
    content,
    frames,
    records,
    trust,
    isStranger,
    gossips,
    sessions: output.sessions,
    home,
    conductReports: output.conductReports,
    byteQuotas,
    pacing: output.pacing,
    send: sending.send,
    effectRunner,
    events,
    clocks,
    guard,
    ownChain,
    topicPeers,
    privateTopics,
    holdings: delivery.holdings,
    replacedKeys,
    performRemote: topics.performRemote,
  });
  const peerExchange = createPeerExchange({
    self,
    host,
    trust,
    gossips,
    store,
    openTopics: topics.openTopics,
    topicPeers,
    peering,
    peers,
    author,
    publish,
    listening: (): string | undefined => lifecycle.address(),
    write: effectRunner.write,
  });

  // 6. Operator: the parts that start and stop the node, monitor it, and carry out commands.
  const lifecycle = createLifecycle({
    host,
    notes,
    events,
    effectRunner,
    resumePointWriter,
    clocks,
    guard,
    ownChain,
    steward,
    chain: council.chain,
    topicPeers,
    privateTopics,
    snapshotter,
    peering,
    peerExchange,
    delivery,
  });
  registerGauges({
    telemetry: host.telemetry,
    gossips,
    ledger,
    council,
    peers,
    quarantined: () => merges.quarantine.list().length,
    quotaLeft: (peer) => byteQuotas.left(host.monotonic(), peer),
  });
  const decisions = createDecisions({ founding: network.genesis, ledger, council, gossips });
  const { write, performAndWait } = effectRunner;
  const merges = createNodeQuarantine({ quarantine, ledger, host, gossips, write, performAndWait });
  const replicas = createReplicas({
    host,
    gossips,
    read: store.read,
    trust,
    registry: restored.privateStorage.registry,
    topicPeers,
    throttles,
    delivery,
  });
  const feed = createFeed({
    founding: network.genesis,
    content,
    store,
    gossips,
    ledger,
    council,
    whenDurable: () => write([]),
  });
  const importRecords = createImporting({
    host,
    gossips,
    currencies: following.currencies,
    performAndWait(topic, effects) {
      guard.beforeRemoteEffects(effects);
      return performAndWait(topic, effects);
    },
  });

  // Stored records whose ancestors were lost are imported again. They may have to wait for those ancestors.
  for (const [topic, gossip] of gossips) {
    const aside = restored.aside.filter((record) => record.topic === topic).map(asJson);
    if (aside.length > 0) effectRunner.perform(topic, gossip.import(host.monotonic(), aside));
  }

  return createApi({
    self,
    network,
    telemetry: host.telemetry,
    addressBook: options.addressBook,
    layerReport: options.layerReport,
    snapshots,
    isDid: stack.isDid,
    membership,
    store,
    ledger,
    trust,
    attestations,
    events,
    resumePointWriter,
    clocks,
    guard,
    statements,
    freeze,
    steward,
    queries,
    feed,
    named: topics.named,
    coordination: topics.coordination,
    privateTopics,
    snapshotter,
    following,
    decisions,
    peering,
    peerExchange,
    delivery,
    replicas,
    foreigners,
    lifecycle,
    merges,
    importRecords,
  });
};
