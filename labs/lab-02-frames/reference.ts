/** The reference behind the learner's interface: its decoder without the messages in the bodies. */
import type { Message } from '#contracts/messages.ts';
import { accepted } from '#contracts/outcome.ts';
import { createDecoder as createReference, frameFor, LENGTH_BYTES } from '#reference/layers/frames/decoder.ts';
import type { Decoder, Found } from './given.ts';

/** `encode` of the reference fills the same frame with the text of a message. */
export const frame = (body: Uint8Array): Uint8Array => {
  const bytes = frameFor(body.length);
  bytes.set(body, LENGTH_BYTES);
  return bytes;
};

/** In the node a body is read at once. Here it stays, so it is copied. */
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
