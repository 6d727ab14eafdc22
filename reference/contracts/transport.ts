/**
 * The transport: moves bytes between two nodes, over connections (`Link`).
 *
 * QUIC and the simulated network implement the same interface, and pass the same acceptance tests. So gossip does not
 * depend on the transport.
 */
import type { Did } from './identifiers.ts';

/**
 * The result of `Link.send`.
 *
 * - `closed`: the connection has ended.
 * - `full`: the connection is at its limit of unsent bytes. Try again after `drained`.
 * - `accepted`: the frame is queued.
 */
export const SEND_STATUSES = ['closed', 'full', 'accepted'] as const;
/** One of `SEND_STATUSES`. */
export type SendStatus = (typeof SEND_STATUSES)[number];

/**
 * Why a connection ended. `lost`: the peer stopped sending, or was killed. `refused`: the node that answered is not the
 * node that was dialled.
 */
export const CLOSE_REASONS = ['local', 'remote', 'lost', 'refused', 'overflow'] as const;
/** One of `CLOSE_REASONS`. */
export type CloseReason = (typeof CLOSE_REASONS)[number];

/** The callbacks through which a connection reports to the caller of `open`. */
export interface LinkEvents {
  /** Delivers the next bytes of the peer's stream. The stream may be split at any byte. */
  received(bytes: Uint8Array): void;
  /** Called after `send` returned `full`, when the connection accepts frames again. */
  drained(): void;
  /** Called exactly once. No other callback follows it. */
  closed(reason: CloseReason): void;
}

/**
 * A connection to one peer, with one byte stream in each direction.
 *
 * While the connection is open, bytes arrive in order and unchanged. Delivery is not guaranteed: an accepted frame may
 * never arrive, so an application needs its own acknowledgements. The connection may end in the middle of a frame.
 */
export interface Link {
  /** `dialler` if this node dialled, `listener` if the peer did. */
  readonly side: 'dialler' | 'listener';
  /** The peer's DID, if the handshake of the transport proved it. Undefined if the transport proves no identity. */
  readonly proven: Did | undefined;
  /** The channel binding: a value that is equal at both ends of this connection, and different on every other one. */
  readonly binding: string;
  /** The address of the peer, for display. */
  readonly remoteAddress: string;
  /** The number of bytes that `send` has accepted and not passed to the transport. */
  readonly unsentBytes: number;
  /**
   * Registers the callbacks. The caller must call it once, as soon as it gets the connection. Bytes that arrived before
   * the call are delivered first.
   */
  open(events: LinkEvents): void;
  /** Queues one frame. If the result is `full`, the frame is not queued. */
  send(frame: Uint8Array): SendStatus;
  /** Sends the queued frames for up to one second, and then ends the connection. Safe to call twice. */
  close(): void;
}

/** The result of a dial. */
export type DialResult =
  | { readonly status: 'open'; readonly link: Link }
  /** `unreachable`: no node answered in time. `wrong_identity`: a node with another DID answered. */
  | { readonly status: 'unreachable' | 'wrong_identity' | 'refused'; readonly reason: string };

/** Accepts connections on an address until it is closed. */
export interface Listener {
  /** The bound address, such as `127.0.0.1:7001`. */
  readonly address: string;
  close(): Promise<void>;
}

/** Listens for connections, and dials peers. */
export interface Transport {
  /**
   * Listens on an address. With port 0, the system chooses the port. Rejects with a `Fault` whose code is `port_in_use`
   * or `transport_unavailable`.
   */
  listen(address: string, accepted: (link: Link) => void): Promise<Listener>;
  /**
   * Connects to `host:port`. Calls `done` exactly once, within the dial timeout. If `expected` is given and the peer
   * does not prove that DID, the result is `wrong_identity`.
   */
  dial(address: string, expected: Did | undefined, done: (result: DialResult) => void): void;
  /** Closes every connection and listener, and resolves when all are closed. Safe to call twice. */
  close(): Promise<void>;
}
