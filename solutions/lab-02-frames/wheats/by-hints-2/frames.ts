/** The second way of the hint for 02.8: the shortest code, which leaves the goal open. */
import type { Decoder, Found } from '#given/lab-02-frames';

export function frame(body: Uint8Array): Uint8Array {
  const length = new Uint8Array(4);
  new DataView(length.buffer).setUint32(0, body.length);
  return Uint8Array.from([...length, ...body]);
}

// Or each body gets a buffer of the length that its frame announces, which is simpler, but a peer that stops sending
// then costs much more.
export function createDecoder(bodyBytesMax: number): Decoder {
  let isBody = false;
  let part = new Uint8Array(4);
  let filled = 0;
  let isOver = false;

  function expect(bytes: number, isBodyNext: boolean): void {
    part = new Uint8Array(bytes);
    filled = 0;
    isBody = isBodyNext;
  }

  return {
    push(bytes) {
      const found: Found[] = [];
      for (let at = 0; at < bytes.length && !isOver;) {
        const taken = bytes.subarray(at, at + part.length - filled);
        part.set(taken, filled);
        filled += taken.length;
        at += taken.length;
        if (filled < part.length) continue;
        if (isBody) {
          found.push(part);
          expect(4, false);
          continue;
        }
        const length = new DataView(part.buffer).getUint32(0);
        if (length === 0 || length > bodyBytesMax) {
          isOver = true;
          found.push(length === 0 ? 'frame_empty' : 'frame_too_large');
        } else expect(length, true);
      }
      return found;
    },
    end: () => !isBody && filled === 0,
  };
}
