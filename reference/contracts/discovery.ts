/**
 * Layer 11, discovery: turns announcements on the local network into the events `found` and `lost`.
 *
 * An mDNS answer is only a claim. The node trusts the DID in it after the handshake has proved that DID, so discovery
 * only proposes peers to dial. It forgets a peer when the DNS records of that peer expire.
 */
import type { Did } from './identifiers.ts';

/** An announcement: one instance of the service `_icn._tcp.local`, as its DNS records describe it. */
export interface Sighting {
  readonly did: Did;
  /** The protocol version, from the TXT record. */
  readonly version: string;
  /** The advertised address, as `host:port`. */
  readonly address: string;
  /**
   * For how many seconds the announcement is valid. 0 means goodbye, and ends the address at once. RFC 6762, section 10.1,
   * advises keeping it for one more second.
   */
  readonly ttlSeconds: number;
}

/**
 * A change in the addresses that the node may dial.
 *
 * - `found`: the peer has a new address.
 * - `lost` with an address: this address is no longer valid, but the peer has another one.
 * - `lost` without an address: the peer has no valid address left.
 */
export type DiscoveryEvent =
  | { readonly event: 'found'; readonly did: Did; readonly address: string }
  | { readonly event: 'lost'; readonly did: Did; readonly address?: string };

/** Maximum number of remembered peers. At this limit, new peers are ignored until old ones expire. */
export const CANDIDATES_MAX = 256;

/**
 * Layer 11: remembers which peers were announced at which addresses. A TXT record is only a claim, and the Hello proves
 * the identity of the peer. Times are monotonic milliseconds.
 */
export interface Discovery {
  /** Adds an announcement. Ignores this node's own announcements. A changed address causes a new `found` event. */
  sighted(now: number, sighting: Sighting): readonly DiscoveryEvent[];
  /** Removes the announcements that have expired. */
  tick(now: number): readonly DiscoveryEvent[];
  /** The peers to dial, sorted by DID. A peer with two addresses is listed twice. */
  candidates(): readonly { readonly did: Did; readonly address: string }[];
}

/** The options of layer 11. It needs this node's DID, because a node also receives its own announcements. */
export interface DiscoveryOptions {
  readonly self: Did;
}

/** Makes layer 11, without any known peers. */
export type CreateDiscovery = (options: DiscoveryOptions) => Discovery;
