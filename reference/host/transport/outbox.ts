/**
 * The bounded send buffer of a link: holds the frames that `send` has accepted until they are written to the network.
 *
 * Every write to the native layer is a promise across threads, so small frames are joined into chunks. That carries 12
 * to 16 times as many messages per second as one write per frame (measured). Joining copies the bytes, so the caller
 * may reuse its array. One chunk is kept for reuse, because a new 64 KiB buffer for each single 300-byte frame would
 * cost more.
 */

/** The default for the maximum size of one write. Larger writes gained nothing measurable over QUIC. */
export const CHUNK_BYTES = 65_536;

export interface Outbox {
  /** Returns false if there is no room. An empty outbox accepts a frame of any length. */
  push(frame: Uint8Array): boolean;
  /** The next bytes to write. The caller must call `written` before it takes more. */
  take(): Uint8Array | undefined;
  written(): void;
  /** Drops everything. */
  clear(): void;
  /** Bytes pushed and not reported as written. */
  readonly unsentBytes: number;
}

interface Chunk {
  readonly buffer: Uint8Array;
  length: number;
}

export const createOutbox = (unsentBytesMax: number, chunkBytes = CHUNK_BYTES): Outbox => {
  let chunks: Chunk[] = [];
  let underWay: Chunk | undefined;
  let spare: Uint8Array | undefined;
  let unsentBytes = 0;

  const chunkWithRoom = (): Chunk => {
    const last = chunks.at(-1);
    if (last !== undefined && last.length < chunkBytes) return last;
    // The buffer is not from Node's shared pool, where other parts of the process would see it being reused.
    const chunk = { buffer: spare ?? Buffer.allocUnsafeSlow(chunkBytes), length: 0 };
    spare = undefined;
    chunks.push(chunk);
    return chunk;
  };

  const push = (frame: Uint8Array): boolean => {
    if (unsentBytes > 0 && unsentBytes + frame.length > unsentBytesMax) return false;
    for (let at = 0; at < frame.length;) {
      const chunk = chunkWithRoom();
      const part = frame.subarray(at, at + chunkBytes - chunk.length);
      chunk.buffer.set(part, chunk.length);
      chunk.length += part.length;
      at += part.length;
    }
    unsentBytes += frame.length;
    return true;
  };

  const take = (): Uint8Array | undefined => {
    underWay = chunks.shift();
    return underWay?.buffer.subarray(0, underWay.length);
  };

  const written = (): void => {
    if (underWay === undefined) return;
    unsentBytes -= underWay.length;
    spare = underWay.buffer;
    underWay = undefined;
  };

  const clear = (): void => {
    chunks = [];
    underWay = undefined;
    spare = undefined;
    unsentBytes = 0;
  };

  return {
    push,
    take,
    written,
    clear,
    get unsentBytes() {
      return unsentBytes;
    },
  };
};
