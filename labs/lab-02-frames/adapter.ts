/**
 * The adapter of lab 02 (frames): builds the node's frames layer from the learner's `frame` and `createDecoder`. The
 * reference encodes and parses the messages inside the frames.
 *
 * The reference also reads and writes the same frames, for comparison. A wrong frame would only make a peer disconnect,
 * and a lost one would look like a slow network. The first difference therefore stops the node, with both results in
 * the error message.
 */
import type { Adapter } from '#checkpoint';
import { FRAME_BYTES_MAX, type CreateFrames, type FrameDecoder } from '#contracts/frames.ts';
import { accepted, refused } from '#contracts/outcome.ts';
import { create as createReference } from '#reference/layers/frames/frames.ts';
import { createDecoder, LENGTH_BYTES } from '#reference/layers/frames/decoder.ts';
import { readBody } from '#reference/layers/frames/message.ts';
import type { Decoder } from './given.ts';

interface Yours {
  frame(body: Uint8Array): Uint8Array;
  createDecoder(bodyBytesMax: number): Decoder;
}

/** A difference between the learner's result and the reference's. The message continues a sentence about the node. */
class Difference extends Error {
  // An error with an empty name is printed as its message alone.
  override readonly name = '';
}

const isSame = (left: unknown, right: unknown): boolean =>
  left instanceof Uint8Array && right instanceof Uint8Array
    ? Buffer.compare(left, right) === 0
    : left === right;

/** How many items of a list are shown. */
const SHOWN_MAX = 5;

const textOf = (found: unknown): string => {
  if (found instanceof Uint8Array) return `a body of ${found.length} bytes`;
  if (!Array.isArray(found)) return String(found);
  const shown = found.slice(0, SHOWN_MAX).map(textOf);
  return `[${[...shown, ...(found.length > SHOWN_MAX ? ['...'] : [])].join(', ')}]`;
};

/** The beginning of a frame in hex: its length prefix and the first bytes of its body. */
const beginningOf = (frame: unknown): string =>
  frame instanceof Uint8Array
    ? `${Buffer.from(frame.subarray(0, 2 * LENGTH_BYTES)).toString('hex')}...`
    : String(frame);

const checkFrame = (frame: unknown, right: Uint8Array): void => {
  if (isSame(frame, right)) return;
  const [saw, expected] = [beginningOf(frame), beginningOf(right)];
  throw new Difference(`cannot send: frame gives ${saw}, and the reference ${expected}`);
};

const checkFound = (found: unknown, right: readonly unknown[], bytes: number): void => {
  const isRight =
    Array.isArray(found) &&
    found.length === right.length &&
    right.every((each, index) => isSame(found[index], each));
  if (isRight) return;
  const [saw, expected] = [textOf(found), textOf(right)];
  const more = saw === expected ? ', with other bytes' : '';
  throw new Difference(
    `misreads a chunk of ${bytes} bytes: push gives ${saw}, and the reference ${expected}${more}`,
  );
};

const decoderOf = (
  yours: Yours,
  content: Parameters<CreateFrames>[0]['content'],
  frameBytesMax: number,
): FrameDecoder => {
  const decoder = yours.createDecoder(frameBytesMax);
  const reference = createDecoder({ frameBytesMax, read: (body) => accepted(body as never) });
  return {
    push(bytes) {
      const right = reference.push(bytes);
      // The transport may pass a Buffer, whose `slice` does not copy. The learner's code gets a plain Uint8Array.
      const piece = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
      const found = decoder.push(piece);
      checkFound(
        found,
        right.map((outcome) => (outcome.ok ? outcome.value : outcome.status)),
        bytes.length,
      );
      return found.map((each) =>
        typeof each === 'string'
          ? refused(each, 'a length that no frame may have')
          : readBody(content, each),
      );
    },
    end: () =>
      decoder.end()
        ? accepted(undefined)
        : refused('frame_truncated', 'the stream ended inside a frame'),
    get pendingBytes() {
      return reference.pendingBytes;
    },
  };
};

/** Makes the layer. It has no `pack`, so peers send this node no compressed frames. */
const framesOf =
  (yours: Yours): CreateFrames =>
  ({ content, frameBytesMax = FRAME_BYTES_MAX }) => {
    const reference = createReference({ content, frameBytesMax });
    return {
      encode(message) {
        const right = reference.encode(message);
        const frame = yours.frame(right.slice(LENGTH_BYTES));
        checkFrame(frame, right);
        return frame;
      },
      decoder: () => decoderOf(yours, content, frameBytesMax),
    };
  };

export const adapter: Adapter = ({ frames }) => ({ frames: framesOf(frames as unknown as Yours) });
