/**
 * Given in lab 02 (frames): the types, and helpers that convert between bytes and hex for your own tests.
 *
 * An answer in `answers.ts` is a value. It can also be a function that gets the question and returns the value.
 */

/** One result of a decoder: the body of a frame, or the reason why the stream cannot continue. */
export type Found = Uint8Array | 'frame_empty' | 'frame_too_large';

/** Finds the frames in one stream. */
export interface Decoder {
  /** Takes the next chunk of the stream, and returns the results that this chunk completes, in order. */
  push(bytes: Uint8Array): readonly Found[];
  /** Ends the stream. Returns true if it ended between two frames, and false if it ended inside a frame. */
  end(): boolean;
}

/** Parses hex into bytes, as in `bytesOf('00 a1')`. */
export const bytesOf = (hex: string): Uint8Array =>
  Uint8Array.from(hex.match(/\S+/g) ?? [], (byte) => Number.parseInt(byte, 16));

/** Formats bytes as hex, such as `'00 a1'`. A status is returned unchanged. */
export const hexOf = (found: Found): string =>
  typeof found === 'string' ? found : Array.from(found, (byte) => byte.toString(16).padStart(2, '0')).join(' ');

/** The answer to question 02.9: the bodies that each of three chunks completes, in hex: `[['a1 a2'], [], ['b1']]`. */
export type Trace =
  | readonly (readonly string[])[]
  | ((question: {
      /** The bytes of each chunk, in hex. */
      readonly pieces: readonly string[];
    }) => readonly (readonly string[])[]);

/** The two wrong decoders of question 02.10. The question says what each one does. */
export type Fault = 'one-frame-a-piece' | 'length-in-one-piece';

/** The positions at which a stream is cut: 4 means after the first 4 bytes. An empty list means one chunk. */
export type Cuts = readonly number[];

/** The answer to question 02.10: for each wrong decoder, cuts that make it lose the frame that the question names. */
export type Explain =
  | { readonly [fault in Fault]: Cuts }
  | ((
      fault: Fault,
      question: {
        /** The bytes of each frame, in hex. */
        readonly frames: readonly string[];
        /** The number of the first frame that must be lost, counted from 1. */
        readonly loses: number;
      },
    ) => Cuts);
