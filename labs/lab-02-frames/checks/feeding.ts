/**
 * Passes the chunks of a stream to a decoder, and records the result for each chunk as text. The checks of lab 02
 * (frames) share these helpers.
 */
import type { Parts, TraceLine } from '#checkpoint';
import { handOver } from '#labs/harness/checks/awkward.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { allowElements } from '#labs/harness/checks/step-counter.ts';
import { textOf, whileHearing } from '#labs/harness/world/hearing.ts';
import { valueText } from '#labs/harness/world/value-text.ts';
import * as given from '../given.ts';
import type { Decoder } from '../given.ts';
import { bytesOf, cutAt, listText, shownBytes, type Bytes, type Stream } from './streams.ts';

/** What `push` gave for one chunk, and what was printed meanwhile. */
export interface Fed {
  /** Bodies in hex, and statuses. */
  readonly found: readonly string[];
  /** A description of the result, if it is not a list of bodies and statuses. */
  readonly strange?: string;
  /** The same bodies after the last chunk, if they have changed. */
  readonly later?: readonly string[];
  /** The list itself after the last chunk, if it has changed. */
  readonly laterList?: readonly string[];
  readonly printed?: readonly string[];
}

export const EMPTY_BODY = 'an empty body';

/** Formats bytes in hex for feedback, and shortens a long sequence. */
export const hexOf = (bytes: Uint8Array): string => {
  const first = Array.from(bytes.subarray(0, 99), (byte) => byte.toString(16).padStart(2, '0'));
  return shownBytes(first, bytes.length) || EMPTY_BODY;
};

export const isKnown = (item: unknown): boolean =>
  item === 'frame_empty' || item === 'frame_too_large';

/** Converts the result of one call of `push` to text. */
const wordsOf = (returned: unknown): Fed => {
  if (returned instanceof Uint8Array) return { found: [], strange: 'one Uint8Array, and no list' };
  if (!Array.isArray(returned)) return { found: [], strange: valueText(returned) };
  const items = returned as readonly unknown[];
  const strange = items.find((item) => !(item instanceof Uint8Array) && !isKnown(item));
  if (items.includes(strange)) return { found: [], strange: `a list with ${valueText(strange)}` };
  const found = items.map((item) => (item instanceof Uint8Array ? hexOf(item) : String(item)));
  return { found };
};

/** The limit on the length of a body, for streams in which the limit does not matter. */
const HIGH_LIMIT = 1_000;

export const decoderOf = (parts: Parts, bodyBytesMax = HIGH_LIMIT): Decoder => {
  // A decoder may prepare the room for a whole body before its bytes come.
  allowElements(bodyBytesMax);
  return (parts['frames']!['createDecoder'] as (bodyBytesMax: number) => Decoder)(bodyBytesMax);
};

const copyOf = <Value>(list: Value): Value => (Array.isArray(list) ? ([...list] as Value) : list);

/** Feeds a decoder with the chunks. Looks at each result before the next chunk comes, and again at the end. */
export const feed = (decoder: Decoder, { form }: Stream, pieces: readonly Bytes[]): Fed[] => {
  const returned: unknown[] = [];
  const copies: unknown[] = [];
  const fed = pieces.map((piece) => {
    const printed: string[] = [];
    const hear = (values: readonly unknown[]): string => {
      printed.push(textOf(values));
      return printed.at(-1)!;
    };
    let words: Fed = { found: [] };
    handOver(given.bytesOf(piece.join(' ')), form, (bytes) => {
      returned.push(whileHearing<unknown>(hear, () => decoder.push(bytes)));
      copies.push(copyOf(returned.at(-1)));
      words = wordsOf(returned.at(-1));
    });
    return { ...words, ...(printed.length > 0 && { printed }) };
  });
  return fed.map((each, index) => {
    const isSame = (found: readonly string[]) => listText(found) === listText(each.found);
    const [later, laterList] = [wordsOf(copies[index]).found, wordsOf(returned[index]).found];
    return { ...each, ...(!isSame(later) && { later }), ...(!isSame(laterList) && { laterList }) };
  });
};

/**
 * Creates the decoder for a stream. If the stream has a `neighbour`, a new decoder gets those bytes after each chunk.
 */
export const decoderFor = (parts: Parts, { bodyBytesMax, neighbour }: Stream): Decoder => {
  if (!neighbour) return decoderOf(parts, bodyBytesMax);
  // This earlier decoder exposes code in which the first decoder sets something for all later ones.
  attempt(() => decoderOf(parts));
  const decoder = decoderOf(parts, bodyBytesMax);
  return {
    push(bytes) {
      const found = copyOf(decoder.push(bytes));
      attempt(() => {
        const other = decoderOf(parts);
        for (const chunk of neighbour) other.push(given.bytesOf(chunk));
      });
      return found;
    },
    end: () => decoder.end(),
  };
};

/** Runs `act` without showing its output or errors. Returns undefined if it throws. */
export const attempt = <Value>(act: () => Value): Value | undefined => {
  try {
    return quietly(act);
  } catch {
    return undefined;
  }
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
