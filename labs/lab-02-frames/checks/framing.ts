/** 02.2: a body gets 4 bytes in front that say how long it is. */
import { check, type Check, type Finding } from '#checkpoint';
import { hexOf } from './feeding.ts';
import { LENGTH_BYTES } from './streams.ts';

/** What `frame` gave for a body of so many bytes. */
interface Framed {
  /** undefined: no Uint8Array came back. */
  readonly length?: string;
  readonly bytes?: number;
  readonly hasBody?: boolean;
  /** The frame is another one after the next call. */
  readonly hasChanged?: boolean;
}

const bodyOf = (bytes: number): Uint8Array =>
  Uint8Array.from({ length: bytes }, (_, index) => index % 251);

const textOf = (bytes: number): string => `a body of ${bytes} ${bytes === 1 ? 'byte' : 'bytes'}`;

/** The 4 bytes that say a length, as `frame` should write them. */
const lengthText = (length: number): string =>
  length
    .toString(16)
    .padStart(8, '0')
    .replaceAll(/..(?=.)/g, '$& ');

const numberIn = (text: string): number => Number.parseInt(text.replaceAll(' ', ''), 16);

const reversed = (text: string): string => text.split(' ').reverse().join(' ');

const judge = (bytes: number, framed: Framed): Finding | undefined => {
  const { length, bytes: all = 0, hasBody = false } = framed;
  const right = lengthText(bytes);
  const common = {
    input: textOf(bytes),
    expected: `${right}, then the ${bytes === 1 ? 'byte' : `${bytes} bytes`} of the body`,
  };
  if (length === undefined) {
    return {
      ...common,
      diagnosis: 'no-frame',
      headline: 'frame must return a Uint8Array',
      saw: 'something else',
      because: 'a stream consists of bytes',
    };
  }
  const saw = `${length}, and ${all} bytes in all`;
  if (length === right) {
    if (framed.hasChanged) {
      return {
        ...common,
        diagnosis: 'one-frame-for-all',
        headline: 'The next call of frame has changed this frame',
        saw: 'other bytes after another call',
        because: 'a frame can wait until the network takes it, so each needs its own memory',
      };
    }
    if (hasBody && all === LENGTH_BYTES + bytes) return undefined;
    return {
      ...common,
      diagnosis: 'no-body',
      headline: 'The length is right, but the body does not follow it',
      saw,
      because: 'the receiver takes as many bytes as the length says, whatever they are',
    };
  }
  const says = `${length} means ${numberIn(length)}`;
  if (length === reversed(right)) {
    return {
      ...common,
      diagnosis: 'little-endian',
      headline: 'The bytes of the length are in the wrong order',
      saw,
      because: `the most significant byte comes first, so ${says}`,
    };
  }
  if (numberIn(length) === bytes + LENGTH_BYTES) {
    return {
      ...common,
      diagnosis: 'length-counts-itself',
      headline: 'The length counts its own 4 bytes too',
      saw,
      because: 'the length is that of the body: the receiver would wait for 4 more bytes',
    };
  }
  return {
    ...common,
    diagnosis: 'wrong-length',
    headline: `The frame says that its body has ${numberIn(length)} bytes; it has ${bytes}`,
    saw,
    because: `${says}; one byte counts to 255, and four of them to 4294967295`,
  };
};

export const framingCheck: Check = check({
  id: '02.2',
  law: 'The length prefix counts the bytes of the body',
  points: 10,
  place: { file: 'frames.ts', symbol: 'frame' },
  inputs: ({ random }) => [
    1,
    3,
    255,
    256,
    70_000,
    ...Array.from({ length: 10 }, () => 2 + random.integer(2_000)),
  ],
  observe(parts, bytes: number): Framed {
    const body = bodyOf(bytes);
    const frame = parts['frames']!['frame'] as (body: Uint8Array) => unknown;
    const framed = frame(body);
    if (!(framed instanceof Uint8Array)) return {};
    const before = Buffer.from(framed);
    frame(Uint8Array.of(0xee, 0xee));
    const rest = before.subarray(LENGTH_BYTES);
    return {
      length: hexOf(before.subarray(0, LENGTH_BYTES)),
      bytes: before.length,
      hasBody: rest.every((byte, index) => byte === body[index]),
      hasChanged: !before.equals(framed),
    };
  },
  judge,
  inputText: textOf,
  proves: (count) => `${count} bodies of 1 to 70 000 bytes`,
});
