/** Hands the chunks of a stream to a decoder, and says what it gives for each, in words. */
import type { Parts, TraceLine } from '#checkpoint';
import { handOver } from '#labs/harness/checks/awkward.ts';
import { quietly, textOf, whileHearing } from '#labs/harness/grading/child/printed.ts';
import * as given from '../given.ts';
import type { Decoder } from '../given.ts';
import { bytesOf, cutAt, listText, shownBytes, type Bytes, type Stream } from './streams.ts';

/** What `push` gave for one chunk, and what was printed meanwhile. */
export interface Fed {
  /** Bodies in hex, and statuses. */
  readonly found: readonly string[];
  /** What came back, if that is no list of bodies and statuses. */
  readonly strange?: string;
  /** A body is a part of a larger memory. */
  readonly hasView?: boolean;
  /** Two of the bodies lie in the same memory. */
  readonly hasOverlap?: boolean;
  /** The same bodies after the last chunk, if they have changed. */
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

const overlap = (left: Uint8Array, right: Uint8Array): boolean =>
  left.buffer === right.buffer &&
  left.byteOffset < right.byteOffset + right.length &&
  right.byteOffset < left.byteOffset + left.length;

/** What a call of `push` gave, in words. */
const wordsOf = (returned: unknown): Fed => {
  if (!Array.isArray(returned)) return { found: [], strange: nameOf(returned) };
  const items = returned as readonly unknown[];
  const strange = items.find((item) => !(item instanceof Uint8Array) && !isKnown(item));
  if (items.includes(strange)) return { found: [], strange: `a list with ${nameOf(strange)}` };
  const bodies = items.filter((item) => item instanceof Uint8Array);
  const hasOverlap = bodies.some((body, index) =>
    bodies.slice(0, index).some((other) => overlap(body, other)),
  );
  const hasView = bodies.some(({ length, buffer }) => length < buffer.byteLength);
  const found = items.map((item) => (item instanceof Uint8Array ? hexOf(item) : String(item)));
  return { found, ...(hasView && { hasView }), ...(hasOverlap && { hasOverlap }) };
};

/** Where the limit does not matter. */
const HIGH_LIMIT = 1_000;

export const decoderOf = (parts: Parts, bodyBytesMax = HIGH_LIMIT): Decoder =>
  (parts['frames']!['createDecoder'] as (bodyBytesMax: number) => Decoder)(bodyBytesMax);

/** Feeds a decoder with the chunks. Looks at each result before the next chunk comes, and again at the end. */
export const feed = (decoder: Decoder, { form }: Stream, pieces: readonly Bytes[]): Fed[] => {
  const returned: unknown[] = [];
  const fed = pieces.map((piece) => {
    const printed: string[] = [];
    const hear = (values: readonly unknown[]): string => {
      printed.push(textOf(values));
      return printed.at(-1)!;
    };
    let words: Fed = { found: [] };
    handOver(given.bytesOf(piece.join(' ')), form, (bytes) => {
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

/** The decoder for a stream. If the stream has a neighbour, a second decoder works after each chunk. */
export const decoderFor = (parts: Parts, { bodyBytesMax, neighbour }: Stream): Decoder => {
  const decoder = decoderOf(parts, bodyBytesMax);
  if (!neighbour) return decoder;
  return {
    push(bytes) {
      const found = decoder.push(bytes);
      quietly(() => {
        const other = decoderOf(parts);
        for (const chunk of neighbour) other.push(given.bytesOf(chunk));
      });
      return found;
    },
    end: () => decoder.end(),
  };
};

export const feedAll = (parts: Parts, stream: Stream): Fed[] =>
  feed(decoderFor(parts, stream), stream, cutAt(bytesOf(stream), stream.cuts));

export const fedText = ({ found, strange, later }: Fed): string =>
  strange ?? `${listText(found)}${later ? `, later ${listText(later)}` : ''}`;

/** A line for each chunk: `push(00 00 00 02) gives []`. */
export const linesOf = (pieces: readonly Bytes[], fed: readonly Fed[]): readonly TraceLine[] =>
  fed.flatMap((each, index) => [
    ...(each.printed ?? []).map((text) => ({ text: `printed: ${text}`, printed: true })),
    { text: `push(${shownBytes(pieces[index]!)}) gives ${fedText(each)}` },
  ]);
