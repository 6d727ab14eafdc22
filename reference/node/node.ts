/**
 * The node: layers that decide, and around them a store, links to peers, and an operator.
 *
 * `createNode` makes the parts of a node in six stages, and each call lists all that its part gets. The host and the
 * layers are arguments: the simulator passes another host, and a learner passes a layer of a lab.
 *
 * One payment, from `npm run node pay` on Bob's node to a balance on Alice's:
 *
 *   commands/node/payments/             parses the command, and sends it to Bob's running node
 *   operations/payments/pay.ts          turns names and amounts into DIDs and minor units, and calls `pay`
 *   api.ts                              shows which part serves `pay`, and each other member of a node
 *   authoring/statements.ts             chooses what to sign, and the topic
 *   authoring/publisher.ts              waits until the node knows all records that Bob's key has signed. If two
 *                                       records had one number, Bob's account would stop
 *   authoring/author.ts                 signs the payment as a record, if Bob's own ledger accepts it
 *   layers/gossip/gossip.ts             `publish` turns the record into effects: store, deliver, broadcast
 *   durable/effect-runner.ts            performs the effects. To deliver an entry is to add it to the ledger, which
 *                                       gives the new balances. All writes are collected
 *   durable/steps.ts                    commits the writes together, and only then sends messages
 *   durable/acknowledging.ts            notes each commit outside of the store too, so that a later loss is noticed
 *   peers/announce-batcher.ts           joins announcements that follow each other closely
 *   peers/sending.ts                    encodes the message as frames, for peers that may read the topic
 *
 *   host/transport/stream-link.ts       bytes arrive on Alice's node
 *   peers/session.ts                    cuts them into messages. The peer has proven its DID before (Hello)
 *   topics/receiving.ts                 checks that the topic is open, and that the peer is within its limits
 *   layers/gossip/gossip.ts             `receive` checks each record and turns it into effects again. They are
 *                                       performed as above, and Alice's ledger has the new balances
 */
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { asJson } from '#contracts/records.ts';
import { createApi } from './api.ts';
import { createAuthoring } from './authoring/authoring.ts';
import { createDecisions } from './currencies/decisions.ts';
import { createFollowing } from './currencies/following.ts';
import { createDelivery } from './delivery/delivery.ts';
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

/** Reads back what the store holds, checks it, and makes a node of it. Rejects with Faults of the store. */
export const createNode = async (options: NodeOptions): Promise<Node> => {
  const { network, signer, layers, settings, commandLines, notes, snapshots } = options;
  const self = signer.did;
  const { host, counters } = withMetrics(options.host, self);

  // 1. The layers, with what they knew when this node stopped.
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
  const { ledger, council, trust, quarantine } = stack;
  const { gossips, attestations } = restored;

  // 2. Output: what the layers decide goes first to the store, and then to the network.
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

  // 3. Authoring: signs records with the key of this node. Their dates depend on the clocks of peers too.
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
    trust,
    reconciliation,
    gossips,
    attestations,
    clocks,
    home,
    effectRunner,
    whenOwnChecked: resumePointWriter.whenOwnChecked,
    peers,
    send: sending.send,
    emit: events.emit,
  });

  // 4. Topics: what they hold, which ones are open, and who takes part. Each added currency is a topic too.
  const queries = createQueries({
    content,
    records,
    store,
    policies,
    reconciliation,
    ledger,
    council,
    gossips,
    history: stack.history,
    createLedgerAndCouncil: stack.createLedgerAndCouncil,
    latestNow: () => clocks.possible().latest,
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

  // 5. Peers: links, the messages that arrive on them, and what those show about the delivery of own payments.
  const delivery = createDelivery({
    self,
    host,
    content,
    gossips,
    ledger,
    council: steward,
    read: store.read,
    ownEnd: store.ownEnd,
    currencies: following.currencies,
    effectRunner,
    topicPeers,
    peers,
    watch: events.watch,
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
    certificates: () => council.accepted.length,
    listening: (): string | undefined => lifecycle.address(),
    write: effectRunner.write,
  });

  // 6. The operator: starts and stops the node, watches it, and gives it orders.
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

  // Stored records whose ancestors were lost try to enter again. They may have to wait for them.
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
