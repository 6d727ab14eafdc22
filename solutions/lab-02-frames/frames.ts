/** The plain solution: an incomplete frame lies in a buffer that doubles when it is full. */
import type { Decoder, Found } from '#given/lab-02-frames';

const LENGTH_BYTES = 4;

export const frame = (body: Uint8Array): Uint8Array => {
  const bytes = new Uint8Array(LENGTH_BYTES + body.length);
  new DataView(bytes.buffer).setUint32(0, body.length);
  bytes.set(body, LENGTH_BYTES);
  return bytes;
};

export const createDecoder = (bodyBytesMax: number): Decoder => {
  let waiting = new Uint8Array(LENGTH_BYTES);
  /** How many bytes of `waiting` are used. */
  let used = 0;
  /** The length of the body that comes; 0 while its length is still coming. */
  let bodyBytes = 0;
  let isOver = false;

  const keep = (bytes: Uint8Array): void => {
    if (used + bytes.length > waiting.length) {
      const larger = new Uint8Array(Math.max(used + bytes.length, 2 * waiting.length));
      larger.set(waiting);
      waiting = larger;
    }
    waiting.set(bytes, used);
    used += bytes.length;
  };

  return {
    push(bytes) {
      const found: Found[] = [];
      let rest = bytes;
      while (rest.length > 0 && !isOver) {
        const wanted = bodyBytes || LENGTH_BYTES;
        const missing = wanted - used;
        keep(rest.subarray(0, missing));
        rest = rest.subarray(missing);
        if (used < wanted) break;
        const whole = waiting.subarray(0, wanted);
        waiting = new Uint8Array(LENGTH_BYTES);
        used = 0;
        if (bodyBytes > 0) {
          found.push(whole);
          bodyBytes = 0;
        } else {
          bodyBytes = new DataView(whole.buffer).getUint32(0);
          isOver = bodyBytes === 0 || bodyBytes > bodyBytesMax;
          if (isOver) found.push(bodyBytes === 0 ? 'frame_empty' : 'frame_too_large');
        }
      }
      return found;
    },
    end: () => used === 0 && bodyBytes === 0,
  };
};
