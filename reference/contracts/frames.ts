/**
 * Layer 2, frames and messages: marks where each message begins and ends in a byte stream.
 *
 * A frame is a 4-byte big-endian length, followed by a body of canonical JSON. A stream can arrive in chunks of any
 * size. The decoder returns the same messages, however the stream is split.
 */
import type { Content } from './content.ts';
import type { Message } from './messages.ts';
import type { Outcome } from './outcome.ts';

/**
 * Why a frame is refused, in order of precedence. The first three statuses end the stream, because the start of the
 * next frame is unknown.
 */
export const FRAME_STATUSES = [
  'frame_empty',
  'frame_too_large',
  'frame_truncated',
  'version_unsupported',
  'message_malformed',
] as const;
/** One of `FRAME_STATUSES`. */
export type FrameStatus = (typeof FRAME_STATUSES)[number];

/** Maximum size of the body of one frame, in bytes. */
export const FRAME_BYTES_MAX = 1_048_576;
/** The value of the field `version` in every message body. */
export const WIRE_VERSION = 1;

/** Decodes one stream. It buffers at most one frame. */
export interface FrameDecoder {
  /**
   * Takes the next bytes of the stream, and returns the messages that they complete, in order.
   *
   * - If a body is not a valid message, the result has a refusal in its place, and the stream continues.
   * - `frame_empty` and `frame_too_large` end the stream. The decoder returns nothing after them.
   * - If a length is above the limit, the frame is refused before any byte of its body is buffered.
   */
  push(bytes: Uint8Array): readonly Outcome<Message, FrameStatus>[];

  /** Ends the stream. If it ends inside a frame, discards the bytes of that frame and returns `frame_truncated`. */
  end(): Outcome<void, FrameStatus>;

  /** The number of buffered bytes of the incomplete frame. At most `frameBytesMax + 4`. */
  readonly pendingBytes: number;
}

/** Layer 2: encodes messages as frames, and decodes frames. */
export interface Frames {
  /**
   * Encodes one frame. The caller must pass a message that has a canonical form and is not too large. Any other message
   * is a bug of the caller, so `encode` throws.
   */
  encode(message: Message): Uint8Array;
  decoder(): FrameDecoder;
  /**
   * Compresses a frame, for a peer whose decoder can inflate it. Returns the frame unchanged if compression saves
   * nothing.
   *
   * If a layer has no `pack`, the node omits `inflates` from its Hello, and peers send it uncompressed frames.
   */
  pack?(frame: Uint8Array): Uint8Array;
  /**
   * Whether the layer encodes and decodes the fields `base` of a digest and `baseUnknown` of a Ping. If it does not,
   * the node sends and receives only whole digests.
   */
  readonly deltas?: true;
}

/** The dependencies and options of layer 2. */
export interface FramesOptions {
  readonly content: Content;
  /** Maximum size of the body of one frame, in bytes. Default: `FRAME_BYTES_MAX`. */
  readonly frameBytesMax?: number;
}

/** Makes layer 2. */
export type CreateFrames = (options: FramesOptions) => Frames;
