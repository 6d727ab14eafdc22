/** Check 02.6 (frames): the learner's decoder refuses a length of 0 or above the limit, and accepts all others. */
import { check, type Check } from '#checkpoint';
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import type { Random } from '#reference/sim/random.ts';
import {
  causesOfOverwriting,
  judgeWith,
  observeStream,
  type Mistake,
  type Observed,
  type Wrong,
} from './judging.ts';
import { linesOf } from './feeding.ts';
import {
  byteByByte,
  bytesOf,
  completedIn,
  cutAt,
  drawLengths,
  edgesOf,
  isStatus,
  LENGTH_BYTES,
  listText,
  smallerThan,
  streamOf,
  streamText,
  type Stream,
} from './streams.ts';

/** The observed results, or the message of the error that the decoder threw. */
interface Attempt extends Observed {
  readonly threw?: string;
}

const wrongLength = ({ stream, pushedBytes, found, completed }: Wrong): Mistake => {
  const { wrongLength: length, bodyBytesMax } = stream;
  const status = found.findIndex(isStatus);
  const wanted = completed.findIndex(isStatus);
  const lengthBytes = pushedBytes - (edgesOf(stream.bodies).at(-1) ?? 0);
  const general = {
    diagnosis: 'another-status',
    headline: `push does not report the length ${length} correctly`,
    because: `0 is frame_empty, and more than ${bodyBytesMax} is frame_too_large, from the chunk that completes the length`,
  };
  if (0 < lengthBytes && lengthBytes < LENGTH_BYTES && status === completed.length) return general;
  if (length === undefined || lengthBytes < LENGTH_BYTES) {
    return {
      diagnosis: 'refuses-the-longest',
      headline: 'push does not give a body that is within the limit',
      because:
        'every length from 1 to bodyBytesMax is accepted, for each body by itself and without its prefix',
    };
  }
  // Smaller lengths are tried first and were handled correctly, so the sign is the likely cause.
  if (length >= 2 ** 31 && wanted >= 0 && !found.includes('frame_too_large')) {
    return {
      diagnosis: 'length-with-a-sign',
      headline: `The length ${length} is not refused as too large`,
      because: 'all 4 bytes count, and a length is unsigned: its highest bit means 2 ** 31',
    };
  }
  if (wanted < 0 && found.every(isStatus)) {
    return {
      diagnosis: 'refuses-again',
      headline: 'push refuses the stream a second time',
      because:
        'the stream is over: the bytes of later chunks have no meaning, and are no new error',
    };
  }
  if (wanted < 0 || (status >= 0 && found.length > status + 1)) {
    return {
      diagnosis: 'goes-on-after-the-end',
      headline: 'push finds something behind an impossible length',
      because: 'nobody knows where the next frame begins, so no later byte has a meaning',
    };
  }
  if (status < 0 && found.length >= completed.length) {
    return {
      diagnosis: 'accepts-the-body',
      headline: `push gives a body for the length ${length}, where 1 to ${bodyBytesMax} are allowed`,
      because:
        'all 4 bytes of a length count, and the limits hold also for a body that has come whole',
    };
  }
  if (status < 0) {
    return {
      diagnosis: 'waits-for-the-impossible',
      headline: `push does not refuse the length ${length} when its 4 bytes have come`,
      because:
        length === 0
          ? 'a body has at least 1 byte'
          : `at most ${bodyBytesMax} is allowed; a peer could send any length, and your node would wait`,
    };
  }
  if (status < wanted) {
    return {
      diagnosis: 'loses-what-was-right',
      headline: 'The frames before the wrong length are lost',
      because: 'they were complete and correct before the stream went wrong',
    };
  }
  return general;
};

const judgeWrongLength = judgeWith(wrongLength);

/** Impossible lengths and the longest possible one, after 0 to 3 good frames. */
const withWrongLengths = (random: Random): readonly Stream[] => {
  const bodyBytesMax = 5 + random.integer(8);
  const lengths = [0, bodyBytesMax + 1, 2 ** 31, 2 ** 32 - 1];
  return [0, 1, 2, 3].flatMap((count) => {
    const good = drawLengths(random, count, 4);
    return [
      streamOf([...good, bodyBytesMax], { bodyBytesMax }),
      ...lengths.flatMap((length) => {
        const stream = streamOf(good, { bodyBytesMax, wrongLength: length });
        const end = (edgesOf(stream.bodies).at(-1) ?? 0) + LENGTH_BYTES;
        return [stream, { ...stream, cuts: [end] }, byteByByte(stream)];
      }),
    ];
  });
};

const BORDERS: readonly Stream[] = [
  // The limit is for each body, not for a chunk or for the stream.
  ...[1, 3].flatMap((bodyBytesMax) => {
    const stream = streamOf([bodyBytesMax, bodyBytesMax, bodyBytesMax], { bodyBytesMax });
    return [stream, { ...stream, cuts: [2, 9] }, byteByByte(stream)];
  }),
  // The shortest body, with each cut.
  ...byteByByte(streamOf([1, 1])).cuts.map((cut) =>
    streamOf([], { bodies: ['a1', '00'], bodyBytesMax: 5, cuts: [cut] }),
  ),
  streamOf([256], { bodyBytesMax: 256 }),
  ...[1, 256, 65_536].map((bodyBytesMax) =>
    streamOf([1], { bodyBytesMax, wrongLength: bodyBytesMax + 1 }),
  ),
  // The last byte of each of these lengths would be a valid length.
  ...[BEYOND.bits8, BEYOND.bits16, 2 ** 24 + 1, BEYOND.bits31].map((length) =>
    streamOf([], { bodyBytesMax: 5, wrongLength: length }),
  ),
  // The length comes in two chunks, and the rest of the stream with the second one or after it.
  ...[0, 6].flatMap((length) =>
    [[7], [7, 9], [10]].map((cuts) =>
      streamOf([1], { bodyBytesMax: 5, wrongLength: length, cuts }),
    ),
  ),
  // A second impossible length and a frame follow the first one.
  ...[0, 6].flatMap((wrongLength) =>
    [[], [4], [4, 8], [2, 4, 8], [2, 8], [6, 8]].map((cuts) =>
      streamOf([], { bodyBytesMax: 5, wrongLength, cuts, after: '00 00 00 00 00 00 00 01 f1' }),
    ),
  ),
  // Each byte of a length counts, also if the length is cut, or follows a frame that was cut.
  ...[0, BEYOND.bits8, BEYOND.bits16, 2 ** 24 + 1, BEYOND.bits31].flatMap((wrongLength) =>
    [[2], [6], [7], [8]].map((cuts) =>
      streamOf([1], { bodyBytesMax: 5, wrongLength, cuts, after: 'f1' }),
    ),
  ),
  ...[1_000, 65_535, 1_000_000, FRAME_BYTES_MAX].map((bodyBytesMax) =>
    streamOf([], { bodyBytesMax, wrongLength: bodyBytesMax + 1 }),
  ),
];

export const refusingCheck: Check = check<Stream, Attempt>({
  id: '02.6',
  after: ['02.2', '02.4'],
  law: 'Only an impossible length ends the stream, and earlier frames count',
  points: 12,
  place: { file: 'frames.ts', symbol: 'push' },
  inputs: ({ random }) => [...withWrongLengths(random), ...BORDERS],
  observe(parts, stream: Stream, _others, load = () => parts): Attempt {
    try {
      return observeStream(load, stream);
    } catch (error) {
      // Code that refuses by throwing throws a plain Error. Every other error is reported with its line.
      if (!(error instanceof Error) || error.name !== 'Error') throw error;
      return { fed: [], threw: error.message };
    }
  },
  judge(stream, attempt) {
    const { threw } = attempt;
    if (threw === undefined) return judgeWrongLength(stream, attempt);
    return {
      diagnosis: 'throws',
      headline: 'push throws, and everything that it had found is lost',
      input: streamText(stream),
      saw: `Error: ${threw}`.slice(0, 100),
      expected: completedIn(stream).map(listText).join(', then '),
      because:
        stream.wrongLength === undefined
          ? 'every length in this stream is within the limit, and push throws for no input'
          : 'a wrong length is bad input from the network, so push returns a status for it',
    };
  },
  causes: causesOfOverwriting,
  smaller: smallerThan,
  inputText: streamText,
  describe: (stream, { fed }) => linesOf(cutAt(bytesOf(stream), stream.cuts), fed),
  proves: (count) => `${count} streams with lengths of 0, of the limit, above it, and of 2^32 - 1`,
});
