/**
 * 02.8: what slow pieces cost, next to the reference in the same process.
 *
 *   copying    a long frame in small pieces: how much memory is allocated until it is complete
 *   waiting    a frame that comes byte by byte, and its last byte is missing: how much is held
 *   idle       long frames, and all of them are complete: how much is still held
 *   announced  a length of 1 MiB and one byte of the body: how much is held. This one is shown, and not judged.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import type { Decoder, Found } from '../given.ts';
import * as reference from '../reference.ts';
import { allocatedBy, heldByEach } from '#labs/harness/checks/memory.ts';
import { decoderOf } from './feeding.ts';

type Case = 'copying' | 'waiting' | 'idle' | 'announced';

interface Slow {
  readonly case: Case;
  /** The length that each frame says. */
  readonly bodyBytes: number;
  /** How many bytes of the stream come, and how many in a piece. */
  readonly bytes: number;
  readonly pieceBytes: number;
}

/** In bytes. */
interface Price {
  readonly yours: number;
  readonly reference: number;
  /** Whether the learner's decoder gave the body, where all of it came. */
  readonly isFound: boolean;
}

/**
 * Bytes of memory that one byte of the stream may cost. Correct decoders allocate 2 to 45, and hold 1 to 12, which is
 * a list of numbers. A longer array for each of 2 048 pieces allocates 1 000; an object for each byte holds 200. Of 8
 * frames that are complete, a decoder may hold the room for two, and one that keeps them all holds 1 for each byte.
 */
const MOST = { copying: 200, waiting: 50, idle: 0.5 } as const;

const PIECES = 2_048;
const FRAMES = 8;
const FRAME_BYTES = 65_536;
const DECODERS = 4;
const LENGTH_BYTES = 4;
const MIB = 1_048_576;

const streamOf = ({ bodyBytes, bytes }: Slow): Uint8Array => {
  const stream = new Uint8Array(bytes).fill(0xa1);
  for (let at = 0; at < bytes; at += LENGTH_BYTES + bodyBytes) {
    new DataView(stream.buffer).setUint32(at, bodyBytes);
  }
  return stream;
};

/** A call of `push` for each piece; `hear` gets what it gives. */
function* pushes(decoder: Decoder, slow: Slow, hear: (found: Found) => void = () => {}) {
  const stream = streamOf(slow);
  for (let at = 0; at < stream.length; at += slow.pieceBytes) {
    const piece = stream.slice(at, at + slow.pieceBytes);
    yield () => decoder.push(piece).forEach(hear);
  }
}

const priceOf = (parts: Parts, slow: Slow): Omit<Price, 'reference'> => {
  const create = () => decoderOf(parts, slow.bodyBytes);
  if (slow.case === 'copying') {
    let isFound = false;
    const steps = pushes(create(), slow, ({ length }) => (isFound = length === slow.bodyBytes));
    // Above twice the limit nothing more is to be learned, and it takes long.
    return { yours: allocatedBy(steps, 2 * MOST.copying * slow.bytes), isFound };
  }
  const yours = heldByEach(DECODERS, () => {
    const decoder = create();
    for (const push of pushes(decoder, slow)) push();
    return decoder;
  });
  return { yours, isFound: false };
};

/** With the largest unit of which there is about one: `1.4 MiB`. */
const sizeText = (bytes: number): string => {
  const power = Math.min(3, Math.max(1, Math.floor(Math.log(bytes * 1.05) / Math.log(1024))));
  const size = bytes / 1024 ** power;
  const digits = size < 10 ? 1 : 0;
  return `${Number(size.toFixed(digits))} ${['KiB', 'MiB', 'GiB'][power - 1]}`;
};

const thousands = (count: number): string => count.toLocaleString('en').replaceAll(',', ' ');

const caseText = ({ case: name, bodyBytes, bytes, pieceBytes }: Slow): string => {
  const size = sizeText(bodyBytes);
  switch (name) {
    case 'copying':
      return `${size} in ${thousands(Math.ceil(bytes / pieceBytes))} pieces`;
    case 'waiting':
      return `${size} byte by byte`;
    case 'idle':
      return 'after whole frames';
    case 'announced':
      return `after a length of ${size}`;
  }
};

const inputText = (slow: Slow): string =>
  slow.case === 'idle'
    ? `${FRAMES} frames of ${sizeText(slow.bodyBytes)}, all complete`
    : `one frame: ${caseText(slow)}`;

/** What is wrong with a price that is too high. */
const tooMuch = ({ case: name, bytes }: Slow, yours: number): Omit<Finding, 'input'> => {
  switch (name) {
    case 'copying':
      return {
        diagnosis: 'copies-again-and-again',
        headline: 'Each piece copies everything that came before it',
        saw: `more than ${sizeText(yours)} allocated for one frame`,
        expected: `at most ${sizeText(MOST.copying * bytes)}`,
        because: 'twice as many pieces cost four times as much; a peer can choose pieces of 1 byte',
      };
    case 'waiting':
      return {
        diagnosis: 'an-object-for-each-piece',
        headline: 'Each byte that waits takes the memory of an object',
        // One digit is the same in every run.
        saw: `about ${Number((yours / bytes).toPrecision(1))} bytes of memory for each byte that waits`,
        expected: `at most ${MOST.waiting}`,
        because:
          'an array is an object with a size of its own, and here every piece has only 1 byte',
      };
    default:
      return {
        diagnosis: 'keeps-what-it-gave',
        headline: 'Frames that were found still take memory',
        saw: 'the decoder holds more, the more frames it has found',
        expected: 'nothing is held between two frames',
        because: 'a link lives for months, and its decoder too',
      };
  }
};

const judge = (slow: Slow, { yours, isFound }: Price): Finding | undefined => {
  const { case: name, bytes } = slow;
  if (name === 'announced') return undefined;
  const input = inputText(slow);
  if (yours > MOST[name] * bytes) return { input, ...tooMuch(slow, yours) };
  if (name !== 'copying' || isFound) return undefined;
  return {
    diagnosis: 'long-frame-lost',
    headline: 'A long frame in small pieces is not found',
    input,
    saw: 'push does not give its body',
    expected: 'its body, after the last piece',
    because: 'a frame can come in any number of pieces, and all 4 bytes of its length count',
  };
};

const parts: Parts = { frames: { ...reference } };

export const priceCheck: Check = check({
  id: '02.8',
  after: ['02.2', '02.4'],
  law: 'Buffering costs memory and copying in proportion to the bytes',
  points: 10,
  place: { file: 'frames.ts', symbol: 'push' },
  inputs({ random }): readonly Slow[] {
    const pieceBytes = 96 + random.integer(64);
    const waiting = 12_000 + random.integer(8_000);
    const bytes = PIECES * pieceBytes;
    return [
      { case: 'copying', bodyBytes: bytes - LENGTH_BYTES, bytes, pieceBytes },
      { case: 'waiting', bodyBytes: waiting, bytes: waiting + LENGTH_BYTES - 1, pieceBytes: 1 },
      {
        case: 'idle',
        bodyBytes: FRAME_BYTES - LENGTH_BYTES,
        bytes: FRAMES * FRAME_BYTES,
        pieceBytes: 20_000 + random.integer(20_000),
      },
      { case: 'announced', bodyBytes: FRAME_BYTES_MAX, bytes: LENGTH_BYTES + 1, pieceBytes: 1 },
    ];
  },
  observe: (learners, slow: Slow): Price => ({
    ...priceOf(learners, slow),
    // What is not shown is not measured.
    reference: slow.case === 'waiting' ? 0 : priceOf(parts, slow).yours,
  }),
  judge,
  inputText,
  proves(_, prices, slows) {
    const lineOf = (slow: Slow, { yours, reference }: Price): string => {
      if (slow.case === 'copying') {
        return `${caseText(slow)}: this code allocates ${sizeText(yours)}, reference ${sizeText(reference)}`;
      }
      // One peer costs little, and there can be many.
      const [here, there] = [yours, reference].map((bytes) =>
        1_000 * bytes < MIB ? 'under 1 MiB' : sizeText(1_000 * bytes),
      );
      const isReserved = slow.case === 'announced' && yours > slow.bodyBytes / 2;
      const why = isReserved ? '. It reserves memory for bytes that may never come' : '';
      return `1 000 peers ${caseText(slow)}: this code holds ${here}, reference ${there}${why}`;
    };
    const shown = slows.flatMap((slow, index) =>
      slow.case === 'waiting' ? [] : [lineOf(slow, prices[index]!)],
    );
    return shown.join('\n');
  },
});
