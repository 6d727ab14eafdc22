/**
 * The node: layers that decide, and around them a store, links to peers, and an operator who asks.
 *
 * `createNode` makes a node in stages. Each stage gets the ones above it. The host and the layers are arguments:
 * the simulator passes another host, and a learner passes a layer of a lab.
 *
 * One payment, from `npm run node pay` on Bob's node to a balance on Alice's:
 *
 *   operations/payments/pay-command.ts  reads the words, and sends them to Bob's running node
 *   operations/payments/pay.ts          turns names and amounts into DIDs and minor units, and calls `pay`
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
import type { Host } from '#contracts/host.ts';
import type { Node } from '#contracts/node.ts';
import type { Search } from '#contracts/surroundings.ts';
import { asJson } from '#contracts/records.ts';
import { createDecisions } from './currencies/decisions.ts';
import { createFollowing } from './currencies/following.ts';
import { createLife } from './lifecycle.ts';
import { remember } from './startup.ts';
import { createImporting } from './operator/importing.ts';
import { createMetering } from './operator/counters.ts';
import { observeNode } from './operator/gauges.ts';
import { createNodeQuarantine } from './operator/quarantine.ts';
import { createQuestions } from './operator/queries.ts';
import type { NodeOptions } from './options.ts';
import { createOwn } from './authoring/authoring.ts';
import { createPeers } from './peers/peers.ts';
import { createTopics } from './topics/topics.ts';
import { createOutput } from './output.ts';

/** Opens the store, reads back what it holds and checks it. Rejects with Faults of the store. */
export const createNode = async (given: NodeOptions): Promise<Node> => {
  const metering = createMetering(given.signer.did, given.host);
  // A spread would lose what a wrapped host inherits.
  const metered = { store: metering.store(given.host.store) };
  const options = { ...given, host: Object.assign(Object.create(given.host) as Host, metered) };

  // The layers, each with the layers that it needs, and what they knew when this node stopped.
  const { stack, memory } = await remember(options);
  // Performs what the layers decide: first the store, then the network.
  const output = createOutput(options, stack, memory, metering);
  // Signs records with the key of this node.
  const own = createOwn(options, stack, memory, output);
  // Answers the operator, and opens topics.
  const questions = createQuestions({
    ...stack,
    gossips: memory.gossips,
    latestNow: () => own.clocks.possible().latest,
  });
  const topics = createTopics(options, stack, memory, output, own, questions);
  // Opens the ledgers of currencies that the stewards add.
  const following = createFollowing({
    ...stack,
    ...memory,
    ...output,
    host: options.host,
    founding: options.network.genesis,
    topicPeers: topics.topicPeers,
    watch: output.telling.watch,
    changed: topics.keeper.changed,
  });
  // Links to peers. Their messages need everything above.
  const { peering, foreigners } = createPeers(options, stack, memory, output, own, topics);

  const life = createLife(options, output, own, topics, peering);
  const { performer, telling } = output;
  const { host, network, signer, snapshots } = options;
  const { gossips, attestations } = memory;
  const { ledger, council, trust } = stack;
  observeNode({
    telemetry: host.telemetry,
    gossips,
    ledger,
    council,
    peers: output.peers,
    quarantined: () => stack.quarantine.count(host.now()),
    draws: (peer) => output.allowances.left(host.monotonic(), peer),
  });

  // Records whose ancestors were lost try to enter again. They may have to wait for them.
  for (const [topic, gossip] of gossips) {
    const records = memory.aside.filter((record) => record.topic === topic).map(asJson);
    if (records.length > 0) performer.perform(topic, gossip.import(host.monotonic(), records));
  }

  let search: Search | undefined;

  return {
    did: signer.did,
    isDid: stack.isDid,
    get network() {
      return { ...network, genesis: following.genesis() };
    },
    currencies: following.currencies,
    follow: following.follow,
    decisions: createDecisions({
      ...stack,
      founding: network.genesis,
      gossips,
    }),
    get address() {
      return life.address();
    },
    start(listen, known) {
      own.guard.begin();
      output.pointKeeper.begin();
      return life.start(listen, known);
    },
    stop: life.stop,

    ...own.statements,
    council: own.steward,
    freeze: own.freeze,
    home: own.guard.view,
    isChecking: output.pointKeeper.isChecking,
    check: output.pointKeeper.check,
    claim: own.guard.claim,
    trust: (peer) => attestations.view(peer),
    trusted: () => trust.trusted().map((peer) => attestations.view(peer)),

    ...questions,
    ...topics.named,
    ...createNodeQuarantine({ ...stack, ...performer, host, gossips }),
    balances: (topic) => ledger.balances(topic),
    credit: (topic, account) => ledger.credit(topic, account),
    verdict: (id) => ledger.verdict(id),
    imported: createImporting({
      host,
      gossips,
      currencies: following.currencies,
      performed(topic, effects) {
        own.guard.bringing(effects);
        return performer.performed(topic, effects);
      },
    }),

    snapshots,
    coordination: topics.coordination,
    async keep() {
      await topics.privateTopics.saved();
      await topics.keeper.keep();
    },

    telemetry: host.telemetry,
    watch: telling.watch,
    counters: telling.counters,

    peers: peering.peers,
    meet: peering.add,
    lose: peering.drop,
    unlike(did, address) {
      // Somebody else may claim to be a peer that this node is linked with.
      if (peering.peers().some((peer) => peer.did === did)) return;
      foreigners.meet({ did, address, proven: false, side: 'dialler', network: undefined });
    },
    searching(now) {
      if (JSON.stringify(now) === JSON.stringify(search)) return;
      search = now;
      telling.tell({ event: 'searching', search: now });
    },
    get search() {
      return search;
    },
    foreigners: foreigners.list,
    dials: peering.dials,
    clock: own.clocks.view,
    now: () => own.clocks.possible().earliest,
    dated(entry) {
      const { timestamp } = stack.store.read(entry)!;
      return { timestamp, cause: own.clocks.dateCause(timestamp) };
    },
    cut: peering.cut,
    heal: peering.heal,
    get cutPeers() {
      return peering.cutPeers;
    },
  };
};
