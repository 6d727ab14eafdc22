/**
 * Check 02.8 (frames): measures what the learner's decoder costs when frames arrive in small chunks. There are four
 * cases:
 *
 *   copying    a long frame in small chunks: the operations until it is complete, beside those for a shorter frame
 *   waiting    a frame that arrives byte by byte, without its last byte: the memory that is held
 *   idle       long frames that are all complete: the memory that is still held
 *   announced  a length of 1 MiB and one byte of the body: the memory that is held
 *
 * The last case is the check's goal, which gives no points.
 */
import { check, type Check, type Finding, type Parts } from '#checkpoint';
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import type { Decoder } from '../given.ts';
import * as reference from '../reference.ts';
import { type Growth, isSuperlinear, SIZE_FACTOR } from '#labs/harness/checks/growth.ts';
import { allocatedBy, canMeasureMemory, heldBytes } from '#labs/harness/checks/memory.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { allowElements, operationsOf } from '#labs/harness/checks/step-counter.ts';
import { decoderOf } from './feeding.ts';
import { decodes } from './judging.ts';
import { failsBySize } from './size-once.ts';
import { byteByByte, LENGTH_BYTES, streamOf as framesOf, thousands } from './streams.ts';

type Case = 'copying' | 'waiting' | 'idle' | 'announced';

interface Slow {
  readonly case: Case;
  /** The value of each frame's length prefix. */
  readonly bodyBytes: number;
  /** How many bytes of the stream come, and how many in a chunk. */
  readonly bytes: number;
  readonly pieceBytes: number;
  /** Whether the feedback for a passed check omits this case. The reference is then not measured. */
  readonly isHidden?: true;
}

/** The memory that the learner's decoder holds, and that of the reference, in bytes. */
interface Held {
  readonly yours: number;
  readonly reference: number;
}

/** The operations for each byte of a frame, and whether the decoder returned its body. */
interface Copying extends Growth {
  readonly isFound: boolean;
  readonly allocatesTooMuch: boolean;
}

type Price = Held | Copying;

/**
 * What one byte of the stream may cost: operations for `copying`, and otherwise bytes of memory. Correct decoders need
 * 3 to 25 operations, and hold 1 to 12 bytes (12 with a list of numbers). One that keeps an object for each byte holds
 * 200. After 8 complete frames, a decoder may hold the room for two, whereas one that keeps them all holds 1 for each
 * byte.
 */
const MOST = { copying: 200, waiting: 50, idle: 0.5 } as const;

/**
 * The copies of a string are not counted, so allocated bytes are compared too, if there are more than this many for each
 * byte. Most decoders allocate 2 to 45, and one that copies its string for each of 2 048 chunks allocates 1 000.
 */
const ALLOCATED_MAX = 300;

const PIECES = 2_048;
const FRAMES = 8;
const FRAME_BYTES = 65_536;
const DECODERS = 4;
const MIB = 1_048_576;
/**
 * A measurement of all decoders can be wrong by 300 KiB, which is 75 MiB for 1 000 peers. So the feedback gives no
 * number for a cost below this.
 */
const SHOWN_BYTES_MIN = 100 * MIB;
/** What 1 000 peers that announce a frame and then stop may cost, to meet the goal. */
const GOAL_BYTES = 128 * MIB;
/** The figure of the reference. A test measures it. */
const REFERENCE_OPERATIONS = 5;

const streamOf = ({ bodyBytes, bytes }: Slow): Uint8Array => {
  const stream = new Uint8Array(bytes).fill(0xa1);
  for (let at = 0; at < bytes; at += LENGTH_BYTES + bodyBytes) {
    new DataView(stream.buffer).setUint32(at, bodyBytes);
  }
  return stream;
};

function* chunksOf(slow: Slow): Generator<Uint8Array> {
  const stream = streamOf(slow);
  allowElements(stream.length);
  for (let at = 0; at < stream.length; at += slow.pieceBytes)
    yield stream.slice(at, at + slow.pieceBytes);
}

/** The decoder's limit is above the length of the body, because 02.6 tests a body at the limit. */
const roomyDecoder = (parts: Parts, { bodyBytes }: Slow): Decoder =>
  decoderOf(parts, Math.min(bodyBytes + 2 * LENGTH_BYTES, FRAME_BYTES_MAX));

const shorter = (slow: Slow): Slow => {
  const bytes = slow.bytes / SIZE_FACTOR;
  return { ...slow, bytes, bodyBytes: bytes - LENGTH_BYTES };
};

const allocationGrows = (parts: Parts, slow: Slow): boolean => {
  const perByte = (frame: Slow): number => {
    const decoder = roomyDecoder(parts, frame);
    const pushes = chunksOf(frame).map((chunk) => () => void decoder.push(chunk));
    return allocatedBy(pushes, Infinity) / frame.bytes;
  };
  const [short, long] = [perByte(shorter(slow)), perByte(slow)];
  return long > ALLOCATED_MAX && isSuperlinear({ short, long });
};

/** Counts the operations for each byte of one frame. The count stops above the limit, because going on would be slow. */
const countFor = (parts: Parts, slow: Slow) => {
  let [operations, isFound] = [0, false];
  const decoder = roomyDecoder(parts, slow);
  for (const chunk of chunksOf(slow)) {
    operations += operationsOf(() =>
      decoder.push(chunk).forEach(({ length }) => (isFound = length === slow.bodyBytes)),
    );
    if (operations > MOST.copying * slow.bytes) break;
  }
  return { perByte: operations / slow.bytes, isFound };
};

const countsTooMany = (growth: Growth): boolean =>
  growth.long > MOST.copying || isSuperlinear(growth);

const copyingOf = (parts: Parts, slow: Slow): Copying => {
  const { perByte: long, isFound } = countFor(parts, slow);
  const short = countFor(parts, shorter(slow)).perByte;
  // One measured frame is enough, and the counts decide wherever they can.
  const isMeasured = !slow.isHidden && canMeasureMemory() && !countsTooMany({ short, long });
  const allocatesTooMuch = isMeasured && quietly(() => allocationGrows(parts, slow));
  return { short, long, isFound, allocatesTooMuch };
};

/**
 * Returns the bytes that one decoder of each program holds. A measurement is slow, so the one after a program also
 * serves as the one before the next.
 */
const heldFor = (programs: readonly Parts[], slow: Slow): readonly number[] => {
  const groups = programs.map((parts) =>
    Array.from({ length: DECODERS }, () => {
      const decoder = decoderOf(parts, slow.bodyBytes);
      for (const chunk of chunksOf(slow)) decoder.push(chunk);
      return decoder;
    }),
  );
  let held = heldBytes();
  return groups.map((decoders) => {
    const before = held;
    decoders.length = 0;
    held = heldBytes();
    return Math.max(0, before - held) / DECODERS;
  });
};

const REFERENCE: Parts = { frames: { ...reference } };

const priceOf = (learners: Parts, slow: Slow): Price => {
  if (slow.case === 'copying') return copyingOf(learners, slow);
  const measure = (): Held => {
    const [yours, other] = heldFor(slow.isHidden ? [learners] : [learners, REFERENCE], slow);
    return { yours: yours!, reference: other ?? 0 };
  };
  const first = measure();
  const bytesMax = slow.case === 'announced' ? GOAL_BYTES / 1_000 : MOST[slow.case] * slow.bytes;
  if (first.yours <= bytesMax) return first;
  // The engine frees some garbage of earlier code several collections late, and that would count as the decoders'
  // memory. So a price above the limit is measured again, and the lower one counts.
  const second = measure();
  return second.yours < first.yours ? second : first;
};

/** Whether a frame was not found, although the count went on to its end. */
const isLost = (price: Price): boolean =>
  'isFound' in price && !price.isFound && price.long <= MOST.copying;

/** The price, or null if the code decodes only short frames, which 02.4 reports. */
const observe = (parts: Parts, slow: Slow, _others: unknown, load = () => parts): Price | null => {
  const { bodyBytes, bytes, pieceBytes } = slow;
  const frames = Math.ceil(bytes / (LENGTH_BYTES + bodyBytes));
  const chunkBytes = [Math.max(pieceBytes, Math.floor(bodyBytes / PIECES))];
  const isBySize = (): boolean =>
    decodes(load(), byteByByte(framesOf([3]))) &&
    failsBySize(load, { frames, bodyBytes: [bodyBytes], chunkBytes, form: 'plain' });
  try {
    const price = priceOf(parts, slow);
    return isLost(price) && isBySize() ? null : price;
  } catch (error) {
    if (isBySize()) return null;
    throw error;
  }
};

/** Formats a size in the largest unit of which there is about one or more: `1.4 MiB`. */
const sizeText = (bytes: number): string => {
  const power = Math.min(3, Math.max(1, Math.floor(Math.log(bytes * 1.05) / Math.log(1024))));
  const size = bytes / 1024 ** power;
  const digits = size < 10 ? 1 : 0;
  return `${Number(size.toFixed(digits))} ${['KiB', 'MiB', 'GiB'][power - 1]}`;
};

const caseText = ({ case: name, bodyBytes, bytes, pieceBytes }: Slow): string => {
  const size = sizeText(bodyBytes);
  switch (name) {
    case 'copying':
      return `${size} in ${thousands(Math.ceil(bytes / pieceBytes))} chunks`;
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

const operationsText = (bytes: number, { short, long }: Growth): string => {
  const ofLong = long > MOST.copying ? `more than ${MOST.copying}` : Math.round(long);
  const ofShort = `, and ${Math.round(short)} in a frame of ${sizeText(bytes / SIZE_FACTOR)}`;
  return `each byte costs ${ofLong} operations${short > MOST.copying ? '' : ofShort}`;
};

const whyQuadratic = ({ bytes }: Slow, copying: Copying): Omit<Finding, 'input'> => ({
  diagnosis: 'copies-again-and-again',
  headline: 'Buffering one frame copies its bytes again and again',
  ...(copying.allocatesTooMuch
    ? {
        saw: `more than ${sizeText(ALLOCATED_MAX * bytes)} allocated for one frame`,
        expected: 'a few times the length of the frame',
      }
    : {
        saw: operationsText(bytes, copying),
        expected: `about the same for a long frame as for a short one, and at most ${MOST.copying}`,
      }),
  because:
    'the cost must grow with the bytes only; to copy all buffered bytes for each chunk, or after a fixed number of bytes, is quadratic',
});

/** Returns the finding for a memory cost that is too high. */
const tooMuch = ({ case: name, bytes }: Slow, yours: number): Omit<Finding, 'input'> => {
  switch (name) {
    case 'waiting':
      return {
        diagnosis: 'an-object-for-each-piece',
        headline: 'Each buffered byte takes too much memory',
        // The number is rounded to one digit, so that it is the same in every run.
        saw: `about ${Number((yours / bytes).toPrecision(1))} bytes of memory for each buffered byte`,
        expected: `at most ${MOST.waiting}`,
        because:
          'a peer can send chunks of 1 byte, and whatever is kept for each chunk is then paid for each byte',
      };
    default:
      return {
        diagnosis: 'keeps-what-it-gave',
        headline: 'Frames that were found still take memory',
        saw: `the decoder still holds more than ${sizeText(MOST.idle * bytes)}`,
        expected: `at most the room for ${MOST.idle * FRAMES} of the frames`,
        because: 'a connection lives for months, and its decoder too',
      };
  }
};

const judge = (slow: Slow, price: Price | null): Finding | undefined => {
  const { case: name, bytes } = slow;
  const input = inputText(slow);
  if (price && 'yours' in price) {
    const isTooMuch = name !== 'announced' && price.yours > MOST[name] * bytes;
    return isTooMuch ? { input, ...tooMuch(slow, price.yours) } : undefined;
  }
  if (price && !isLost(price))
    return countsTooMany(price) || price.allocatesTooMuch
      ? { input, ...whyQuadratic(slow, price) }
      : undefined;
  return {
    diagnosis: 'long-frame-lost',
    headline: 'A long frame in small chunks is not found',
    input,
    saw: 'push does not give its body',
    expected: 'its body, after the last chunk',
    because: 'a frame can come in any number of chunks, and all 4 bytes of its length count',
  };
};

/** An input whose cost can be measured even for a decoder that loses long frames. */
const SHORT_FRAMES: Slow = { case: 'idle', bodyBytes: 60, bytes: MIB / 2, pieceBytes: 64 };

/** Returns the price of the last input of a case, after a pass. */
const priceIn = (name: Case, prices: readonly (Price | null)[], slows: readonly Slow[]) =>
  prices[slows.findLastIndex((slow) => slow.case === name)];

const meetsGoal = (prices: readonly (Price | null)[], slows: readonly Slow[]): boolean =>
  1_000 * (priceIn('announced', prices, slows) as Held).yours <= GOAL_BYTES;

export const priceCheck: Check = check<Slow, Price | null>({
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
      {
        case: 'waiting',
        bodyBytes: waiting,
        bytes: waiting + LENGTH_BYTES - 1,
        pieceBytes: 1,
        isHidden: true,
      },
      {
        case: 'idle',
        bodyBytes: FRAME_BYTES - LENGTH_BYTES,
        bytes: FRAMES * FRAME_BYTES,
        pieceBytes: 20_000 + random.integer(20_000),
      },
      // A buffer that grows in steps of a fixed size is too expensive only for a longer frame.
      {
        case: 'copying',
        bodyBytes: MIB - LENGTH_BYTES,
        bytes: MIB,
        pieceBytes: MIB / PIECES,
        isHidden: true,
      },
      { case: 'announced', bodyBytes: FRAME_BYTES_MAX, bytes: LENGTH_BYTES + 1, pieceBytes: 1 },
    ];
  },
  observe,
  judge,
  causes({ input, observation, finding }) {
    if (observation === null) return [{ check: '02.4', control: SHORT_FRAMES }];
    // The `copying` frame with `isHidden` is close to the highest limit, and 02.6 tests the limits.
    const isAtLimit = input.isHidden && finding?.diagnosis === 'long-frame-lost';
    return isAtLimit ? [{ check: '02.6' }] : [];
  },
  inputText,
  goal(prices, slows) {
    return {
      isMet: meetsGoal(prices, slows),
      text: `1 000 peers that announce 1 MiB and then stop cost at most ${sizeText(GOAL_BYTES)}`,
    };
  },
  proves(_, prices, slows) {
    const lineOf = (slow: Slow, price: Price): string => {
      if ('long' in price)
        return `${caseText(slow)}: ${Math.round(price.long)} operations for each byte`;
      const { yours, reference } = price;
      // One peer costs little, and there can be many.
      const [here, there] = [yours, reference].map((bytes) =>
        1_000 * bytes < SHOWN_BYTES_MIN
          ? `under ${sizeText(SHOWN_BYTES_MIN)}`
          : sizeText(1_000 * bytes),
      );
      const isReserved = slow.case === 'announced' && yours > slow.bodyBytes / 2;
      const why = isReserved ? '. It reserves memory for bytes that may never come' : '';
      return `1 000 peers ${caseText(slow)}: this code holds ${here}, reference ${there}${why}`;
    };
    const shown = slows.flatMap((slow, index) =>
      slow.isHidden ? [] : [lineOf(slow, prices[index]!)],
    );
    return shown.join('\n');
  },
  figure(prices, slows) {
    return {
      value: Math.round((priceIn('copying', prices, slows) as Copying).long),
      reference: REFERENCE_OPERATIONS,
      unit: 'operations for each byte of a 1 MiB frame',
      better: 'less',
      ...(!meetsGoal(prices, slows) && {
        price: 'your decoder reserves memory for bytes that may never come',
      }),
    };
  },
});
