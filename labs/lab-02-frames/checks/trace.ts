/**
 * Check 02.9 (frames), a question: 20 bytes arrive in three chunks, and the learner says which bodies each chunk
 * completes.
 */
import type { Check } from '#checkpoint';
import type { Random } from '#reference/sim/random.ts';
import { comparing, printed, type Part } from '#labs/harness/checks/answering.ts';
import {
  bytesIn,
  completedIn,
  cutAt,
  bytesOf,
  edgesOf,
  frameOf,
  LENGTH_BYTES,
  streamOf,
  type Bytes,
  type Stream,
} from './streams.ts';

/**
 * The possible lengths of the three bodies. With their prefixes they make 20 bytes. The longest body has room for bytes
 * that look like a length prefix.
 */
const LENGTHS = [
  [1, 2, 5],
  [1, 1, 6],
] as const;
const LIKE_A_LENGTH = '00 00 00 01';
/** The number of bytes that fit in a line of 40 columns. */
const PIECE_BYTES_MAX = 9;

const hexByte = (random: Random): string => (16 + random.integer(240)).toString(16);

const drawBody = (random: Random, length: number): string => {
  const random4 = Array.from({ length }, () => hexByte(random));
  return length > LENGTH_BYTES
    ? [LIKE_A_LENGTH, ...random4.slice(LENGTH_BYTES)].join(' ')
    : random4.join(' ');
};

/** Whether a cut lies inside a length prefix, and the three chunks complete none, one and two of the bodies. */
const isInteresting = (stream: Stream): boolean => {
  const edges = [0, ...edgesOf(stream.bodies)];
  const places = stream.cuts.map((cut) => cut - edges.findLast((edge) => edge <= cut)!);
  const counts = completedIn(stream).map(({ length }) => length);
  return (
    !places.includes(0) &&
    places.some((place) => place < LENGTH_BYTES) &&
    cutAt(bytesOf(stream), stream.cuts).every(({ length }) => length <= PIECE_BYTES_MAX) &&
    new Set(counts).size === 3
  );
};

const drawStream = (random: Random): Stream => {
  const streams = LENGTHS.flatMap((lengths) =>
    lengths.flatMap((_, shift) => {
      const turned = [...lengths.slice(shift), ...lengths.slice(0, shift)];
      const stream = streamOf(turned);
      const places = bytesOf(stream).map((_, index) => index + 1);
      return places.flatMap((first) =>
        places.slice(first, -1).map((second) => ({ ...stream, cuts: [first, second] })),
      );
    }),
  );
  const { bodies, ...stream } = random.pick(streams.filter(isInteresting));
  return { ...stream, bodies: bodies.map((body) => drawBody(random, bytesIn(body).length)) };
};

const numberText = (number: number): string => String(number).padStart(2, '0');

/**
 * Draws a chunk with the position of each byte above it. Positions have two digits, so the columns align without
 * repeated spaces.
 */
const drawingOf = (piece: Bytes, index: number, before: number): readonly string[] => [
  `chunk ${index + 1}`,
  `  place ${piece.map((_, place) => numberText(before + place + 1)).join(' ')}`,
  `  value ${piece.join(' ')}`,
];

const piecesIn = (stream: Stream): readonly Bytes[] => cutAt(bytesOf(stream), stream.cuts);

/**
 * Parses the bodies of an answer. It accepts any letter case, hex with or without spaces, and one body without a list.
 */
const readBodies = (answer: unknown): readonly string[] =>
  (Array.isArray(answer) ? (answer as readonly unknown[]) : [answer ?? []].flat()).map((body) =>
    (
      printed(body)
        .toLowerCase()
        .match(/[\da-f]{2}/g) ?? []
    ).join(' '),
  );

const countText = (count: number): string =>
  count === 0 ? 'no body' : `${count} ${count === 1 ? 'body' : 'bodies'}`;

/** Where a frame begins and ends, and in which chunk that is. */
const placeText = (stream: Stream, frame: number): string => {
  const end = edgesOf(stream.bodies)[frame]!;
  const begin = end - frameOf(stream.bodies[frame]!).length + 1;
  const piece = stream.cuts.filter((cut) => cut < end).length + 1;
  const length = bytesIn(stream.bodies[frame]!).length;
  return `frame ${frame + 1} begins at byte ${numberText(begin)} and has the length ${length}, so its last byte is ${numberText(end)}, in chunk ${piece}`;
};

/** Compares the answer for one chunk with the bodies that the chunk completes. */
const partOf = (stream: Stream, answer: unknown, index: number): Part => {
  const completed = completedIn(stream)[index]!;
  const bodies = readBodies(answer);
  const isRight = bodies.join() === completed.join();
  const wrong = completed.findIndex((body, place) => body !== bodies[place]);
  /** `frame` is the first frame about which the answer is wrong: it is missing, or it comes too early. */
  const before = completedIn(stream).slice(0, index).flat().length;
  const frame = Math.min(before + (wrong < 0 ? completed.length : wrong), stream.bodies.length - 1);
  const withLength = bodies.some((body) =>
    stream.bodies.some((each) => body === frameOf(each).join(' ')),
  );
  return {
    isRight,
    diagnosis: withLength ? 'trace-with-length' : 'trace-piece-wrong',
    headline: withLength
      ? `Chunk ${index + 1}: write each body without its length prefix`
      : `Your answer in answers.ts for chunk ${index + 1} is wrong`,
    saw: `chunk ${index + 1}: ${answer === undefined ? 'nothing' : printed(answer)}`,
    expected: `${countText(completed.length)} for chunk ${index + 1}`,
    because: placeText(stream, frame),
  };
};

export const traceCheck: Check = comparing({
  id: '02.9',
  verb: 'trace',
  law: 'You can say what each chunk completes',
  points: 7,
  symbol: 'trace',
  form: [['string']],
  draw: ({ own }) => [drawStream(own)],
  argumentsOf: (stream: Stream) => [{ pieces: piecesIn(stream).map((piece) => piece.join(' ')) }],
  inputText: (stream) =>
    piecesIn(stream)
      .map((piece) => piece.join(' '))
      .join(' | '),
  partsOf: (stream, answer) => [0, 1, 2].map((index) => partOf(stream, answer[index], index)),
  question: (stream) => ({
    lines: [
      'A stream of 20 bytes comes in three chunks:',
      ...piecesIn(stream).flatMap((piece, index) =>
        drawingOf(piece, index, [0, ...stream.cuts][index]!),
      ),
      'Which bodies does each chunk complete?',
    ],
  }),
  proves: '20 bytes in three chunks, chosen at random for you',
});
