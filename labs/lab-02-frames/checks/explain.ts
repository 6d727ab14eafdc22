/**
 * Check 02.10 (frames), a question: the learner cuts a stream so that one faulty decoder loses a frame, while a correct
 * decoder and the other faulty one lose none.
 */
import type { Check, Finding } from '#checkpoint';
import { printed, witnessing, type Played } from '#labs/harness/checks/answering.ts';
import type { Cuts, Fault } from '../given.ts';
import { createRight, FAULTS } from './faults.ts';
import { feed, linesOf } from './feeding.ts';
import { bytesOf, cutAt, drawLengths, edgesOf, frameOf, streamOf, type Stream } from './streams.ts';

interface Asked {
  readonly fault: Fault;
  readonly stream: Stream;
  /** The number of the first frame that must be lost. */
  readonly loses: number;
}

const NAMES = Object.keys(FAULTS) as readonly Fault[];

const isCut = (stream: Stream, cut: unknown): cut is number =>
  Number.isInteger(cut) && 0 < (cut as number) && (cut as number) < bytesOf(stream).length;

const readCuts = (
  { fault, stream }: Asked,
  answer: unknown,
): { readonly witness: Cuts } | Finding => {
  const cuts: readonly unknown[] = Array.isArray(answer) ? answer : [answer];
  if (cuts.every((cut) => isCut(stream, cut))) {
    return { witness: [...new Set(cuts)].sort((left, right) => left - right) };
  }
  const last = bytesOf(stream).length - 1;
  return {
    diagnosis: 'witness-no-cuts',
    headline: 'The answer is not a list of valid cuts',
    input: fault,
    saw: printed(answer),
    expected: `a list of numbers from 1 to ${last}, such as [4, 9]; [] means one chunk`,
    because: 'a cut lies between two bytes: 4 means after the first 4 bytes',
  };
};

const play = ({ stream }: Asked, cuts: Cuts, fault?: string): Played => {
  const pieces = cutAt(bytesOf(stream), cuts);
  const decoder = fault === undefined ? createRight() : FAULTS[fault as Fault].create();
  const fed = feed(decoder, stream, pieces);
  const found = fed.flatMap((each) => each.found);
  const whose = { text: `${fault ?? 'a correct decoder'}:` };
  const lines = [whose, ...linesOf(pieces, fed)];
  return {
    harms: stream.bodies.flatMap((body, index) =>
      found.includes(body) ? [] : [`frame ${index + 1} is lost`],
    ),
    outcome: `all ${stream.bodies.length} frames are found`,
    trace: lines,
    events: lines,
  };
};

const otherThan = (fault: Fault): readonly Fault[] => NAMES.filter((each) => each !== fault);

const framesIn = ({ bodies }: Stream): readonly string[] =>
  bodies.map((body) => frameOf(body).join(' '));

export const explainCheck: Check = witnessing<Asked, Cuts>({
  id: '02.10',
  verb: 'explain',
  law: 'You can cut a stream so that a wrong decoder loses a frame',
  points: 8,
  symbol: 'explain',
  form: ['number'],
  subjects: 'decoders',
  draw: ({ own }) =>
    NAMES.map((fault) => ({
      fault,
      stream: streamOf(drawLengths(own, 3, 3)),
      loses: 2 + own.integer(2),
    })),
  argumentsOf: ({ fault, stream, loses }) => [fault, { frames: framesIn(stream), loses }],
  nameOf: ({ fault }) => fault,
  read: readCuts,
  kept: {
    write: (answer) =>
      Array.isArray(answer) && answer.every((cut) => Number.isInteger(cut) && cut >= 0)
        ? (answer as Cuts)
        : undefined,
    read: (numbers) => numbers,
  },
  faultsOf: ({ fault }) => ({ shown: fault, hidden: otherThan(fault) }),
  play,
  wish: ({ loses }) => ({
    text: `frame ${loses} is the first that is lost`,
    isMet: (harms) => harms[0] === `frame ${loses} is lost`,
  }),
  question: ({ fault, stream, loses }) => ({
    lines: [
      `${fault}: this decoder ${FAULTS[fault].does}.`,
      ...framesIn(stream).map((frame, index) => {
        const end = edgesOf(stream.bodies)[index]!;
        const begin = end - frameOf(stream.bodies[index]!).length + 1;
        return `  frame ${index + 1}, bytes ${begin} to ${end}: ${frame}`;
      }),
      `Where do you cut the stream, so that frame ${loses} is the first that is lost?`,
      `With the same cuts, a correct decoder finds all frames, and so does ${otherThan(fault).join()}.`,
    ],
  }),
  proves: `${NAMES.length} streams with your cuts, each for a correct decoder and two wrong ones`,
});
