/** Two faulty frame decoders for question 02.10, in which the learner cuts a stream to expose each fault. */
import type { Decoder, Fault, Found } from '../given.ts';
import { createDecoder } from '../reference.ts';
import { LENGTH_BYTES } from './streams.ts';

const BODY_BYTES_MAX = 1_000;

/** Takes one frame out of a chunk, and drops what follows it there. */
const oneFrameAPiece = (): Decoder => {
  let decoder = createDecoder(BODY_BYTES_MAX);
  return {
    push(bytes) {
      const found = decoder.push(bytes);
      if (found.length > 0) decoder = createDecoder(BODY_BYTES_MAX);
      return found.slice(0, 1);
    },
    end: () => decoder.end(),
  };
};

/** Reads a length as soon as its first byte is there. Bytes that have not come count as 0. */
const lengthInOnePiece = (): Decoder => {
  const decoder = createDecoder(BODY_BYTES_MAX);
  /** Bytes of the body that have not come. */
  let missing = 0;
  return {
    push(bytes) {
      const found: Found[] = [];
      for (let rest = bytes; rest.length > 0;) {
        const isLength = missing === 0;
        const taken = rest.subarray(0, isLength ? LENGTH_BYTES : missing);
        rest = rest.subarray(taken.length);
        if (!isLength) {
          missing -= taken.length;
          found.push(...decoder.push(taken));
          continue;
        }
        const length = new Uint8Array(LENGTH_BYTES);
        length.set(taken);
        missing = new DataView(length.buffer).getUint32(0);
        found.push(...decoder.push(length));
      }
      return found;
    },
    end: () => decoder.end(),
  };
};

/** The faulty decoders, each with its description for the question. */
export const FAULTS: {
  readonly [fault in Fault]: { readonly does: string; readonly create: () => Decoder };
} = {
  'one-frame-a-piece': {
    does: 'takes one frame out of a chunk and ignores the rest of this chunk',
    create: oneFrameAPiece,
  },
  'length-in-one-piece': {
    does: 'reads a length from one chunk; if some of its 4 bytes have not come, it takes 0 for them',
    create: lengthInOnePiece,
  },
};

export const createRight = (): Decoder => createDecoder(BODY_BYTES_MAX);
