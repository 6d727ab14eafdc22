/**
 * The send queue of a session with a peer: keeps the frames that the link has not accepted, in order and up to a limit
 * in bytes.
 */
import type { Link } from '#contracts/transport.ts';

export interface Outbox {
  /** Sends a frame as soon as the link accepts it. Returns false and drops the frame if it would exceed the limit. */
  send(frame: Uint8Array): boolean;
  /** Sends queued frames until the link is full. The caller must call this when the link accepts frames again. */
  flush(): void;
  clear(): void;
  /** The total size of the queued frames. */
  readonly bytes: number;
}

export const createOutbox = (link: Pick<Link, 'send'>, bytesMax: number): Outbox => {
  const waiting: Uint8Array[] = [];
  let bytes = 0;

  const flush = (): void => {
    // Sent frames are removed in one call: thousands of small frames may wait, and each `shift` would move them all.
    let taken = 0;
    for (const frame of waiting) {
      if (link.send(frame) === 'full') break;
      bytes -= frame.length;
      taken += 1;
    }
    waiting.splice(0, taken);
  };

  return {
    send(frame) {
      if (bytes + frame.length > bytesMax) return false;
      waiting.push(frame);
      bytes += frame.length;
      if (waiting.length === 1) flush();
      return true;
    },
    flush,
    clear() {
      waiting.length = 0;
    },
    get bytes() {
      return bytes;
    },
  };
};
