/**
 * Records the node's metrics for traffic, commits and events.
 *
 * The layers know nothing about telemetry. So the node counts bytes at the connections, writes at the store, and
 * messages and events as they enter or leave the layers.
 */
import type { DurableStore, Host } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Filter, GossipMessage, PullResponse, SubscribeAck } from '#contracts/messages.ts';
import type { MergeDecision } from '#contracts/merge.ts';
import type { NodeCount, NodeEvent } from '#contracts/node.ts';
import { noTelemetry, type Counter, type Span } from '#contracts/telemetry.ts';
import type { Link } from '#contracts/transport.ts';

/** Fields of a counted event. */
export interface CountedFields {
  readonly peer?: Did | undefined;
  readonly [name: string]: unknown;
}

export interface Counters {
  /** Wraps a connection so that its bytes are counted. */
  link(link: Link): Link;
  /** Wraps a store so that its commits are timed. */
  store(store: DurableStore): DurableStore;
  /** Counts a message that was sent to `peers` in a frame of `frameBytes` bytes. */
  onSent(peers: readonly Did[], message: GossipMessage, frameBytes: number): void;
  onReceived(peer: Did, message: GossipMessage): void;
  onCounted(event: NodeCount, peer: Did | undefined): void;
  onEvent(event: NodeEvent): void;
  /** Counts the discarded, quarantined and conflicting entries in the merge report of one step. */
  onMerged(decision: MergeDecision): void;
}

const SENT: { readonly [Type in GossipMessage['type']]?: Counter } = {
  announce: 'icn_gossip_announces_sent_total',
  request: 'icn_gossip_requests_sent_total',
  response: 'icn_gossip_responses_sent_total',
  digest: 'icn_gossip_digests_sent_total',
  'pull-request': 'icn_gossip_pull_requests_sent_total',
  'pull-response': 'icn_gossip_pull_responses_sent_total',
};

const RECEIVED: { readonly [Type in GossipMessage['type']]?: Counter } = {
  subscribe: 'icn_gossip_subscribes_received_total',
  announce: 'icn_gossip_announces_received_total',
  request: 'icn_gossip_requests_received_total',
  response: 'icn_gossip_responses_received_total',
  digest: 'icn_gossip_digests_received_total',
  'pull-request': 'icn_gossip_pull_requests_received_total',
  'pull-response': 'icn_gossip_pull_responses_received_total',
};

/** The maximum number of pulls that are traced at the same time. Further pulls are only counted. */
const PULLS_MAX = 64;

interface PullUnderWay {
  readonly peer: Did;
  readonly span: Span;
  records: number;
  bytes: number;
}

/**
 * The false positive rate of a Bloom filter. Each of the k bits of an id is set with probability 1 - e^(-k n / m)
 * (Bloom 1970).
 */
const falsePositivesOf = ({ bits, hashes, count }: Filter): number =>
  (1 - Math.exp((-hashes * count) / bits)) ** hashes;

/** The counters of a node without telemetry. They count nothing, and wrap neither connections nor stores. */
const noCounters: Counters = {
  link: (link) => link,
  store: (store) => store,
  onSent: () => undefined,
  onReceived: () => undefined,
  onCounted: () => undefined,
  onEvent: () => undefined,
  onMerged: () => undefined,
};

/** Returns the counters of a node, and a host like `plain` whose store has its commits timed. */
export const withMetrics = (
  plain: Host,
  self: Did,
): { readonly host: Host; readonly counters: Counters } => {
  const counters = createCounters(self, plain);
  // An object spread would lose the properties that the host inherits from its prototype.
  const host = Object.assign(Object.create(plain) as Host, { store: counters.store(plain.store) });
  return { host, counters };
};

const createCounters = (
  self: Did,
  { telemetry, monotonic }: Pick<Host, 'telemetry' | 'monotonic'>,
): Counters => {
  if (telemetry === noTelemetry) return noCounters;
  /** The pulls in progress, by the nonce of their request. */
  const pulls = new Map<string, PullUnderWay>();

  const endPull = (nonce: string, pull: PullUnderWay, failure?: string): void => {
    pulls.delete(nonce);
    pull.span.end({ records: pull.records, bytes: pull.bytes }, failure);
  };

  const endPullsOf = (peer: Did, failure: string): void => {
    for (const [nonce, pull] of pulls) if (pull.peer === peer) endPull(nonce, pull, failure);
  };

  const onPullResponse = (peer: Did, { nonce, records, done }: PullResponse): void => {
    const pull = pulls.get(nonce);
    // No such request to this peer is being traced. If the peer was not asked, gossip refuses the answer too.
    if (pull?.peer !== peer) return;
    const bytes = Buffer.byteLength(JSON.stringify(records));
    telemetry.count('icn_gossip_bytes_pulled_total', bytes);
    pull.records += records.length;
    pull.bytes += bytes;
    if (done) endPull(nonce, pull);
  };

  const onSubscribeAck = ({ topics }: SubscribeAck): void => {
    for (const { status } of topics) {
      if (status === 'subscribed') continue;
      telemetry.count('icn_gossip_subscriptions_rejected_total', 1, status);
    }
  };

  const onMerged = ({ discarded, quarantined, conflicts }: MergeDecision): void => {
    const counts: readonly (readonly [Counter, number])[] = [
      ['icn_ledger_entries_discarded_total', discarded.length],
      ['icn_ledger_entries_quarantined_total', quarantined.length],
      ['icn_ledger_merge_conflicts_total', conflicts.length],
    ];
    for (const [counter, count] of counts) if (count > 0) telemetry.count(counter, count);
  };

  return {
    onMerged,
    link: (link) => {
      telemetry.count('icn_network_connections_total', 1, link.side);
      return {
        side: link.side,
        proven: link.proven,
        binding: link.binding,
        remoteAddress: link.remoteAddress,
        get unsentBytes() {
          return link.unsentBytes;
        },
        open: (events) =>
          link.open({
            ...events,
            received(bytes) {
              telemetry.count('icn_network_bytes_received_total', bytes.length);
              events.received(bytes);
            },
          }),
        send(frame) {
          const status = link.send(frame);
          if (status === 'accepted') telemetry.count('icn_network_bytes_sent_total', frame.length);
          return status;
        },
        close: () => link.close(),
      };
    },

    store: (store) => ({
      get: (key) => store.get(key),
      load: (prefix, from) => store.load(prefix, from),
      close: () => store.close(),
      commit(writes, done) {
        if (writes.length === 0) {
          store.commit(writes, done);
          return;
        }
        const beganAt = monotonic();
        const span = telemetry.span('store.commit', { writes: writes.length });
        telemetry.measure('icn_store_commit_writes', writes.length);
        store.commit(writes, (error) => {
          telemetry.measure('icn_store_commit_duration_seconds', (monotonic() - beganAt) / 1_000);
          span.end({}, error?.message);
          done(error);
        });
      },
    }),

    onSent(peers, message, frameBytes) {
      const counter = SENT[message.type];
      if (counter) telemetry.count(counter, peers.length);
      if (message.type === 'subscribe-ack') onSubscribeAck(message);
      if ('records' in message && message.records.length > 0) {
        telemetry.count('icn_gossip_bytes_pushed_total', frameBytes * peers.length);
      }
      if (message.type === 'pull-response' && message.done && message.truncated) {
        telemetry.count('icn_gossip_pull_truncated_total');
      }
      if (message.type === 'pull-request' && pulls.size < PULLS_MAX) {
        const { topic, nonce } = message;
        const span = telemetry.span('gossip.pull', { topic, peer: peers[0] ?? '' });
        pulls.set(nonce, { peer: peers[0]!, span, records: 0, bytes: 0 });
      }
    },

    onReceived(peer, message) {
      const counter = RECEIVED[message.type];
      if (counter) telemetry.count(counter);
      if (message.type === 'pull-response') onPullResponse(peer, message);
      if ('filter' in message && message.filter) {
        telemetry.measure('icn_gossip_bloom_fp_rate', falsePositivesOf(message.filter));
      }
    },

    onCounted(event, peer) {
      telemetry.count('icn_node_mishaps_total', 1, event);
      if (event === 'pull_timed_out' && peer !== undefined) endPullsOf(peer, event);
    },

    onEvent(event) {
      if (event.event === 'disconnected') endPullsOf(event.peer, 'disconnected');
      if (event.event !== 'delivered') return;
      const { record, verdict } = event;
      telemetry.count(
        record.author === self
          ? 'icn_gossip_entries_published_total'
          : 'icn_gossip_entries_received_total',
      );
      telemetry.count('icn_ledger_transactions_total', 1, verdict.status);
    },
  };
};
