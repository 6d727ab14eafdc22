/** A generator reads the stream from top to bottom, as if all of it were there, and waits where it is not. */
import type { Decoder, Found } from '#given/lab-02-frames';

export const frame = (body: Uint8Array): Uint8Array => {
  const bytes = Buffer.alloc(4 + body.length);
  bytes.writeUInt32BE(body.length);
  bytes.set(body, 4);
  return bytes;
};

type Reader = Generator<Found | undefined, void, Uint8Array>;

export const createDecoder = (bodyBytesMax: number): Decoder => {
  let rest: Uint8Array = new Uint8Array(0);
  let isInside = false;

  /** Returns the next `count` bytes, as soon as they have arrived. */
  function* take(count: number): Generator<undefined, Uint8Array, Uint8Array> {
    let whole = new Uint8Array(Math.min(count, 64));
    let filled = 0;
    while (filled < count) {
      if (rest.length === 0) rest = yield undefined;
      const taken = rest.subarray(0, count - filled);
      if (filled + taken.length > whole.length) {
        const larger = new Uint8Array(Math.min(count, 4 * (filled + taken.length)));
        larger.set(whole);
        whole = larger;
      }
      whole.set(taken, filled);
      filled += taken.length;
      rest = rest.subarray(taken.length);
      if (filled > 0) isInside = true;
    }
    return whole.subarray(0, count);
  }

  function* read(): Reader {
    for (;;) {
      const length = yield* take(4);
      const bytes = new DataView(length.buffer, length.byteOffset).getUint32(0);
      if (bytes === 0) return void (yield 'frame_empty');
      if (bytes > bodyBytesMax) return void (yield 'frame_too_large');
      const body = yield* take(bytes);
      isInside = false;
      yield body;
    }
  }

  const reader = read();
  reader.next();
  return {
    push(bytes) {
      const found: Found[] = [];
      if (bytes.length === 0) return found;
      let step = reader.next(bytes);
      while (!step.done && step.value !== undefined) {
        found.push(step.value);
        step = reader.next();
      }
      return found;
    },
    end: () => !isInside,
  };
};
