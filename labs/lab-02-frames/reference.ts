/**
 * The functions of lab 02 (frames), implemented with the reference node's framing code. The bodies stay plain bytes,
 * and are not parsed as messages.
 */
import type { Message } from '#contracts/messages.ts';
import { accepted } from '#contracts/outcome.ts';
import { createDecoder as createReference, frameFor, LENGTH_BYTES } from '#reference/layers/frames/decoder.ts';
import type { Decoder, Found } from './given.ts';

/** Makes a frame as the reference's `encode` does, but with any bytes in place of the text of a message. */
export const frame = (body: Uint8Array): Uint8Array => {
  const bytes = frameFor(body.length);
  bytes.set(body, LENGTH_BYTES);
  return bytes;
};

/** Wraps the reference's decoder. The node parses each body at once, but here the caller keeps it, so it is copied. */
export const createDecoder = (bodyBytesMax: number): Decoder => {
  const decoder = createReference({
    frameBytesMax: bodyBytesMax,
    read: (body) => accepted(new Uint8Array(body) as unknown as Message),
  });
  return {
    push: (bytes) =>
      decoder
        .push(bytes)
        .map((outcome) => (outcome.ok ? outcome.value : outcome.status) as unknown as Found),
    end: () => decoder.end().ok,
  };
};
