/**
 * The long streams for the checks of lab 02 (frames). Their sizes lie at the boundaries that a buffer or a fast path is
 * likely to have.
 */
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import { BEYOND, type ByteForm } from '#labs/harness/checks/awkward.ts';
import type { LongStream } from './long-streams.ts';
import { LENGTH_BYTES, streamOf, type Stream } from './streams.ts';

/** The powers of two from 8 to 65 536, and the round numbers between them. */
const BORDERS = [...Array.from({ length: 14 }, (_, index) => 8 << index), 100, 1_000, 10_000].sort(
  (left, right) => left - right,
);

/** The lengths of the chunks for bodies of these lengths. */
type Cutting = (bodyBytes: readonly number[], border: number) => readonly number[];

const byFrames: Cutting = (bodyBytes) => bodyBytes.map((bytes) => LENGTH_BYTES + bytes);
const byParts: Cutting = (bodyBytes) => bodyBytes.flatMap((bytes) => [LENGTH_BYTES, bytes]);
const evenly: Cutting = (_, border) => [border];
const unevenly: Cutting = (_, border) => [3, (border >> 1) + 3, 2 * border - 1];

/**
 * Returns a stream for each boundary. It has bodies and whole frames of that size, bodies one byte longer and shorter,
 * and short bodies between them.
 */
const atBorders = (cutting: Cutting, form: ByteForm): readonly LongStream[] =>
  BORDERS.map((border) => {
    const bodyBytes = [border, 3, border - LENGTH_BYTES, border + 1, 2, border - 1];
    return { frames: bodyBytes.length, bodyBytes, chunkBytes: cutting(bodyBytes, border), form };
  });

const MANY_FRAMES = { frames: 700, bodyBytes: [100], chunkBytes: [997] };
const TWO_LONG_FRAMES = { frames: 2, bodyBytes: [BEYOND.bits16], chunkBytes: [40_000] };

/** The streams of 02.3, each with several frames in one chunk. */
export const ONE_CHUNK: readonly (LongStream | Stream)[] = [
  { frames: BEYOND.recursion, bodyBytes: [2], form: 'plain' },
  // Equal bodies can be judged even if they overwrite each other.
  streamOf([], { bodies: ['a1 a2', 'a1 a2', 'a1 a2'] }),
];

/**
 * A single chunk that is at least as large as those of `ONE_CHUNK`, but has fewer frames. It shows whether the size
 * alone makes a decoder fail.
 */
export const FEWER_FRAMES: LongStream = { frames: 1_600, bodyBytes: [121], form: 'plain' };

/** The streams of 02.4. They force a decoder to grow its buffer, and to use it again. */
export const MANY_CHUNKS: readonly LongStream[] = [
  { frames: 2, bodyBytes: [255], form: 'plain' },
  { frames: 1, bodyBytes: [BEYOND.spread], form: 'plain' },
  { ...TWO_LONG_FRAMES, form: 'plain' },
  { ...MANY_FRAMES, form: 'plain' },
  ...atBorders(evenly, 'plain'),
  ...atBorders(unevenly, 'view'),
  { frames: 1, bodyBytes: [1_100], chunkBytes: [1], form: 'plain' },
  { frames: 2, bodyBytes: [BEYOND.spread], chunkBytes: [5, BEYOND.spread], form: 'plain' },
];

/** The streams of 02.5. Their chunks are overwritten after each call, or a second decoder runs beside the first. */
export const REUSED_CHUNKS: readonly LongStream[] = [
  { frames: 3, bodyBytes: [BEYOND.bits16], chunkBytes: [100_000], form: 'reused' },
  { ...MANY_FRAMES, form: 'reused' },
  ...atBorders(byFrames, 'reused'),
  ...atBorders(byParts, 'reused'),
  ...atBorders(evenly, 'reused'),
  ...atBorders(unevenly, 'reused'),
  { frames: 600, bodyBytes: [1_000, 20], chunkBytes: [30_000], form: 'reused' },
  { ...TWO_LONG_FRAMES, form: 'reused' },
  { ...TWO_LONG_FRAMES, form: 'plain', hasTwin: true },
  { ...MANY_FRAMES, form: 'plain', hasTwin: true },
];

/** The streams of 02.6, with the longest body that a limit allows. */
export const AT_THE_LIMIT: readonly LongStream[] = [
  ...[255, 1_000, 65_536, FRAME_BYTES_MAX].map((bodyBytesMax) => ({
    frames: 2,
    bodyBytes: [bodyBytesMax, 1],
    chunkBytes: [2, bodyBytesMax >> 2, bodyBytesMax >> 1],
    bodyBytesMax,
  })),
  // A chunk far above the limit begins between two frames, in a length, or in a body.
  ...[1_004, 2, 500].map((first) => ({
    frames: 200,
    bodyBytes: [1_000],
    chunkBytes: [first, BEYOND.spread],
    bodyBytesMax: 1_000,
  })),
].map((sizes) => ({ ...sizes, form: 'plain' }));

/** The streams of 02.7. Each has a long frame and then a short one, and ends inside or after one of the two. */
export const LATE_ENDS: readonly LongStream[] = [256, 4_096, BEYOND.bits16].flatMap((bytes) =>
  [0, 1, 2, 4, 6, 7].map((missingBytes) => ({
    frames: 2,
    bodyBytes: [bytes, 2],
    chunkBytes: [bytes],
    form: 'plain',
    missingBytes,
  })),
);
