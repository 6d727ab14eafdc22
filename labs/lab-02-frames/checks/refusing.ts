/** 02.6: lengths that no frame may have. */
import { check, type Check } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { judgeWith, type Mistake, type Wrong } from './judging.ts';
import { feedAll, linesOf, type Fed } from './feeding.ts';
import {
  byteByByte,
  bytesOf,
  completedIn,
  cutAt,
  drawLengths,
  edgesOf,
  LENGTH_BYTES,
  listText,
  smallerThan,
  streamOf,
  streamText,
  type Stream,
} from './streams.ts';

/** What was fed, or what was thrown meanwhile. */
interface Attempt {
  readonly fed: readonly Fed[];
  readonly threw?: string;
}

const isStatus = (found: string | undefined): boolean => found?.startsWith('frame_') === true;

const wrongLength = ({ stream, found, completed }: Wrong): Mistake => {
  const { wrongLength: length, bodyBytesMax } = stream;
  if (length === undefined) {
    return {
      diagnosis: 'refuses-the-longest',
      headline: 'A body of exactly bodyBytesMax bytes is refused',
      because: 'bodyBytesMax is the length of the longest body that is accepted',
    };
  }
  // Smaller lengths come first, and were understood.
  if (length >= 2 ** 31) {
    return {
      diagnosis: 'length-with-a-sign',
      headline: `The length ${length} is read as another number`,
      because:
        'all 4 bytes count, and no length is negative; `<<` and getInt32 give negative numbers',
    };
  }
  const status = found.findIndex(isStatus);
  const wanted = completed.findIndex(isStatus);
  if (wanted < 0 && found.every(isStatus)) {
    return {
      diagnosis: 'refuses-again',
      headline: 'push refuses the stream a second time',
      because:
        'the stream is over: the bytes of later pieces have no meaning, and are no new error',
    };
  }
  if (wanted < 0 || (status >= 0 && found.length > status + 1)) {
    return {
      diagnosis: 'goes-on-after-the-end',
      headline: 'push finds something behind a length that cannot be right',
      because: 'nobody knows where the next frame begins, so no later byte has a meaning',
    };
  }
  if (status < 0 && found.length >= completed.length) {
    return {
      diagnosis: 'accepts-the-body',
      headline: `A body of ${length} bytes is accepted, where at most ${bodyBytesMax} are allowed`,
      because: 'the limit is for every body, also for one that has come whole',
    };
  }
  if (status < 0) {
    return {
      diagnosis: 'waits-for-the-impossible',
      headline: `The length ${length} is accepted`,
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
  return {
    diagnosis: 'another-status',
    headline: `The length ${length} has another status`,
    because: `0 is frame_empty, and more than ${bodyBytesMax} is frame_too_large`,
  };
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

export const refusingCheck: Check = check({
  id: '02.6',
  after: ['02.2', '02.4'],
  law: 'An impossible length ends the stream, and frames before it still count',
  points: 12,
  place: { file: 'frames.ts', symbol: 'push' },
  inputs: ({ random }) => withWrongLengths(random),
  observe(parts, stream: Stream): Attempt {
    try {
      return { fed: feedAll(parts, stream) };
    } catch (error) {
      // Code that refuses by throwing throws a plain Error. Every other error is reported with its line.
      if (!(error instanceof Error) || error.name !== 'Error') throw error;
      return { fed: [], threw: error.message };
    }
  },
  judge(stream, { fed, threw }) {
    if (threw === undefined) return judgeWrongLength(stream, fed);
    return {
      diagnosis: 'throws',
      headline: 'push throws, and everything that it had found is lost',
      input: streamText(stream),
      saw: `Error: ${threw}`.slice(0, 100),
      expected: completedIn(stream).map(listText).join(', then '),
      because: 'a wrong length is no bug of the caller: it comes from the network, and is a result',
    };
  },
  smaller: smallerThan,
  inputText: streamText,
  describe: (stream, { fed }) => linesOf(cutAt(bytesOf(stream), stream.cuts), fed),
  proves: (count) => `${count} streams with lengths of 0, of the limit, above it, and of 2^32 - 1`,
});
