/**
 * Framing: each message is sent as a length of 4 bytes, followed by its canonical JSON.
 *
 * decoder.ts splits a stream into bodies, and message.ts converts between a body and a message. packing.ts compresses
 * long bodies.
 */
import { FRAME_BYTES_MAX, type CreateFrames } from '#contracts/frames.ts';
import { createDecoder, frameFor, LENGTH_BYTES } from './decoder.ts';
import { readBody, writeBody } from './message.ts';
import { isPacked, pack, unpack } from './packing.ts';

/** The reference implementation of layer 2. */
export const create: CreateFrames = ({ content, frameBytesMax = FRAME_BYTES_MAX }) => ({
  encode(message) {
    const text = writeBody(content, message);
    const bytes = Buffer.byteLength(text);
    if (bytes > frameBytesMax) {
      throw new Error(
        `a ${message.type} message of ${bytes} bytes is above the limit of ${frameBytesMax}`,
      );
    }
    const frame = frameFor(bytes);
    new TextEncoder().encodeInto(text, frame.subarray(LENGTH_BYTES));
    return frame;
  },

  decoder: () =>
    createDecoder({
      frameBytesMax,
      read(body) {
        if (!isPacked(body)) return readBody(content, body);
        const unpacked = unpack(body, frameBytesMax);
        return unpacked.ok ? readBody(content, unpacked.value) : unpacked;
      },
    }),

  pack,
  deltas: true,
});
