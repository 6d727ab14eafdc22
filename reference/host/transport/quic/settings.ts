/** The settings of the QUIC transport, with their defaults and the reasons for them. */

export interface QuicSettings {
  /**
   * The longest time from `dial` to its result. The native layer ends a handshake after this time, or after a silence
   * of 3 s.
   */
  readonly dialTimeoutMs: number;
  /**
   * A peer counts as lost after this time without a packet. The native threads send the keep-alives, so they continue
   * while the event loop is busy, and stop when the process is killed.
   */
  readonly idleTimeoutMs: number;
  /**
   * The interval of keep-alives. It is a fifth of the idle timeout, so four in a row must be lost before a live peer
   * seems dead.
   */
  readonly keepAliveMs: number;
  /** How long `close` waits for accepted bytes to be read by the peer. */
  readonly closeFlushMs: number;
  /** Bytes of one link that wait for flow control before `send` answers `full`. */
  readonly unsentBytesMax: number;
  /** Bytes of one link that the peer may send and we have not read: QUIC's window. */
  readonly unreadBytesMax: number;
  /** Bytes of one read. 4 KiB reads carry 47 MB/s, 64 KiB 152, 256 KiB 191 (measured). */
  readonly readBytesMax: number;
  /**
   * The maximum number of open links that peers dialled. The next is refused. A link costs each side about 50 kB
   * (measured).
   */
  readonly inboundLinksMax: number;
}

export const QUIC_SETTINGS: QuicSettings = {
  dialTimeoutMs: 5_000,
  idleTimeoutMs: 2_500,
  keepAliveMs: 500,
  closeFlushMs: 1_000,
  unsentBytesMax: 1_048_576,
  unreadBytesMax: 1_048_576,
  readBytesMax: 262_144,
  inboundLinksMax: 128,
};
