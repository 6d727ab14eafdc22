/** Hands the pieces of a stream to a decoder, and says what it gives for each, in words. */
import type { Parts, TraceLine } from '#checkpoint';
import { textOf, whileHearing } from '#labs/harness/grading/child/printed.ts';
import type { Decoder } from '../given.ts';
import { bytesOf, cutAt, listText, shownBytes, type Bytes, type Stream } from './streams.ts';

/** What `push` gave for one piece, and what was printed meanwhile. */
export interface Fed {
  /** Bodies in hex, and statuses. */
  readonly found: readonly string[];
  /** What came back, if that is no list of bodies and statuses. */
  readonly strange?: string;
  /** A body is a part of a larger memory. */
  readonly hasView?: boolean;
  /** The same bodies after the last piece, if they have changed. */
  readonly later?: readonly string[];
  readonly printed?: readonly string[];
}

/** Any bytes for people, also very many. */
export const hexOf = (bytes: Uint8Array): string => {
  const first = Array.from(bytes.subarray(0, 99), (byte) => byte.toString(16).padStart(2, '0'));
  return shownBytes(first, bytes.length) || 'an empty body';
};

const isKnown = (item: unknown): boolean => item === 'frame_empty' || item === 'frame_too_large';

/** A value that has no business there, in a few words. */
const nameOf = (value: unknown): string => {
  if (value instanceof Uint8Array) return 'one Uint8Array, and no list';
  if (typeof value !== 'object' || value === null) return String(value).slice(0, 40);
  return `an object (${value.constructor?.name ?? 'without a class'})`;
};

/** What a call of `push` gave, in words. */
const wordsOf = (returned: unknown): Fed => {
  if (!Array.isArray(returned)) return { found: [], strange: nameOf(returned) };
  const items = returned as readonly unknown[];
  const strange = items.find((item) => !(item instanceof Uint8Array) && !isKnown(item));
  if (items.includes(strange)) return { found: [], strange: `a list with ${nameOf(strange)}` };
  const hasView = items.some(
    (item) => item instanceof Uint8Array && item.length < item.buffer.byteLength,
  );
  const found = items.map((item) => (item instanceof Uint8Array ? hexOf(item) : String(item)));
  return { found, ...(hasView && { hasView }) };
};

/** Hands over pieces, each in the memory that the stream asks for. What was used is overwritten. */
const createHands = (memory: Stream['memory']) => {
  const BEFORE = 5;
  const OTHER = 0xee;
  const same = new Uint8Array(256);
  return (piece: Bytes, use: (bytes: Uint8Array) => void): void => {
    const bytes = Uint8Array.from(piece, (word) => Number.parseInt(word, 16));
    if (memory === 'own') {
      use(bytes);
      return;
    }
    const room = memory === 'same' ? same : new Uint8Array(2 * BEFORE + bytes.length);
    const start = memory === 'same' ? 0 : BEFORE;
    room.fill(OTHER);
    room.set(bytes, start);
    use(room.subarray(start, start + bytes.length));
    if (memory === 'same') room.fill(OTHER);
  };
};

/** Where the limit does not matter. */
const HIGH_LIMIT = 1_000;

export const decoderOf = (parts: Parts, bodyBytesMax = HIGH_LIMIT): Decoder =>
  (parts['frames']!['createDecoder'] as (bodyBytesMax: number) => Decoder)(bodyBytesMax);

/** Feeds a decoder with the pieces. Looks at each result before the next piece comes, and again at the end. */
export const feed = (decoder: Decoder, { memory }: Stream, pieces: readonly Bytes[]): Fed[] => {
  const hand = createHands(memory);
  const returned: unknown[] = [];
  const fed = pieces.map((piece) => {
    const printed: string[] = [];
    const hear = (values: readonly unknown[]): string => {
      printed.push(textOf(values));
      return printed.at(-1)!;
    };
    let words: Fed = { found: [] };
    hand(piece, (bytes) => {
      returned.push(whileHearing<unknown>(hear, () => decoder.push(bytes)));
      words = wordsOf(returned.at(-1));
    });
    return { ...words, ...(printed.length > 0 && { printed }) };
  });
  return fed.map((each, index) => {
    const { found: later } = wordsOf(returned[index]);
    return listText(later) === listText(each.found) ? each : { ...each, later };
  });
};

/** The same decoder, with a second one that finds other bodies after each piece. */
const withNeighbour = (decoder: Decoder, other: Decoder): Decoder => ({
  push(bytes) {
    const found = decoder.push(bytes);
    // Lengths are below a0, and stay.
    other.push(bytes.map((byte) => (byte < 0xa0 ? byte : 0x77)));
    return found;
  },
  end: () => decoder.end(),
});

export const feedAll = (parts: Parts, stream: Stream): Fed[] => {
  const create = () => decoderOf(parts, stream.bodyBytesMax);
  const decoder = stream.hasNeighbour ? withNeighbour(create(), create()) : create();
  return feed(decoder, stream, cutAt(bytesOf(stream), stream.cuts));
};

export const fedText = ({ found, strange, later }: Fed): string =>
  strange ?? `${listText(found)}${later ? `, later ${listText(later)}` : ''}`;

/** A line for each piece: `push(00 00 00 02) gives []`. */
export const linesOf = (pieces: readonly Bytes[], fed: readonly Fed[]): readonly TraceLine[] =>
  fed.flatMap((each, index) => [
    ...(each.printed ?? []).map((text) => ({ text: `printed: ${text}`, printed: true })),
    { text: `push(${shownBytes(pieces[index]!)}) gives ${fedText(each)}` },
  ]);
