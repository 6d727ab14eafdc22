/**
 * Builds, runs and judges the streams of lab 02 (frames) that are too long to show byte by byte. An input gives only
 * their sizes, and `observe` builds them.
 */
import type { Check, Finding, Parts } from '#checkpoint';
import { FRAME_BYTES_MAX } from '#contracts/frames.ts';
import { FILLER, handOver, type ByteForm } from '#labs/harness/checks/awkward.ts';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { literalOf, valueText } from '#labs/harness/world/value-text.ts';
import { allowElements } from '#labs/harness/checks/step-counter.ts';
import { attempt, decoderOf, hexOf, isKnown } from './feeding.ts';
import { OVERWRITTEN, SHARED_STATE } from './judging.ts';
import { circumstancesOf, isReused, LENGTH_BYTES, thousands, type Stream } from './streams.ts';

export interface LongStream {
  readonly frames: number;
  /** The bodies have these lengths, in turn. */
  readonly bodyBytes: readonly number[];
  /** The chunks have these lengths, in turn. Without it, the stream comes in one chunk. */
  readonly chunkBytes?: readonly number[] | undefined;
  readonly form: ByteForm;
  /** The longest body that is accepted. It is set only if the limit matters. */
  readonly bodyBytesMax?: number;
  /** After each chunk, a second decoder gets the same chunk with other bytes in the bodies. */
  readonly hasTwin?: boolean;
  /** The number of bytes that are cut off the end of the stream. If it is set, `end` is called. */
  readonly missingBytes?: number;
  /** A body of the right length passes, whatever its bytes are. */
  readonly ignoresBytes?: boolean;
}

export const isLong = (input: unknown): input is LongStream => 'frames' in (input as object);

/** The first thing that was wrong. */
interface Difference {
  /** `bytes`: a body has the right length only. `later`: a body was right when `push` returned it. */
  readonly kind: 'items' | 'bytes' | 'later' | 'end';
  /** The call with the wrong result, such as `push 2`. */
  readonly call: string;
  readonly saw: string;
  readonly expected: string;
  /** The index of the body, if its bytes are wrong. */
  readonly index?: number;
  /** Whether the body at `index` is correct if the stream ends with it. */
  readonly isOverwritten?: boolean;
}

const inTurn = (sizes: readonly number[], index: number): number => sizes[index % sizes.length]!;

/** The bytes that fill the bodies. Their period is a prime, so a shifted copy differs. */
const PATTERN = Uint8Array.from({ length: 251 }, (_, index) => index);

/** All frames, one after the other, and the offset at which each of them ends. */
const framesOf = ({ frames, bodyBytes }: LongStream, fill: Uint8Array | number) => {
  let end = 0;
  const ends = Array.from(
    { length: frames },
    (_, at) => (end += LENGTH_BYTES + inTurn(bodyBytes, at)),
  );
  const bytes = Buffer.alloc(end, fill);
  for (const at of ends.keys()) bytes.writeUInt32BE(inTurn(bodyBytes, at), ends[at - 1] ?? 0);
  return { bytes, ends };
};

const countText = (count: number, one: string, many = `${one}s`): string =>
  `${thousands(count)} ${count === 1 ? one : many}`;

const decode = (parts: Parts, long: LongStream): Difference | null => {
  const { bytes: whole, ends } = framesOf(long, PATTERN);
  const { form, missingBytes, bodyBytesMax = FRAME_BYTES_MAX, chunkBytes = [whole.length] } = long;
  const stream = whole.subarray(0, whole.length - (missingBytes ?? 0));
  allowElements(whole.length);
  const found: { readonly call: string; readonly body: unknown }[] = [];

  const differenceAt = (index: number): Difference | undefined => {
    const { call, body } = found[index]!;
    const sent = whole.subarray((ends[index - 1] ?? 0) + LENGTH_BYTES, ends[index]);
    if (body instanceof Uint8Array && sent.equals(body)) return undefined;
    const which = `body ${thousands(index + 1)}`;
    if (!(body instanceof Uint8Array) || body.length !== sent.length) {
      const item = isKnown(body) ? String(body) : valueText(body);
      const other = body instanceof Uint8Array ? countText(body.length, 'byte') : item;
      const expected = countText(sent.length, 'byte');
      return { kind: 'items', call, saw: `${other} as ${which}`, expected };
    }
    if (long.ignoresBytes) return undefined;
    const at = body.findIndex((byte, offset) => byte !== sent[offset]);
    const saw = `${which} with ${hexOf(body.subarray(at, at + 4))} from offset ${thousands(at)} on`;
    return { kind: 'bytes', index, call, saw, expected: hexOf(sent.subarray(at, at + 4)) };
  };

  const decoder = decoderOf(parts, bodyBytesMax);
  let complete = 0;
  const pushChunk = (call: string, bytes: Uint8Array, to: number): Difference | undefined => {
    const before = complete;
    while (ends[complete]! <= to) complete += 1;
    const items: unknown = named(call, () => decoder.push(bytes));
    if (!Array.isArray(items))
      return { kind: 'items', call, saw: valueText(items), expected: 'a list' };
    for (const body of items.slice(0, long.frames - before)) {
      const difference = differenceAt(found.push({ call, body }) - 1);
      if (difference) return difference;
    }
    if (items.length === complete - before) return undefined;
    const [saw, expected] = [items.length, complete - before].map((count) =>
      countText(count, 'item'),
    );
    return { kind: 'items', call, saw: saw!, expected: expected! };
  };

  const twin = long.hasTwin && {
    decoder: decoderOf(parts, bodyBytesMax),
    ...framesOf(long, FILLER),
  };
  for (let from = 0, index = 0; from < stream.length; index++) {
    const to = Math.min(from + inTurn(chunkBytes, index), stream.length);
    const difference = handOver(stream.subarray(from, to), form, (bytes) =>
      pushChunk(`push ${index + 1}`, bytes, to),
    );
    if (difference) return difference;
    if (twin) quietly(() => twin.decoder.push(new Uint8Array(twin.bytes.subarray(from, to))));
    from = to;
  }
  if (missingBytes !== undefined) {
    const saw = named('end', () => decoder.end());
    const expected = ends.includes(stream.length);
    if (saw !== expected)
      return { kind: 'end', call: 'end', saw: literalOf(saw), expected: `${expected}` };
  }
  // Only 02.5 tests whether a body changes later, and only that check overwrites its chunks.
  if (!isReused(long)) return null;
  const changed = found.map((_, index) => differenceAt(index)).find(Boolean);
  return changed ? { ...changed, kind: 'later' } : null;
};

/** More frames in one chunk would time out a correct decoder that copies the rest of the chunk for each frame. */
export const FRAMES_TRIED_MAX = 4_000;

/** The number of dummy arguments that fill three quarters of the stack. */
const BALLAST = 95_000;

/**
 * Decodes a long stream. Inputs with very many frames exist to expose code that recurses for each frame. Fewer frames
 * on a nearly full stack expose it too, so only code that overflows that stack gets all of the frames.
 */
const decodeOnStack = (parts: Parts, long: LongStream): Difference | null => {
  if (long.frames <= FRAMES_TRIED_MAX) return decode(parts, long);
  const decodeFewer = () => decode(parts, { ...long, frames: FRAMES_TRIED_MAX });
  try {
    return Reflect.apply(decodeFewer, undefined, { length: BALLAST }) as Difference | null;
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return decode(parts, long);
  }
};

/**
 * Decodes a long stream with a fresh copy of the code, and returns the first difference. If a body is only overwritten
 * by later bytes, any other mistake is reported first.
 */
export const observeLong = (load: () => Parts, long: LongStream): Difference | null => {
  const difference = decodeOnStack(load(), long);
  if (difference?.kind !== 'bytes') return difference;
  const { missingBytes: _, ...whole } = long;
  const asLast = attempt(() => decode(load(), { ...whole, frames: difference.index! + 1 }));
  if (asLast !== null) return difference;
  const other = quietly(() => decodeOnStack(load(), { ...long, ignoresBytes: true }));
  return other ?? { ...difference, isOverwritten: true };
};

const sizesText = (sizes: readonly number[]): string =>
  sizes.length === 1
    ? countText(sizes[0]!, 'byte')
    : `${sizes.map(thousands).join(', ')} bytes in turn`;

const longText = (long: LongStream): string => {
  const { frames, bodyBytes, chunkBytes, bodyBytesMax, hasTwin, missingBytes } = long;
  const chunks = chunkBytes ? `chunks of ${sizesText(chunkBytes)}` : 'one chunk';
  return [
    `${countText(frames, 'frame')} with a body of ${sizesText(bodyBytes.slice(0, frames))}, in ${chunks}${circumstancesOf(long)}`,
    bodyBytesMax && `bodyBytesMax is ${thousands(bodyBytesMax)}`,
    hasTwin && 'a second decoder gets such a stream too, in turns',
    missingBytes && `the stream ends ${countText(missingBytes, 'byte')} too early`,
  ]
    .filter(Boolean)
    .join('; ');
};

const judgeLong = (long: LongStream, difference: Difference | null): Finding | undefined => {
  if (!difference) return undefined;
  const { kind, call, saw, expected } = difference;
  const common = { input: longText(long), saw: `${call} gives ${saw}`, expected, call };
  // The same stream was decoded correctly before, without a second decoder.
  if (long.hasTwin) return { ...common, ...SHARED_STATE };
  if (difference.isOverwritten) return { ...common, ...OVERWRITTEN };
  if (kind === 'later') {
    return {
      ...common,
      diagnosis: 'gives-what-changes',
      headline: 'A body has changed after push returned it',
      saw: `${call} gave the right bytes; at the end it is ${saw}`,
      because:
        'the caller keeps each body, so it shares no memory with a chunk or with what push uses again',
    };
  }
  if (long.bodyBytesMax && saw.startsWith('frame_too_large')) {
    return {
      ...common,
      diagnosis: 'refuses-the-longest',
      headline: 'push refuses a length that is within the limit',
      because:
        long.frames > 2
          ? 'bodyBytesMax limits each body; a chunk, with the bytes buffered before it, can be much longer'
          : `bodyBytesMax is the longest length that is accepted, and it can be up to ${thousands(FRAME_BYTES_MAX)}`,
    };
  }
  return {
    ...common,
    diagnosis: 'long-frame-lost',
    headline: 'Short streams are decoded correctly, but this longer one is not',
    because:
      'size changes no rule: all 4 bytes of a length count, and a buffer that grows or is exactly full keeps its bytes',
  };
};

/** Fewer frames, fewer cuts, or shorter bodies. */
const shorterThan = (long: LongStream): readonly LongStream[] => {
  const { frames, bodyBytes, chunkBytes, missingBytes = 0 } = long;
  const below = (count: number) =>
    [1, count >> 1, count - 1 - (count >> 3)].filter((less) => 0 < less && less < count);
  const fewer = (sizes: readonly number[]) =>
    sizes.length > 1 ? sizes.map((_, index) => sizes.toSpliced(index, 1)) : [];
  const shorter = bodyBytes.length === 1 ? below(bodyBytes[0]!).map((size) => [size]) : [];
  return [
    // The number of frames at which the stack overflows differs from run to run, so shrinking stays far below it.
    ...(frames > FRAMES_TRIED_MAX ? [1, 1_000] : below(frames)).map((less) => ({
      ...long,
      frames: less,
      bodyBytes: bodyBytes.slice(0, less),
    })),
    ...(chunkBytes ? [undefined, ...fewer(chunkBytes)] : []).map((less) => ({
      ...long,
      chunkBytes: less,
    })),
    ...[...fewer(bodyBytes), ...shorter].map((less) => ({ ...long, bodyBytes: less })),
  ].filter((each) => each.bodyBytes[0]! >= missingBytes);
};

/** Extends a check with long streams, which run after its own inputs. */
export const withLongStreams = (own: Check, streams: readonly (LongStream | Stream)[]): Check => ({
  ...own,
  inputs: (draw) => [...own.inputs(draw), ...streams],
  observe: (parts, input, others, load = () => parts) =>
    isLong(input) ? observeLong(load, input) : own.observe(parts, input, others, load),
  judge: (input, seen) =>
    isLong(input) ? judgeLong(input, seen as Difference | null) : own.judge(input, seen),
  smaller: (input) => (isLong(input) ? shorterThan(input) : (own.smaller?.(input) ?? [])),
  inputText: (input) => (isLong(input) ? longText(input) : own.inputText!(input)),
  describe: (input, seen) => (isLong(input) ? [] : (own.describe?.(input, seen) ?? [])),
});
