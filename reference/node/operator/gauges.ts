/**
 * Registers the gauges: metrics of the node's current state. Each value is computed when it is read.
 *
 * An attacker can create any number of peers. So only the peers with the least byte quota left have a value of their
 * own, labelled with the end of their DID. All others share one value.
 */
import type { CouncilLayer } from '#contracts/council.ts';
import { LEDGER_TOPIC_PATTERN, type Did, type Topic } from '#contracts/identifiers.ts';
import type { Ledger } from '#contracts/ledger.ts';
import type { Telemetry } from '#contracts/telemetry.ts';
import type { Gossip } from '#contracts/gossip.ts';
import type { Gossips } from '../topics/gossips.ts';

export interface GaugesOptions {
  readonly telemetry: Telemetry;
  readonly gossips: Gossips;
  readonly ledger: Ledger;
  /** The peers that are currently connected. */
  readonly peers: () => readonly Did[];
  /** The number of items in quarantine. */
  readonly quarantined: () => number;
  readonly council: Pick<CouncilLayer, 'chain' | 'accepted' | 'evidence'>;
  /** The number of bytes that may still be sent to a peer. Negative if the peer has exceeded its quota. */
  readonly quotaLeft: (peer: Did) => number;
}

/** The maximum number of peers that have their own label in a metric. */
export const PEERS_NAMED_MAX = 16;
/** The number of characters from the end of a DID that make a label. A collision by chance is very unlikely. */
const DID_END = 12;

/**
 * Returns the lowest values, each with its peer's label. The label `other` has the minimum of the rest, so that an
 * alert on it always describes a single peer.
 */
export const lowestOf = (deficits: ReadonlyMap<Did, number>): ReadonlyMap<string, number> => {
  const sorted = [...deficits].sort(([, left], [, right]) => left - right);
  const named = sorted
    .slice(0, PEERS_NAMED_MAX)
    .map(([did, bytes]) => [did.slice(-DID_END), bytes] as const);
  const [rest] = sorted.slice(PEERS_NAMED_MAX);
  return new Map(rest ? [...named, ['other', rest[1]]] : named);
};

export const registerGauges = (options: GaugesOptions): void => {
  const { telemetry, gossips, ledger, peers, quarantined, council, quotaLeft } = options;
  const ledgers = (): Topic[] =>
    [...gossips.keys()].filter((topic) => LEDGER_TOPIC_PATTERN.test(topic));

  const byTopic = (read: (gossip: Gossip) => number): ReadonlyMap<string, number> =>
    new Map([...gossips].map(([topic, gossip]) => [topic, read(gossip)]));

  telemetry.observe('icn_gossip_topics', () => gossips.size);
  telemetry.observe('icn_gossip_entries', () => byTopic(({ knowledge }) => knowledge.count));
  telemetry.observe('icn_gossip_waiting_entries', () =>
    byTopic((gossip) => gossip.waiting().records),
  );
  telemetry.observe(
    'icn_ledger_accounts',
    () => new Map(ledgers().map((topic) => [topic, ledger.balances(topic).size])),
  );
  telemetry.observe('icn_network_connections_active', () => peers().length);
  telemetry.observe('icn_ledger_quarantine_size', quarantined);
  telemetry.observe('icn_council_certificates_certified', () => council.chain.next.number - 1);
  telemetry.observe('icn_council_certificates_accepted', () => council.accepted.length);
  telemetry.observe('icn_council_equivocations', () => council.evidence().length);
  telemetry.observe('icn_gossip_peer_deficit_bytes', () =>
    lowestOf(new Map(peers().map((peer) => [peer, quotaLeft(peer)]))),
  );
};
