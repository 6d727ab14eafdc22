/**
 * Framing. A byte stream has no message boundaries, so every message
 * travels in a frame:
 *
 *   4 bytes    the length prefix: the length of the body, unsigned,
 *              most significant byte first (big-endian)
 *   the body   1 byte or more
 *
 * A chunk can be a view into a larger buffer.
 */
import { todo } from '#checkpoint';
import type { Decoder, Found } from '#given/lab-02-frames';

/** 02.2 The frame of one body. The next call does not change it. */
export const frame = (body: Uint8Array): Uint8Array => todo('02.2');

/**
 * A decoder finds the frames in one stream. Every connection of a
 * node has a decoder of its own, and they get their chunks in turns
 * (02.5). `bodyBytesMax` is the length of the longest body that this
 * decoder accepts.
 *
 * 02.8 How do you buffer an incomplete frame? That is your decision.
 * The peer decides how long its frame is and how slowly the bytes come.
 * Your memory and your copying must stay in proportion to the bytes of
 * the frame.
 */
export const createDecoder = (bodyBytesMax: number): Decoder => {
  return {
    /**
     * Takes the next chunk of the stream, and returns what it
     * completes, in order.
     *
     *   02.1 02.3 02.4   The network cuts the stream anywhere, so
     *                    a chunk can have one byte or thousands of
     *                    frames. The bodies are the same for all cuts.
     *   02.5             After `push` has returned, the caller writes
     *                    other bytes into `bytes`. The buffered bytes,
     *                    and the bodies that you returned, stay as
     *                    they are.
     *   02.6             A length of 0 is 'frame_empty', and a length
     *                    above `bodyBytesMax` is 'frame_too_large'. It
     *                    is reported once, as soon as its 4 bytes have
     *                    come. No later byte has a meaning.
     */
    push(bytes) {
      const found: Found[] = [];
      todo('02.1');
      return found;
    },

    /**
     * 02.7 The stream has ended. True: it ended between two frames,
     * or before the first. False: it ended inside a frame. After an
     * impossible length, `end` is not called.
     */
    end: () => todo('02.7'),
  };
};
