/**
 * Compresses the long bodies of frames with deflate, for a peer whose Hello states that it can inflate them.
 *
 *   length | 0x01 | raw deflate of the canonical JSON
 *
 * JSON begins with a brace, so the first byte tells the two kinds of body apart. Hashes and signatures always cover the
 * uncompressed text.
 *
 * To stop decompression bombs, the inflated body is bounded by the maximum size of a body and by a compression ratio,
 * which the sender also respects. At level 1, 256 records by one author shrink to 23 % in 0.9 ms. Level 6 takes twice
 * as long and gains nothing.
 */
import { deflateRawSync, inflateRawSync } from 'node:zlib';
import type { FrameStatus } from '#contracts/frames.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { frameFor, LENGTH_BYTES } from './decoder.ts';

const PACKED = 0x01;
/** A body of at most this many bytes is not compressed. */
const PACK_BYTES_MIN = 1_024;
/** The largest compression ratio. The JSON of records has a ratio of two to five. */
export const RATIO_MAX = 64;
const LEVEL = 1;

/** The compressed form of each frame. It is cached, because one frame is sent to many peers. */
const packs = new WeakMap<Uint8Array, Uint8Array>();

const deflate = (frame: Uint8Array): Uint8Array => {
  const body = frame.subarray(LENGTH_BYTES);
  const deflated = deflateRawSync(body, { level: LEVEL });
  const bytes = 1 + deflated.length;
  if (bytes >= body.length || bytes * RATIO_MAX < body.length) return frame;
  const packed = frameFor(bytes);
  packed[LENGTH_BYTES] = PACKED;
  packed.set(deflated, LENGTH_BYTES + 1);
  return packed;
};

/**
 * Compresses a frame. Returns the frame itself if it is short, would not get shorter, or would exceed `RATIO_MAX`. The
 * result is cached, so the caller must not change the frame or the result afterwards.
 */
export const pack = (frame: Uint8Array): Uint8Array => {
  if (frame.length - LENGTH_BYTES <= PACK_BYTES_MIN) return frame;
  return packs.getOrInsertComputed(frame, () => deflate(frame));
};

/** Whether a body is compressed. */
export const isPacked = (body: Uint8Array): boolean => body[0] === PACKED;

/** Inflates a body for which `isPacked` is true. Refuses it if it is damaged, or if the result would be too long. */
export const unpack = (
  body: Uint8Array,
  frameBytesMax: number,
): Outcome<Uint8Array, FrameStatus> => {
  const maxOutputLength = Math.min(frameBytesMax, RATIO_MAX * body.length);
  try {
    return accepted(inflateRawSync(body.subarray(1), { maxOutputLength }));
  } catch (error) {
    const { message } = error as Error;
    return refused('message_malformed', `expected at most ${maxOutputLength} bytes: ${message}`);
  }
};
