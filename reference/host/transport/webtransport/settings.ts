/** The settings of the WebTransport transport, with their defaults and the reasons for them. */

export interface WebTransportSettings {
  /** The longest time from `dial` to its result. An inbound connection must also become a link within this time. */
  readonly dialTimeoutMs: number;
  /** How long `close` waits for accepted bytes to be read by the peer. */
  readonly closeFlushMs: number;
  /** Bytes of one link that wait for flow control before `send` answers `full`. */
  readonly unsentBytesMax: number;
  /**
   * How many bytes of one link may wait for `open`. The library keeps reading whether we do or not, so if a peer sends
   * more before that, the link ends with `overflow`. An honest peer sends at most a full queue and a window.
   */
  readonly unreadBytesMax: number;
  /** Bytes under way in one direction of one link: the window of the stream and of the session alike. */
  readonly windowBytes: number;
  /** Bytes of one write. Writes of 128 KiB and more stalled for ever in browsers (measured). */
  readonly writeBytesMax: number;
  /** Bytes of one read. */
  readonly readBytesMax: number;
  /** How many connections the listener accepts beyond `inboundLinksMax`, for those that are not links yet. */
  readonly handshakesMax: number;
  /** The maximum number of open links that peers dialled. The next is refused. */
  readonly inboundLinksMax: number;
  /** The validity period of a certificate. Browsers and the library refuse more than 14 days. */
  readonly certificateMs: number;
  /** A certificate is renewed this long before it expires. */
  readonly renewBeforeMs: number;
  /**
   * How often the certificate is checked, because one timer of several days would not count the hours in which a
   * machine sleeps. It is also how long browsers may refuse a node after its clock was corrected.
   */
  readonly renewCheckMs: number;
}

const HOUR_MS = 3_600_000;

export const WEBTRANSPORT_SETTINGS: WebTransportSettings = {
  dialTimeoutMs: 5_000,
  closeFlushMs: 1_000,
  unsentBytesMax: 1_048_576,
  unreadBytesMax: 2_097_152,
  windowBytes: 1_048_576,
  writeBytesMax: 16_384,
  readBytesMax: 262_144,
  handshakesMax: 64,
  inboundLinksMax: 128,
  certificateMs: 14 * 24 * HOUR_MS,
  renewBeforeMs: 6 * 24 * HOUR_MS,
  renewCheckMs: 60_000,
};
