/**
 * Given: the types of lab 02, and bytes in hex for your own tests.
 *
 * An answer in `answers.ts` is a value. It can also be a function that gets the question and returns the value.
 */

/** What a decoder finds in a stream: the body of a frame, or why the stream cannot go on. */
export type Found = Uint8Array | 'frame_empty' | 'frame_too_large';

/** Finds the frames in one stream. */
export interface Decoder {
  /** Takes the next chunk of the stream, and returns what it completes, in order. */
  push(bytes: Uint8Array): readonly Found[];
  /** The stream has ended. True: it ended between two frames. False: it ended inside a frame. */
  end(): boolean;
}

/** The bytes of a string in hex: `bytesOf('00 a1')`. */
export const bytesOf = (hex: string): Uint8Array =>
  Uint8Array.from(hex.match(/\S+/g) ?? [], (byte) => Number.parseInt(byte, 16));

/** Bytes in hex, such as `'00 a1'`. A status stays as it is. */
export const hexOf = (found: Found): string =>
  typeof found === 'string' ? found : Array.from(found, (byte) => byte.toString(16).padStart(2, '0')).join(' ');

/** 02.9 For each of the three chunks the bodies that it completes, in hex: `[['a1 a2'], [], ['b1']]`. */
export type Trace =
  | readonly (readonly string[])[]
  | ((question: {
      /** The bytes of each chunk, in hex. */
      readonly pieces: readonly string[];
    }) => readonly (readonly string[])[]);

/** The two wrong decoders of 02.10. The question says what each one does. */
export type Fault = 'one-frame-a-piece' | 'length-in-one-piece';

/** Where a stream is cut: 4 means after the first 4 bytes. An empty list means one chunk. */
export type Cuts = readonly number[];

/** 02.10 For each wrong decoder the cuts with which it loses the frame that the question names. */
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
