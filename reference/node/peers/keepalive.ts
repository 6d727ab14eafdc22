/**
 * The keepalive of a link: when its last bytes came, and whether it is time for a Ping.
 *
 * A silent peer is sent a Ping. A link ends if the peer is silent for several intervals, or if a frame comes
 * in so slowly that it may never be whole.
 */
import { refused, type Refused } from '#contracts/outcome.ts';
import type { SessionSettings } from '#contracts/settings.ts';

export interface Keepalive {
  /** Bytes came. `beginsFrame`: no frame was under way before them. */
  onBytes(now: number, beginsFrame: boolean): void;
  /** Why the link must end; undefined if it is well. `pendingBytes`: of the frame under way. */
  failure(now: number, pendingBytes: number): Refused<'frame_stalled' | 'peer_silent'> | undefined;
  isPingDue(now: number): boolean;
  onPingSent(now: number, nonce: string): void;
  onPong(now: number, nonce: string): void;
  /** Round trip of the last Ping; undefined before the first answer. */
  readonly roundTripMs: number | undefined;
}

export const createKeepalive = (settings: SessionSettings, openedAt: number): Keepalive => {
  const { pingIntervalMs, pingMissesMax, frameTimeoutMs } = settings;
  let receivedAt = openedAt;
  /** When the first byte of the frame under way came. */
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
    // A link in use needs no Ping; the first one is for the round trip that operators see.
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
