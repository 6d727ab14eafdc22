/** What a learner writes who follows each third hint word for word. */
import type { Decoder, Found } from '#given/lab-02-frames';

// Make a Uint8Array for the length and the body. Write the length of the body with setUint32 at offset 0, and put the
// body behind it with set.
export const frame = (body: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(4 + body.length);
  new DataView(bytes.buffer).setUint32(0, body.length);
  bytes.set(body, 4);
  return bytes;
};

export const createDecoder = (bodyBytesMax: number): Decoder => {
  let buffer = new Uint8Array(16);
  let used = 0;
  let isOver = false;

  // Write the chunks into one buffer, and drop each frame from it when it is complete. The buffer can be small at
  // first, and at least twice as large whenever a chunk does not fit. Or each body gets a buffer of the length that
  // its frame announces, which is simpler, but a peer that stops sending then costs much more.
  const append = (bytes: Uint8Array): void => {
    if (used + bytes.length > buffer.length) {
      const larger = new Uint8Array(Math.max(2 * buffer.length, used + bytes.length));
      larger.set(buffer);
      buffer = larger;
    }
    buffer.set(bytes, used);
    used += bytes.length;
  };

  return {
    push(bytes) {
      if (isOver) return [];
      const found: Found[] = [];
      // Buffer the bytes in a variable inside createDecoder, and append each chunk. Look first whether the 4 bytes of
      // a length are there, then whether the whole body is there. If not, keep the rest and return the bodies that
      // you have.
      append(bytes);
      let rest = buffer.subarray(0, used);
      // Repeat, as long as there are bytes: read a length, take that many bytes as a body, and go on with the rest.
      // If you use a DataView on the rest, give it the byteOffset of the rest.
      while (rest.length >= 4) {
        const length = new DataView(rest.buffer, rest.byteOffset).getUint32(0);
        // Look at the length as soon as its 4 bytes are there. Add the status to the list, remember that the stream
        // is over, and return an empty list from then on. With `<<`, numbers from 2^31 become negative; getUint32 has
        // no such problem.
        if (length === 0 || length > bodyBytesMax) {
          isOver = true;
          return [...found, length === 0 ? 'frame_empty' : 'frame_too_large'];
        }
        if (rest.length < 4 + length) break;
        // The body is the frame without its first 4 bytes. `subarray` gives that part of a Uint8Array. Return the
        // body in a list.
        const body = rest.subarray(4, 4 + length);
        // Copy what you keep for the next call. Copy also what you return, if it is a view of `bytes`, or of memory
        // that you will write to again. `new Uint8Array(view)` makes a copy.
        found.push(new Uint8Array(body));
        rest = rest.subarray(4 + length);
      }
      if (rest.length < used) buffer.set(rest);
      used = rest.length;
      return found;
    },
    // The answer is true if no byte of a length has come, and no body is expected. If a length has come, and no byte
    // of its body, the stream is inside a frame.
    end: () => used === 0,
  };
};
