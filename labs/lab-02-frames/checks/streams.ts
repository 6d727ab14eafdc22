/**
 * Builds the short byte streams for the checks of lab 02 (frames), cuts them into chunks, and computes which frames
 * each chunk completes. The bodies are easy to tell apart in feedback: `a1 a2`, `b1`.
 */
import { BYTE_FORMS, type ByteForm } from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';

/** Bytes as two hex digits each. */
export type Bytes = readonly string[];

export const LENGTH_BYTES = 4;

export interface Stream {
  /** The bodies in hex: `a1 a2`. */
  readonly bodies: readonly string[];
  /** An invalid length. It follows the frames, and `afterOf` gives the bytes that follow it. */
  readonly wrongLength?: number;
  /** The bytes after `wrongLength`, in hex, in place of the default. */
  readonly after?: string;
  /** The longest body that is accepted, where that matters. */
  readonly bodyBytesMax?: number;
  /** The offsets at which the stream is cut, in ascending order. */
  readonly cuts: readonly number[];
  /** How each chunk is handed over. */
  readonly form: ByteForm;
  /** After each chunk, a new decoder gets these chunks, in hex. */
  readonly neighbour?: readonly string[];
}

/** Another connection, which completes a frame and then stops inside a body of 258 bytes. */
export const NEIGHBOUR = ['00 00 00 02 77 77 00 00 01', '02 77 77'];

/** Bytes that are shown of a body or a chunk. */
const SHOWN_MAX = 32;

/** Formats bytes for feedback: `a1 a2`. A long sequence shows only its first bytes and its length. */
export const shownBytes = (bytes: Bytes, count = bytes.length): string =>
  count <= SHOWN_MAX
    ? bytes.join(' ')
    : `${bytes.slice(0, SHOWN_MAX).join(' ')} ... (${count} bytes)`;

export const bytesIn = (words: string): Bytes => words.split(' ').filter(Boolean);

const lengthOf = (bytes: number): Bytes => bytes.toString(16).padStart(8, '0').match(/../g)!;

export const frameOf = (body: string): Bytes => {
  const bytes = bytesIn(body);
  return [...lengthOf(bytes.length), ...bytes];
};

/** The body of a frame by its index: `b1 b2 b3` for the second one with 3 bytes. */
export const bodyOf = (place: number, length: number): string =>
  Array.from({ length }, (_, index) => (0xa0 + place * 16 + ((index + 1) % 16)).toString(16)).join(
    ' ',
  );

/** Makes a stream in one chunk, whose bodies have these lengths. */
export const streamOf = (lengths: readonly number[], more: Partial<Stream> = {}): Stream => ({
  bodies: lengths.map((length, place) => bodyOf(place, length)),
  cuts: [],
  form: 'plain',
  ...more,
});

export const drawLengths = (random: Random, frames: number, bytesMax: number): readonly number[] =>
  Array.from({ length: frames }, () => 1 + random.integer(bytesMax));

/** Draws lengths of at least 2. The shortest possible body is an edge case, which 02.6 tests. */
export const drawOrdinary = (random: Random, frames: number, bytesMax: number): readonly number[] =>
  drawLengths(random, frames, bytesMax - 1).map((length) => length + 1);

/** Whether the chunks are overwritten after each call, as in 02.5. */
export const isReused = ({ form }: Pick<Stream, 'form'>): boolean => form.startsWith('reused');

/** What follows a length that no frame may have: the body that it announces, or another frame. */
const afterOf = (wrongLength: number, after?: string): Bytes => {
  if (after !== undefined) return bytesIn(after);
  return 0 < wrongLength && wrongLength < 16
    ? bytesIn(bodyOf(5, wrongLength))
    : frameOf(bodyOf(5, 2));
};

export const bytesOf = ({ bodies, wrongLength, after }: Stream): Bytes => [
  ...bodies.flatMap(frameOf),
  ...(wrongLength === undefined ? [] : [...lengthOf(wrongLength), ...afterOf(wrongLength, after)]),
];

/** The numbers of bytes after which a frame is complete. */
export const edgesOf = (bodies: readonly string[]): readonly number[] => {
  let end = 0;
  return bodies.map((body) => (end += frameOf(body).length));
};

/** The chunks between the cuts. */
export const cutAt = (bytes: Bytes, cuts: readonly number[]): readonly Bytes[] => {
  const ends = [...cuts, bytes.length];
  return ends.map((end, index) => bytes.slice(ends[index - 1] ?? 0, end));
};

export const statusOf = (length: number): string =>
  length === 0 ? 'frame_empty' : 'frame_too_large';

export const isStatus = (found: string | undefined): boolean =>
  found?.startsWith('frame_') === true;

/** Returns the correct result for each chunk, as text: the bodies that it completes, and any status. */
export const completedIn = (stream: Stream): readonly (readonly string[])[] => {
  const { bodies, wrongLength, cuts } = stream;
  const edges = edgesOf(bodies);
  const found = bodies.map((body, index) => ({
    body: shownBytes(bytesIn(body)),
    end: edges[index]!,
  }));
  if (wrongLength !== undefined) {
    found.push({ body: statusOf(wrongLength), end: (edges.at(-1) ?? 0) + LENGTH_BYTES });
  }
  const ends = [...cuts, Infinity];
  return ends.map((to, index) => {
    const from = ends[index - 1] ?? 0;
    return found.filter(({ end }) => from < end && end <= to).map(({ body }) => body);
  });
};

export const thousands = (count: number): string =>
  String(count).replaceAll(/\B(?=(?:\d{3})+$)/g, ' ');

export const listText = (found: readonly string[]): string => `[${found.join(', ')}]`;

/** What is special about the way in which the chunks come, as the end of a sentence. */
export const circumstancesOf = ({ form, neighbour }: Pick<Stream, 'form' | 'neighbour'>): string =>
  (form === 'plain' ? '' : `; each chunk is ${BYTE_FORMS[form]}`) +
  (neighbour ? `; after each chunk, a new decoder gets ${neighbour.join(' ')}` : '');

/** Describes a stream for feedback: `(00 00 00 02 a1 a2) (00 00 00 01 b1), cut after byte 3`. */
export const streamText = (stream: Stream): string => {
  const { bodies, wrongLength, cuts, bodyBytesMax } = stream;
  const frames = bodies.map((body) => `(${shownBytes(frameOf(body))})`);
  const wrong =
    wrongLength === undefined
      ? []
      : [`(${lengthOf(wrongLength).join(' ')}) ${afterOf(wrongLength, stream.after).join(' ')}`];
  const isSingle = cuts.length > 3 && cuts.length === bytesOf(stream).length - 1;
  const places = isSingle ? 'byte by byte' : `cut after byte ${cuts.join(', ')}`;
  const where = cuts.length === 0 ? 'in one chunk' : places;
  const limit = bodyBytesMax === undefined ? '' : `; bodyBytesMax is ${bodyBytesMax}`;
  return `${[...frames, ...wrong].join(' ')}, ${where}${limit}${circumstancesOf(stream)}`;
};

/** Streams with one frame, one byte or one cut fewer. */
export const smallerThan = (stream: Stream): readonly Stream[] => {
  const { bodies, cuts } = stream;
  const edges = edgesOf(bodies);
  /** Returns the stream with the `changed` bodies, which lack the bytes between two offsets. The cuts move to match. */
  const without = (changed: readonly string[], from: number, to: number): Stream => {
    const moved = cuts.map((cut) => (cut <= from ? cut : Math.max(from, cut - (to - from))));
    const end = bytesOf({ ...stream, bodies: changed }).length;
    const inside = [...new Set(moved)].filter((cut) => 0 < cut && cut < end);
    return { ...stream, bodies: changed, cuts: inside };
  };
  return [
    ...bodies.map((body, index) =>
      without(bodies.toSpliced(index, 1), edges[index]! - frameOf(body).length, edges[index]!),
    ),
    ...cuts.map((_, index) => ({ ...stream, cuts: cuts.toSpliced(index, 1) })),
    ...bodies.flatMap((body, index) =>
      body.length > 2
        ? [without(bodies.with(index, body.slice(0, -3)), edges[index]! - 1, edges[index]!)]
        : [],
    ),
  ].filter((each) => bytesOf(each).length > 0);
};

export const byteByByte = (stream: Stream): Stream => ({
  ...stream,
  cuts: Array.from({ length: bytesOf(stream).length - 1 }, (_, index) => index + 1),
});

/** Streams of every kind, cut anywhere. */
export const drawStreams = (random: Random, count: number): readonly Stream[] =>
  Array.from({ length: count }, () => {
    const wrong = random.integer(4) === 0 && { wrongLength: random.pick([0, 17, 2 ** 32 - 1]) };
    const lengths = drawLengths(random, 1 + random.integer(4), 8);
    const form = random.pick(['plain', 'reused'] as const);
    const stream = streamOf(lengths, { bodyBytesMax: 16, form, ...wrong });
    return { ...stream, cuts: byteByByte(stream).cuts.filter(() => random.integer(4) === 0) };
  });
