/**
 * Builds the API of a node: connects each member of `Node` to the part that implements it. The members are documented
 * in `contracts/node.ts`.
 */
import type { NodeDelivery } from '#contracts/delivery.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { Network, Node } from '#contracts/node.ts';
import type { SnapshotStore } from '#contracts/snapshot.ts';
import type { Search } from '#contracts/surroundings.ts';
import type { Telemetry } from '#contracts/telemetry.ts';
import type { TrustLayer } from '#contracts/trust.ts';
import type { Attestations } from './authoring/attestations.ts';
import type { SigningGuard } from './authoring/signing-guard.ts';
import type { Statements } from './authoring/statements.ts';
import type { Following } from './currencies/following.ts';
import type { RecordStore } from './durable/record-store.ts';
import type { ResumePointWriter } from './durable/resume-point-writer.ts';
import type { Snapshotter } from './durable/snapshotter.ts';
import type { Lifecycle } from './lifecycle.ts';
import type { Events } from './operator/events.ts';
import type { Queries } from './operator/queries.ts';
import type { Clocks } from './peers/clocks.ts';
import type { Foreigners } from './peers/foreigners.ts';
import type { Peering } from './peers/peering.ts';
import type { NamedTopics } from './topics/private/named.ts';
import type { PrivateTopics } from './topics/private/private-topics.ts';

export interface ApiOptions {
  readonly self: Did;
  readonly network: Network;
  readonly telemetry: Telemetry;
  readonly addressBook: Node['addressBook'];
  readonly layerReport: Node['layerReport'];
  readonly snapshots: SnapshotStore | undefined;
  readonly isDid: Node['isDid'];
  readonly membership: Node['membership'];
  readonly store: Pick<RecordStore, 'read'>;
  readonly ledger: Pick<Ledger, 'balances' | 'shownBalances' | 'credit' | 'provided' | 'verdict'>;
  readonly trust: Pick<TrustLayer, 'trusted'>;
  readonly attestations: Pick<Attestations, 'view'>;
  readonly events: Pick<Events, 'emit' | 'watch' | 'counts'>;
  readonly resumePointWriter: Pick<ResumePointWriter, 'isChecking' | 'check'>;
  readonly clocks: Pick<Clocks, 'view' | 'possible' | 'dateCause'>;
  readonly guard: Pick<SigningGuard, 'view' | 'claim'>;
  readonly statements: Statements;
  readonly freeze: Node['freeze'];
  readonly steward: Node['council'];
  readonly queries: Queries;
  readonly feed: Node['feed'];
  readonly named: NamedTopics;
  readonly coordination: Node['coordination'];
  readonly privateTopics: Pick<PrivateTopics, 'saved'>;
  readonly snapshotter: Pick<Snapshotter, 'save'>;
  readonly following: Following;
  readonly decisions: Node['decisions'];
  readonly peering: Peering;
  readonly peerExchange: Node['peerExchange'];
  readonly delivery: NodeDelivery & Pick<Node, 'lags'>;
  readonly replicas: Node['replicas'];
  readonly foreigners: Pick<Foreigners, 'meet' | 'list'>;
  readonly lifecycle: Lifecycle;
  readonly merges: Pick<Node, 'mergeReport' | 'quarantine'>;
  readonly importRecords: Node['imported'];
}

export const createApi = (options: ApiOptions): Node => {
  const { network, store, ledger, trust, attestations, events, resumePointWriter } = options;
  const { clocks, guard, statements, queries, named, privateTopics, snapshotter } = options;
  const { following, peering, delivery, foreigners, lifecycle, merges } = options;
  /** Where discovery searches for peers, according to its latest report. */
  let search: Search | undefined;

  return {
    // Identity, start and stop.
    did: options.self,
    isDid: options.isDid,
    membership: options.membership,
    get network() {
      return { ...network, genesis: following.genesis() };
    },
    get address() {
      return lifecycle.address();
    },
    start: lifecycle.start,
    stop: lifecycle.stop,

    // Records that this node signs.
    pay: statements.pay,
    tags: statements.tags,
    enter: statements.enter,
    dispute: statements.dispute,
    attest: statements.attest,
    freeze: options.freeze,
    council: options.steward,
    decisions: options.decisions,

    // Ledgers.
    currencies: following.currencies,
    follow: following.follow,
    balances: (topic) => ledger.balances(topic),
    shownBalances: (topic) => ledger.shownBalances?.(topic),
    credit: (topic, account) => ledger.credit(topic, account),
    provided: (topic, account) => ledger.provided?.(topic, account) ?? 0n,
    verdict: (id) => ledger.verdict(id),
    history: queries.history,
    searchHistory: queries.searchHistory,
    feed: options.feed,
    judged: queries.judged,
    chronicle: queries.chronicle,
    conflicts: queries.conflicts,
    disputes: queries.disputes,
    mergeReport: merges.mergeReport,
    quarantine: merges.quarantine,

    // Trust.
    trust: (peer) => attestations.view(peer),
    trusted: () => trust.trusted().map((peer) => attestations.view(peer)),

    // Topics, by the names that people use.
    open: named.open,
    close: named.close,
    withhold: named.withhold,
    publish: named.publish,
    said: named.said,
    topics: named.topics,
    knowledge: named.knowledge,
    invitations: named.invitations,
    topicName: named.topicName,

    // The data directory.
    exported: queries.exported,
    imported: options.importRecords,
    verify: queries.verify,
    home: guard.view,
    claim: guard.claim,
    isChecking: resumePointWriter.isChecking,
    check: resumePointWriter.check,
    snapshots: options.snapshots,
    coordination: options.coordination,
    async keep() {
      await privateTopics.saved();
      await snapshotter.save();
    },

    // Peers and discovery.
    peers: peering.peers,
    peerExchange: options.peerExchange,
    meet: peering.add,
    lose: peering.drop,
    dials: peering.dials,
    cut: peering.cut,
    heal: peering.heal,
    get cutPeers() {
      return peering.cutPeers;
    },
    foreigners: foreigners.list,
    unlike(did, address) {
      // The announcement is unverified: another machine may be using the DID of a connected peer.
      if (peering.peers().some((peer) => peer.did === did)) return;
      foreigners.meet({ did, address, proven: false, side: 'dialler', network: undefined });
    },
    searching(now) {
      if (JSON.stringify(now) === JSON.stringify(search)) return;
      search = now;
      events.emit({ event: 'searching', search: now });
    },
    get search() {
      return search;
    },

    // Delivery of this node's payments to its peers.
    unconfirmed: delivery.unconfirmed,
    waitForDelivery: delivery.waitForDelivery,
    sync: delivery.sync,

    // How this node differs from its peers.
    replicas: options.replicas,
    lags: delivery.lags,

    // Time.
    clock: clocks.view,
    now: () => clocks.possible().earliest,
    dated(entry) {
      const { timestamp } = store.read(entry)!;
      return { timestamp, cause: clocks.dateCause(timestamp) };
    },

    // Monitoring.
    telemetry: options.telemetry,
    addressBook: options.addressBook,
    layerReport: options.layerReport,
    watch: events.watch,
    counters: events.counts,
  };
};
