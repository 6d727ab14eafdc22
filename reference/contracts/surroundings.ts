/**
 * The types with which a node reports on its surroundings: where it searches for peers, which nodes of other networks
 * it has met, and how its clock compares with the clocks of its peers.
 */
import type { Did, NetworkId } from './identifiers.ts';
import type { Link } from './transport.ts';

/** Where this node searches for peers. It changes when the computer joins or leaves a network. */
export interface Search {
  /** Addresses of this computer. The node searches the network of each address by mDNS. */
  readonly places: readonly string[];
  /** Why no network is searched now; undefined if one is. */
  readonly reason: string | undefined;
}

/** A node that cannot be a peer, because it belongs to another network or uses another transport. */
export interface Foreigner {
  readonly did: Did;
  /** Whether the connection proves that DID. If not, the node only claims it. */
  readonly proven: boolean;
  readonly address: string;
  /** `listener` means that the other node dialled this node. Then `address` has a port on which nobody listens. */
  readonly side: Link['side'];
  /**
   * The network that the other node claims. Undefined if it uses another transport, because then it cannot be asked.
   */
  readonly network: NetworkId | undefined;
}

/**
 * An address that a person gave to dial, and the result. If `peer` and `reason` are undefined, a dial is in progress.
 */
export interface DialView {
  readonly address: string;
  /** The connected peer that answered at this address. */
  readonly peer: Did | undefined;
  /** Why the last dial did not lead to a connection. */
  readonly reason: string | undefined;
  /** The node that answered at this address, if it belongs to another network. */
  readonly foreigner: Foreigner | undefined;
}

/** The addresses that a node dials again after a restart. Each change resolves when it is durable, or rejects with a Fault. */
export interface AddressBook {
  add(address: string): Promise<void>;
  /** Resolves with false if the address was not there. */
  remove(address: string): Promise<boolean>;
}

/** The clock of this computer, compared with those of connected peers. */
export interface ClockView {
  /**
   * How many milliseconds this clock is ahead of the peers' clocks. Negative if it is behind. Undefined if the clocks
   * agree, or if no peer has sent its time.
   *
   * Without peers, the value is defined only if the clock shows a time before this version of the kit was made. The
   * clock is then behind by at least this much.
   */
  readonly aheadMs: number | undefined;
  /** The peers whose clocks show this difference, sorted. */
  readonly peers: readonly Did[];
  /** Whether this computer's clock is certainly the wrong one. If false, the clock of a peer may be wrong instead. */
  readonly isSure: boolean;
}

/**
 * Why the timestamp of a new record differs from the time of this computer.
 *
 * - `clock`: the peers report a different time.
 * - `previous`: an earlier record of this node has a timestamp in the future. A record must not have an earlier
 *   timestamp than its `previous`.
 */
export type DateCause = 'clock' | 'previous';
