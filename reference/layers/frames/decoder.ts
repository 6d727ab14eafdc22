/**
 * Splits a stream into frames, however its bytes are cut into chunks.
 *
 * The decoder has two states: it needs the 4 bytes of a length, or a body of that length. A body that lies within one
 * chunk is read without a copy. Any other is collected in a buffer that doubles as the bytes arrive. Copying therefore
 * takes linear time, and a peer that announces 1 MiB and sends nothing costs no memory.
 */
import type { FrameDecoder, FrameStatus } from '#contracts/frames.ts';
import type { Message } from '#contracts/messages.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';

/** The length in front of every body: 4 bytes, big-endian. */
export const LENGTH_BYTES = 4;

/**
 * Allocates a frame for a body of `bodyBytes` bytes, and writes its length prefix. The caller must fill in the body.
 */
export const frameFor = (bodyBytes: number): Uint8Array<ArrayBuffer> => {
  const frame = new Uint8Array(LENGTH_BYTES + bodyBytes);
  new DataView(frame.buffer).setUint32(0, bodyBytes);
  return frame;
};

const CAPACITY_BYTES_MIN = 1_024;

interface DecoderOptions {
  readonly frameBytesMax: number;
  readonly read: (body: Uint8Array) => Outcome<Message, FrameStatus>;
}

/** Makes the decoder of one stream. `FrameDecoder` in `contracts/frames.ts` states what it promises. */
export const createDecoder = ({ frameBytesMax, read }: DecoderOptions): FrameDecoder => {
  const header = createAccumulator();
  const body = createAccumulator();
  /** The length of the next body, or 0 while that length is incomplete. */
  let bodyBytes = 0;
  let ended = false;

  /** Reads a length prefix. An invalid one ends the stream, because the start of the next frame is then unknown. */
  const readLength = (bytes: Uint8Array): Outcome<number, FrameStatus> => {
    const length = new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
    if (length === 0) return refused('frame_empty', 'expected a length of at least 1, came 0');
    if (length > frameBytesMax) {
      const reason = `expected a length of at most ${frameBytesMax}, came ${length}`;
      return refused('frame_too_large', reason);
    }
    return accepted(length);
  };

  const pendingBytes = (): number => (bodyBytes === 0 ? header.bytes : LENGTH_BYTES + body.bytes);

  return {
    push(bytes) {
      const outcomes: Outcome<Message, FrameStatus>[] = [];
      let rest = bytes;
      while (!ended) {
        const part = bodyBytes === 0 ? header : body;
        const bytesNeeded = bodyBytes === 0 ? LENGTH_BYTES : bodyBytes;
        const taken = Math.min(bytesNeeded - part.bytes, rest.length);
        const whole = part.append(rest.subarray(0, taken), bytesNeeded);
        rest = rest.subarray(taken);
        if (whole === undefined) break;
        if (bodyBytes > 0) {
          bodyBytes = 0;
          outcomes.push(read(whole));
          continue;
        }
        const length = readLength(whole);
        if (length.ok) bodyBytes = length.value;
        else {
          ended = true;
          outcomes.push(length);
        }
      }
      return outcomes;
    },

    end() {
      const bytes = pendingBytes();
      ended = true;
      bodyBytes = 0;
      header.clear();
      body.clear();
      if (bytes === 0) return accepted(undefined);
      return refused('frame_truncated', `expected the rest of a frame after ${bytes} bytes of it`);
    },

    get pendingBytes() {
      return pendingBytes();
    },
  };
};

interface Accumulator {
  /** How many bytes are buffered. */
  readonly bytes: number;
  /** Adds a chunk. Once there are `bytesNeeded` bytes, returns them and starts empty again. */
  append(chunk: Uint8Array, bytesNeeded: number): Uint8Array | undefined;
  clear(): void;
}

const EMPTY = new Uint8Array(0);

const createAccumulator = (): Accumulator => {
  let buffer = EMPTY;
  let bytes = 0;

  const clear = (): void => {
    buffer = EMPTY;
    bytes = 0;
  };

  const grow = (bytesWanted: number, bytesNeeded: number): void => {
    if (buffer.length >= bytesWanted) return;
    const capacity = Math.max(bytesWanted, 2 * buffer.length, CAPACITY_BYTES_MIN);
    const larger = new Uint8Array(Math.min(capacity, bytesNeeded));
    larger.set(buffer.subarray(0, bytes));
    buffer = larger;
  };

  return {
    get bytes() {
      return bytes;
    },
    append(chunk, bytesNeeded) {
      if (chunk.length === bytesNeeded) return chunk;
      grow(bytes + chunk.length, bytesNeeded);
      buffer.set(chunk, bytes);
      bytes += chunk.length;
      if (bytes < bytesNeeded) return undefined;
      const whole = buffer.subarray(0, bytes);
      clear();
      return whole;
    },
    clear,
  };
};
