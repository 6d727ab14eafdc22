/** 02.1 and 02.3 to 02.5: the bodies that a decoder finds, however the stream is cut. */
import { check, TOP, type Check, type Draw, type Finding } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { judgeWith, type Mistake, type Wrong } from './judging.ts';
import { feedAll, linesOf, type Fed } from './feeding.ts';
import {
  byteByByte,
  bytesIn,
  bytesOf,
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

interface Decoding extends Pick<Check<Stream>, 'id' | 'law' | 'points' | 'after' | 'proves'> {
  /** What else is judged, where all that was found is right. */
  readonly judgeLater?: (stream: Stream, fed: readonly Fed[]) => Finding | undefined;
  readonly streams: (random: Random) => readonly Stream[];
  readonly mistakeOf: (wrong: Wrong) => Mistake;
}

const decoding = ({ streams, mistakeOf, judgeLater, ...rest }: Decoding): Check =>
  check({
    ...rest,
    place: { file: 'frames.ts', symbol: 'push' },
    inputs: ({ random }: Draw) => streams(random),
    observe: (parts, stream: Stream) => feedAll(parts, stream),
    judge: (stream, fed: readonly Fed[]) =>
      judgeWith(mistakeOf)(stream, fed) ?? judgeLater?.(stream, fed),
    smaller: smallerThan,
    inputText: streamText,
    describe: (stream, fed: readonly Fed[]) => linesOf(cutAt(bytesOf(stream), stream.cuts), fed),
  });

// --- 02.1, 02.3: whole frames --------------------------------------------------------------------------

const ANOTHER_BODY: Mistake = {
  diagnosis: 'another-body',
  headline: 'The body is not the one in the frame',
  because: 'a body is given as it was sent: all of its bytes, in their order',
};

const oneFrame = ({ found }: Wrong): Mistake =>
  found.length > 0
    ? ANOTHER_BODY
    : {
        diagnosis: 'gives-nothing',
        headline: 'The whole frame is here, and push does not give its body',
        because: 'a body is given as soon as its last byte has come',
      };

/** The second length was read where the first one lies. */
const isFirstLengthAgain = ({ stream: { bodies }, found, completed }: Wrong): boolean => {
  const bytes = bytesIn(found[1] ?? '').length;
  return bytes > 0 && bytes === bytesIn(bodies[0]!).length && found[1] !== completed[1];
};

const severalFrames = (wrong: Wrong): Mistake => {
  const { found, completed } = wrong;
  if (isFirstLengthAgain(wrong)) {
    return {
      diagnosis: 'first-length-again',
      headline: 'Frame 2 gets the length of frame 1',
      because:
        'a DataView of `x.buffer` begins where the memory begins, and not where the view x begins',
    };
  }
  // Shorter ones come first, and were found.
  if (wrong.stream.bodies.some((body) => bytesIn(body).length > 255)) {
    return {
      diagnosis: 'length-in-one-byte',
      headline: 'A length above 255 is read as another number',
      because: 'all 4 bytes of the length count: 00 00 01 00 means 256',
    };
  }
  const lost = completed.findIndex((body, index) => body !== found[index]) + 1;
  if (found.some((each) => each.startsWith('frame_'))) {
    return {
      diagnosis: 'length-at-another-place',
      headline: `The length of frame ${lost} is read at the wrong place`,
      because: 'a frame has 4 bytes more than its body, and the next one begins right behind it',
    };
  }
  if (found.length >= completed.length) return ANOTHER_BODY;
  return {
    diagnosis: 'frame-lost',
    headline: `Frame ${lost} of ${completed.length} is lost: it came in the same piece as the one before`,
    because: 'nobody sends these bytes again: push must give every frame that a piece completes',
  };
};

/** Bytes of a body can look like a length. */
const LIKE_A_LENGTH = '00 00 00 01';

// --- 02.4, 02.5: any cuts ------------------------------------------------------------------------------

/** Where the cuts are: in a length, in a body (also before its first byte), or between two frames. */
const placesOf = ({ bodies, cuts }: Stream): ReadonlySet<'length' | 'body' | 'edge'> => {
  const edges = [0, ...edgesOf(bodies)];
  return new Set(
    cuts.map((cut) => {
      const inFrame = cut - edges.findLast((edge) => edge <= cut)!;
      if (inFrame === 0) return 'edge';
      return inFrame < LENGTH_BYTES ? 'length' : 'body';
    }),
  );
};

const anyCuts = ({ stream }: Wrong): Mistake => {
  // Without the other decoder, these cuts were tried before.
  if (stream.hasNeighbour) {
    return {
      diagnosis: 'one-memory-for-all',
      headline: 'Two streams get into each other',
      because:
        'a variable outside createDecoder is one for all decoders, and each link has its own',
      place: { file: 'frames.ts', symbol: TOP },
    };
  }
  const places = placesOf(stream);
  if (places.has('length')) {
    return {
      diagnosis: 'length-in-pieces',
      headline: 'A length that comes in two pieces is not understood',
      because: 'the network can cut between any two bytes, also between those of a length',
    };
  }
  if (places.has('body')) {
    return {
      diagnosis: 'body-in-pieces',
      headline: 'A body that comes in pieces is not put together',
      because: 'what a piece leaves incomplete must wait, and the next piece goes on from there',
    };
  }
  return stream.memory === 'larger'
    ? {
        diagnosis: 'reads-beside-the-piece',
        headline: 'push reads bytes that do not belong to the piece',
        because:
          'the piece is a view of a larger buffer: `bytes.buffer` begins `bytes.byteOffset` earlier',
      }
    : {
        diagnosis: 'frames-in-pieces',
        headline: 'Frames that come one after the other are not found',
        because: 'after a frame the next one begins, in the same piece or in the next',
      };
};

/** Every single cut, then every pair of cuts. */
const allCuts = (stream: Stream): readonly Stream[] => {
  const places = Array.from({ length: bytesOf(stream).length - 1 }, (_, index) => index + 1);
  const pairs = places.flatMap((first) => places.slice(first).map((second) => [first, second]));
  return [...places.map((cut) => [cut]), ...pairs].map((cuts) => ({ ...stream, cuts }));
};

const cutEverywhere = (random: Random, more: Partial<Stream>): readonly Stream[] => {
  const three = streamOf(drawLengths(random, 3, 4), more);
  const two = streamOf([1, 2], more);
  return [...allCuts(two), ...allCuts(three), byteByByte(three)];
};

const CHANGED: Mistake = {
  diagnosis: 'keeps-the-callers-bytes',
  headline: 'Bytes that wait have changed after push returned',
  because:
    'the caller has written ee into its buffer; a view such as `subarray` shows that, a copy does not',
};

/** Bodies that were right, and are not any more. */
const judgeChanged = (stream: Stream, fed: readonly Fed[]): Finding | undefined => {
  const at = fed.findIndex(({ later }) => later !== undefined);
  const changed = fed[at];
  if (changed === undefined) return undefined;
  const saw = listText(changed.later!);
  if (changed.later!.length !== changed.found.length) {
    return {
      diagnosis: 'gives-one-list',
      headline: 'The list that push returned has changed later',
      input: streamText(stream),
      saw: `push ${at + 1} gave ${listText(changed.found)}; later the same list is ${saw}`,
      expected: `${listText(changed.found)}, also later`,
      because: 'each call of push needs a list of its own',
    };
  }
  return {
    diagnosis: 'gives-what-changes',
    headline: 'A body has changed after push returned it',
    input: streamText(stream),
    saw: `push ${at + 1} gave ${listText(changed.found)}; later the same list is ${saw}`,
    expected: `${listText(changed.found)}, also later`,
    because: saw.includes('ee')
      ? 'the body is a view of the buffer of the caller, who has written ee into it; a copy stays'
      : 'the body is a view of memory that a later push has written to; a copy stays',
  };
};

export const decodingChecks = {
  oneFrame: decoding({
    id: '02.1',
    law: 'A frame that arrives in one chunk gives its body',
    points: 5,
    streams: (random) => [3, 1, 1 + random.integer(12)].map((length) => streamOf([length])),
    mistakeOf: oneFrame,
    proves: (count) => `${count} frames, each in one piece`,
  }),
  severalFrames: decoding({
    id: '02.3',
    after: ['02.2'],
    law: 'One chunk may complete several frames',
    points: 12,
    streams: (random) => [
      streamOf([1, 2]),
      streamOf([1, 3, 2]),
      { ...streamOf([2, 1]), bodies: [LIKE_A_LENGTH, 'b1'] },
      ...Array.from({ length: 8 }, () => streamOf(drawLengths(random, 2 + random.integer(5), 8))),
      streamOf([256, 1]),
    ],
    mistakeOf: severalFrames,
    proves: (count) => `${count} pieces with 2 to 6 frames each`,
  }),
  anyCuts: decoding({
    id: '02.4',
    after: ['02.2'],
    law: 'The frames do not depend on how the stream was cut',
    points: 18,
    streams: (random) => [
      streamOf([2], { memory: 'larger' }),
      ...cutEverywhere(random, {}),
      byteByByte(streamOf([3, 1], { memory: 'larger' })),
      ...allCuts(streamOf([2], { hasNeighbour: true })),
    ],
    mistakeOf: anyCuts,
    proves: (count) => `${count} ways to cut a stream, every pair of cuts of 3 frames among them`,
  }),
  ownBytes: decoding({
    id: '02.5',
    after: ['02.2', '02.4'],
    law: 'After push has returned, the bytes belong to the caller again',
    points: 10,
    streams: (random) => cutEverywhere(random, { memory: 'same' }),
    mistakeOf: () => CHANGED,
    judgeLater: judgeChanged,
    proves: (count) => `${count} streams whose pieces came in one buffer, overwritten each time`,
  }),
};
