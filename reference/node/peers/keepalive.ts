/**
 * The keepalive of a connection: decides when to send a Ping, and when the connection has failed.
 *
 * A silent peer is sent a Ping. A connection ends if the peer is silent for several intervals, or if a frame arrives so
 * slowly that it may never be complete.
 */
import { refused, type Refused } from '#contracts/outcome.ts';
import type { SessionSettings } from '#contracts/settings.ts';

export interface Keepalive {
  /** Records that bytes have arrived. `beginsFrame` is true if they do not merely continue an incomplete frame. */
  onBytes(now: number, beginsFrame: boolean): void;
  /**
   * Returns the reason why the connection must end, or undefined if it is healthy. `pendingBytes` is the number of
   * bytes that have arrived of an incomplete frame.
   */
  failure(now: number, pendingBytes: number): Refused<'frame_stalled' | 'peer_silent'> | undefined;
  isPingDue(now: number): boolean;
  onPingSent(now: number, nonce: string): void;
  onPong(now: number, nonce: string): void;
  /** The round-trip time of the last answered Ping. Undefined before the first answer. */
  readonly roundTripMs: number | undefined;
}

export const createKeepalive = (settings: SessionSettings, openedAt: number): Keepalive => {
  const { pingIntervalMs, pingMissesMax, frameTimeoutMs } = settings;
  let receivedAt = openedAt;
  /** The time at which the first byte of the current frame arrived. */
  let frameBeganAt = openedAt;
  let ping: { readonly nonce: string; readonly sentAt: number } | undefined;
  let roundTripMs: number | undefined;

  return {
    onBytes(now, beginsFrame) {
      receivedAt = now;
      if (beginsFrame) frameBeganAt = now;
    },
    failure(now, pendingBytes) {
      const frameMs = now - frameBeganAt;
      if (pendingBytes > 0 && frameMs >= frameTimeoutMs) {
        return refused(
          'frame_stalled',
          `only ${pendingBytes} bytes of a frame arrived in ${Math.round(frameMs)} ms`,
        );
      }
      const silentMs = now - receivedAt;
      if (silentMs >= pingIntervalMs * pingMissesMax) {
        return refused('peer_silent', `nothing arrived for ${Math.round(silentMs)} ms`);
      }
      return undefined;
    },
    // A busy connection needs no Ping, except a first one that measures the round-trip time for the operator.
    isPingDue: (now) => now - receivedAt >= pingIntervalMs / 2 || roundTripMs === undefined,
    onPingSent(now, nonce) {
      ping = { nonce, sentAt: now };
    },
    onPong(now, nonce) {
      if (nonce === ping?.nonce) roundTripMs = now - ping.sentAt;
    },
    get roundTripMs() {
      return roundTripMs;
    },
  };
};
