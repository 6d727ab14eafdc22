/**
 * Checks 02.1 and 02.3 to 02.5 (frames): the learner's decoder finds the body of each frame, however the stream is cut
 * into chunks, and shares no memory with other code.
 */
import { check, type Check, type Finding, type Probe } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import {
  causesOfOverwriting,
  judgeWith,
  observeStream,
  SHARED_STATE,
  traceUntil,
  viewsOf,
  type Mistake,
  type Observed,
  type Wrong,
} from './judging.ts';
import { EMPTY_BODY, linesOf } from './feeding.ts';
import { FRAMES_TRIED_MAX } from './long-streams.ts';
import {
  bodyOf,
  byteByByte,
  bytesIn,
  bytesOf,
  completedIn,
  cutAt,
  drawOrdinary,
  edgesOf,
  isStatus,
  LENGTH_BYTES,
  listText,
  NEIGHBOUR,
  smallerThan,
  streamOf,
  streamText,
  thousands,
  type Stream,
} from './streams.ts';

interface Decoding extends Pick<
  Check<Stream, Observed>,
  'id' | 'law' | 'points' | 'after' | 'causes' | 'proves'
> {
  /** A further test, which runs only if each chunk gave the right bodies. */
  readonly judgeLater?: (stream: Stream, observed: Observed) => Finding | undefined;
  readonly probes?: readonly Probe<Stream, Observed>[];
  readonly streams: (random: Random) => readonly Stream[];
  readonly mistakeOf: (wrong: Wrong) => Mistake;
}

const decoding = ({ streams, mistakeOf, judgeLater, ...rest }: Decoding): Check =>
  check<Stream, Observed>({
    ...rest,
    place: { file: 'frames.ts', symbol: 'push' },
    inputs: ({ random }) => streams(random),
    observe: (parts, stream, _others, load = () => parts) => observeStream(load, stream),
    judge: (stream, observed) =>
      judgeWith(mistakeOf)(stream, observed) ?? judgeLater?.(stream, observed),
    smaller: smallerThan,
    inputText: streamText,
    describe: (stream, { fed }) => linesOf(cutAt(bytesOf(stream), stream.cuts), fed),
  });

// --- 02.1, 02.3: whole frames --------------------------------------------------------------------------

const ANOTHER_BODY: Mistake = {
  diagnosis: 'another-body',
  headline: 'push does not give exactly the bodies that this chunk contains',
  because:
    'a body is given as soon as its last byte has come, with all of its bytes in their order',
};

const oneFrame = ({ found: [body], completed: [sent = ''] }: Wrong): Mistake => {
  if (body === undefined || isStatus(body)) {
    return {
      diagnosis: 'frame-lost',
      headline: 'push gives no body for a complete frame',
      because: 'the chunk has the 4 bytes of a length, and exactly that many bytes after them',
    };
  }
  if (body !== EMPTY_BODY && !sent.startsWith(`${body} `)) return ANOTHER_BODY;
  return {
    diagnosis: 'body-too-short',
    headline: 'push gives a body that is too short',
    because:
      'the body begins after the 4 bytes of the length, and has as many bytes as the length says',
  };
};

/** Whether the second body wrongly has the length of the first. */
const isFirstLengthAgain = ({ found, completed }: Wrong): boolean => {
  const [first, second, saw] = [completed[0], completed[1], found[1]].map(
    (body = '') => bytesIn(body).length,
  );
  return found[0] === completed[0] && saw === first && saw !== second && !isStatus(found[1]);
};

const severalFrames = (wrong: Wrong): Mistake => {
  const { stream, found, completed } = wrong;
  const index = completed.findIndex((body, at) => body !== found[at]);
  if (index < 0) return ANOTHER_BODY;
  const offset = [0, ...edgesOf(stream.bodies)][index]!;
  const prefix = `the length prefix of frame ${index + 1} lies at offset ${offset} of the chunk`;
  if (found[index]?.startsWith(`${completed[index]} `)) {
    return {
      diagnosis: 'next-frame-in-body',
      headline: 'The body does not end where its frame ends',
      because: 'the length says how many bytes the body has; what follows is the next frame',
    };
  }
  if (isFirstLengthAgain(wrong)) {
    return {
      diagnosis: 'first-length-again',
      headline: 'Frame 2 gets the length of frame 1',
      because: prefix,
    };
  }
  if (found.length >= completed.length && !isStatus(found[index])) return ANOTHER_BODY;
  return {
    diagnosis: 'frame-lost',
    headline: `Frame ${index + 1} of ${completed.length} in this chunk is lost`,
    because: `push must give every frame that a chunk completes; ${prefix}`,
  };
};

/** Bytes of a body can look like a length. */
const LIKE_A_LENGTH = '00 00 00 01';

/**
 * Streams in which a chunk looks like one whole frame. In fact it is a body, or the middle of a body, or it begins with
 * the last byte of a length prefix.
 */
const LIKE_A_FRAME: readonly Stream[] = [
  { bodies: [`${LIKE_A_LENGTH} a1`], cuts: [4] },
  { bodies: [`a1 ${LIKE_A_LENGTH} a2`], cuts: [5] },
  { bodies: ['a1 a2', `b1 ${LIKE_A_LENGTH} b2 b3`], cuts: [11, 16] },
  { bodies: [`00 00 01 ${bodyOf(0, 253)}`], cuts: [3, 8] },
].map((stream) => streamOf([], stream));

/** A stream with zero bytes that code could mistake for empty space, and with two equal bodies. */
const ZEROS: Stream = { ...streamOf([]), bodies: ['00 00', 'ff 00', 'ff 00'] };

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
  if (stream.cuts.length === 0 && stream.bodies.some((body) => bytesIn(body).length > 255)) {
    return {
      diagnosis: 'length-in-one-byte',
      headline: 'A body of more than 255 bytes is decoded wrongly',
      because: 'all 4 bytes of the length count: 00 00 01 00 means 256',
    };
  }
  if (stream.cuts.length === 0) return ANOTHER_BODY;
  const [place, ...others] = placesOf(stream);
  if (place === 'length' && others.length === 0) {
    return {
      diagnosis: 'length-in-pieces',
      headline: 'The result is wrong after a cut inside a length prefix',
      because: 'the network can cut between any two bytes, also between those of a length',
    };
  }
  if (place === 'body' && others.length === 0) {
    return {
      diagnosis: 'body-in-pieces',
      headline: 'The result is wrong after a cut between a length prefix and the end of its body',
      because: 'an incomplete frame must be buffered, and the next chunk goes on from there',
    };
  }
  return {
    diagnosis: 'frames-in-pieces',
    headline: 'The result is wrong for this way to cut the stream',
    because:
      'each chunk goes on where the last one ended: in a length, in a body, or with a new frame',
  };
};

/** Returns one stream for each possible single cut. */
const eachCut = (stream: Stream): readonly Stream[] =>
  byteByByte(stream).cuts.map((cut) => ({ ...stream, cuts: [cut] }));

/** Returns one stream for each possible single cut, and then one for each pair of cuts. */
const allCuts = (stream: Stream): readonly Stream[] => {
  const places = Array.from({ length: bytesOf(stream).length - 1 }, (_, index) => index + 1);
  const pairs = places.flatMap((first) => places.slice(first).map((second) => [first, second]));
  return [...places.map((cut) => [cut]), ...pairs].map((cuts) => ({ ...stream, cuts }));
};

const cutEverywhere = (random: Random, more: Partial<Stream>): readonly Stream[] => {
  const three = streamOf(drawOrdinary(random, 3, 4), more);
  const two = streamOf([2, 3], more);
  return [...allCuts(two), ...allCuts(three), byteByByte(three)];
};

/** Returns a finding if a body, or a list of bodies, has changed after `push` returned it. */
const judgeChanged = (
  stream: Stream,
  { fed }: Observed,
  key: 'later' | 'laterList',
): Finding | undefined => {
  const at = fed.findIndex((each) => each[key] !== undefined);
  const changed = fed[at];
  if (changed === undefined) return undefined;
  const [before, after] = [changed.found, changed[key]!].map(listText);
  const common = {
    input: streamText(stream),
    saw: `push ${at + 1} gave ${before}; later the same list is ${after}`,
    expected: `${before}, also later`,
    ...traceUntil(stream, fed, at, 'changed later'),
  };
  if (key === 'laterList') {
    return {
      ...common,
      diagnosis: 'gives-one-list',
      headline: 'The list that push returned has changed later',
      because: 'each call of push needs a list of its own',
    };
  }
  return {
    ...common,
    diagnosis: 'gives-what-changes',
    headline: 'A body has changed after push returned it',
    because: /\bee\b/.test(after!)
      ? `the caller has overwritten its chunk with bytes ee, and ${viewsOf(stream.form)} shares that memory`
      : 'a later push has written into the memory of this body; each body needs memory of its own',
  };
};

const judgeBeside = (stream: Stream, { otherEnd, isWrongAlone }: Observed): Finding | undefined => {
  const input = streamText(stream);
  if (isWrongAlone) {
    const expected = completedIn(stream).map(listText).join(', then ');
    return { ...ANOTHER_BODY, input, saw: 'another result, also without a new decoder', expected };
  }
  if (!otherEnd) return undefined;
  return { ...SHARED_STATE, input, saw: `end() gives ${otherEnd.saw}`, expected: otherEnd.alone };
};

const WITH_NEIGHBOURS: readonly Stream[] = [
  ...allCuts(streamOf([2], { neighbour: NEIGHBOUR })),
  streamOf([2], { neighbour: NEIGHBOUR }),
  // The other decoder has a higher limit, or only one of the two meets an impossible length.
  streamOf([2], { bodyBytesMax: 5, wrongLength: 9, cuts: [6], neighbour: NEIGHBOUR }),
  streamOf([], { bodyBytesMax: 5, wrongLength: 20, cuts: [4], neighbour: NEIGHBOUR }),
  streamOf([2, 3], { cuts: [6], neighbour: ['00 00 07 d0'] }),
];

export const decodingChecks = {
  oneFrame: decoding({
    id: '02.1',
    law: 'A frame that arrives in one chunk gives its body',
    points: 5,
    streams: (random) => [3, 2, 2 + random.integer(11)].map((length) => streamOf([length])),
    mistakeOf: oneFrame,
    proves: (count) => `${count} frames, each in one chunk`,
  }),
  severalFrames: decoding({
    id: '02.3',
    after: ['02.2'],
    law: 'One chunk may complete several frames',
    points: 12,
    streams: (random) => [
      streamOf([2, 3]),
      streamOf([2, 5, 3]),
      { ...streamOf([]), bodies: [LIKE_A_LENGTH, 'b1 b2'] },
      ...Array.from({ length: 8 }, () => streamOf(drawOrdinary(random, 2 + random.integer(5), 8))),
      streamOf([2, 2]),
    ],
    mistakeOf: severalFrames,
    causes: causesOfOverwriting,
    proves: (count) => `${count} chunks with up to ${thousands(FRAMES_TRIED_MAX)} frames`,
  }),
  anyCuts: decoding({
    id: '02.4',
    after: ['02.2'],
    law: 'Frames of any size are found, however the stream is cut',
    points: 18,
    streams: (random) => [
      streamOf([2], { form: 'view' }),
      ...cutEverywhere(random, {}),
      byteByByte(streamOf([3, 2], { form: 'view' })),
      ...eachCut(streamOf([2, 3], { form: 'view' })),
      ZEROS,
      byteByByte(ZEROS),
      streamOf([256, 2]),
      // The first bytes of this length are not all 0.
      ...[1, 2, 3, 4, 5].map((cut) => streamOf([258], { cuts: [cut] })),
      // The bytes of a body look like frames, and like an impossible length.
      ...eachCut({ ...streamOf([]), bodies: [`${LIKE_A_LENGTH} 00 00 00 00`, 'ff ff ff ff'] }),
      ...LIKE_A_FRAME,
    ],
    mistakeOf: anyCuts,
    causes: causesOfOverwriting,
    proves: (count) => `${count} ways to cut a stream, every pair of cuts of 3 frames among them`,
  }),
  ownBytes: decoding({
    id: '02.5',
    after: ['02.2', '02.4'],
    law: 'A decoder shares no memory with its caller or with another decoder',
    points: 10,
    streams: (random) => [
      ...cutEverywhere(random, { form: 'reused' }),
      ...eachCut(streamOf([2, 2], { form: 'reused' })),
      streamOf([2], { form: 'reused' }),
      streamOf([2, 2, 8, 3, 3, 5], { form: 'reused' }),
      ...WITH_NEIGHBOURS,
    ],
    mistakeOf: anyCuts,
    judgeLater: (stream, observed) =>
      judgeChanged(stream, observed, 'later') ?? judgeBeside(stream, observed),
    causes: ({ input, observation }) =>
      observation?.isWrongAlone ? [{ check: input.wrongLength ? '02.6' : '02.4' }] : [],
    // These cases cost no points, because the adapter passes no Buffer, and reads each list at once.
    probes: [
      {
        name: 'chunk-in-a-buffer',
        inputs: () => [
          streamOf([2], { form: 'reusedBuffer' }),
          ...eachCut(streamOf([2, 2], { form: 'reusedBuffer' })),
          ...[[], [4], [4_500]].map((cuts) =>
            streamOf([5_000], { form: 'reusedBuffer', bodyBytesMax: 9_000, cuts }),
          ),
        ],
        text: () => 'push fails for a chunk that is a Buffer',
      },
      {
        name: 'kept-list',
        inputs: () => [streamOf([2, 3], { cuts: [2, 6] })],
        text: () => 'push of a later chunk changes the list of an earlier one',
        judge: (stream, observed) => judgeChanged(stream, observed, 'laterList'),
      },
    ],
    proves: (count) => `${count} streams with overwritten chunks, or beside a second decoder`,
  }),
};
