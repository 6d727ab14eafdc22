/**
 * Judges the results of a decoder in lab 02 (frames): finds the first chunk with a wrong result, and diagnoses the
 * mistake. A neighbour is a second decoder that runs between the chunks, to expose shared state.
 */
import type { Cause, FailedInput, Finding, Parts } from '#checkpoint';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import { literalOf } from '#labs/harness/world/value-text.ts';
import { attempt, decoderFor, fedText, feed, feedAll, linesOf, type Fed } from './feeding.ts';
import {
  bytesOf,
  completedIn,
  cutAt,
  edgesOf,
  frameOf,
  isReused,
  isStatus,
  LENGTH_BYTES,
  listText,
  streamText,
  type Stream,
} from './streams.ts';

export type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'>;

export interface Observed {
  readonly fed: readonly Fed[];
  /**
   * Whether the same chunks are decoded correctly as plain arrays and without a neighbour. It is used only to diagnose
   * a failure.
   */
  readonly isRightAlone?: boolean;
  /** Whether the first wrong body is correct if the stream ends with it. It is set only after a failure. */
  readonly isOverwritten?: boolean;
  /** Whether the result is correct if the 4 bytes of each length are reversed. It is set only after a failure. */
  readonly isLittleEndian?: boolean;
  /** Whether a stream with a neighbour was not fed, because the code is wrong without the neighbour too. */
  readonly isWrongAlone?: boolean;
  /** The results of `end` with and without the neighbour, if they differ. */
  readonly otherEnd?: { readonly saw: string; readonly alone: string };
}

/** The first chunk whose result (`found`) differs from the frames that it completes. */
export interface Wrong {
  readonly stream: Stream;
  /** How many bytes of the stream have come with this chunk and before it. */
  readonly pushedBytes: number;
  readonly found: readonly string[];
  readonly completed: readonly string[];
}

/** The index of the first chunk with a wrong result, or -1. */
const firstWrong = (stream: Stream, fed: readonly Fed[]): number => {
  const completed = completedIn(stream);
  return fed.findIndex(
    ({ found, strange }, index) =>
      strange !== undefined || listText(found) !== listText(completed[index]!),
  );
};

/** Whether the code decodes this stream correctly. */
export const decodes = (parts: Parts, stream: Stream): boolean =>
  passesQuietly(() => firstWrong(stream, feedAll(parts, stream)) === -1);

/** The statuses and the lengths of the bodies, for each chunk. */
const outlineOf = (lists: readonly (readonly string[])[]): string =>
  JSON.stringify(lists.map((list) => list.map((item) => (isStatus(item) ? item : item.length))));

/** Whether only the bytes of bodies are wrong, and the first such body is right if no bytes follow it. */
const isRightAsLast = (parts: Parts, stream: Stream, fed: readonly Fed[]): boolean => {
  const [found, sent] = [fed.map((each) => each.found), completedIn(stream)];
  const index = sent.flat().findIndex((body, at) => body !== found.flat()[at]);
  if (index < 0 || outlineOf(found) !== outlineOf(sent)) return false;
  const { wrongLength: _, bodies, cuts, ...rest } = stream;
  const end = edgesOf(bodies)[index]!;
  return decodes(parts, {
    ...rest,
    bodies: bodies.slice(0, index + 1),
    cuts: cuts.filter((cut) => cut < end),
  });
};

/**
 * Whether the code is right for this chunk with little-endian lengths. Other code reads such a length as many megabytes,
 * so this is tried only if the first length already seems to be read as too large.
 */
const isRightReversed = (load: () => Parts, stream: Stream, fed: readonly Fed[]): boolean => {
  const { bodies, cuts, wrongLength } = stream;
  if (cuts.length > 0 || wrongLength !== undefined) return false;
  const first = fed[0]?.found[0];
  const isTooLarge =
    first === undefined || first === 'frame_too_large' || first.startsWith(`${bodies[0]} `);
  if (!isTooLarge) return false;
  const chunk = bodies
    .map(frameOf)
    .flatMap((frame) =>
      frame.slice(0, LENGTH_BYTES).toReversed().concat(frame.slice(LENGTH_BYTES)),
    );
  return passesQuietly(
    () => firstWrong(stream, feed(decoderFor(load(), stream), stream, [chunk])) === -1,
  );
};

/** Feeds a stream that has a neighbour, unless the code is wrong without it: that belongs to another check. */
const observeBeside = (load: () => Parts, stream: Stream): Observed => {
  const { neighbour: _, ...lonely } = stream;
  if (!decodes(load(), lonely)) return { fed: [], isWrongAlone: true };
  const run = (each: Stream) => {
    const decoder = decoderFor(load(), each);
    const fed = feed(decoder, each, cutAt(bytesOf(each), each.cuts));
    return { fed, end: literalOf(each.wrongLength === undefined && attempt(() => decoder.end())) };
  };
  const [{ fed, end: saw }, { end: alone }] = [run(stream), attempt(() => run(lonely))!];
  return { fed, isRightAlone: true, ...(saw !== alone && { otherEnd: { saw, alone } }) };
};

/**
 * Feeds the stream to a fresh copy of the code, so that only a neighbour shows state outside `createDecoder`. After a
 * failure, further copies show the cause.
 */
export const observeStream = (load: () => Parts, stream: Stream): Observed => {
  if (stream.neighbour) return observeBeside(load, stream);
  const fed = feedAll(load(), stream);
  if (firstWrong(stream, fed) < 0) return { fed };
  return {
    fed,
    isRightAlone: decodes(load(), { ...stream, form: 'plain' }),
    isOverwritten: isRightAsLast(load(), stream, fed),
    isLittleEndian: isRightReversed(load, stream, fed),
  };
};

export const SHARED_STATE: Mistake = {
  diagnosis: 'one-memory-for-all',
  headline: 'A second decoder changes what this decoder does',
  because:
    'one decoder alone works; variables outside createDecoder are shared, but each decoder needs its own state',
  place: { file: 'frames.ts', symbol: 'createDecoder' },
};

/** Diagnoses a decoder that is correct for plain arrays and without a neighbour, but wrong for this stream. */
const circumstantialMistake = ({ form, neighbour }: Stream): Mistake => {
  if (neighbour) return SHARED_STATE;
  if (isReused({ form })) {
    return {
      diagnosis: 'keeps-the-callers-bytes',
      headline: 'Buffered bytes have changed after push returned',
      because: `the caller has overwritten its chunk with bytes ee, and ${viewsOf(form)} shares that memory`,
    };
  }
  return {
    diagnosis: 'reads-beside-the-piece',
    headline: 'push is right for a Uint8Array of its own, but not for the same bytes in a view',
    because: `the chunk, and ${viewsOf(form)} too, begins at its \`byteOffset\` in a \`buffer\` that has other bytes`,
  };
};

/** Names the method that returns a view of a chunk in this form, for feedback. */
export const viewsOf = (form: Stream['form']): string =>
  form === 'buffer' || form === 'reusedBuffer' ? 'a `slice` of a Buffer' : 'a `subarray`';

export const OVERWRITTEN: Mistake = {
  diagnosis: 'body-overwritten',
  headline: 'The bytes that follow a body overwrite it',
  because:
    'the body is correct if no bytes follow it; each body needs its own memory, which push never reuses',
};

/** Names 02.5 as the cause if a correct body was overwritten later, because 02.5 tests for that mistake. */
export const causesOfOverwriting = ({ finding }: FailedInput): readonly Cause<never>[] =>
  finding?.diagnosis === OVERWRITTEN.diagnosis ? [{ check: '02.5' }] : [];

const LENGTH_IN_BODY: Mistake = {
  diagnosis: 'length-in-body',
  headline: 'The body begins with its own length',
  because: 'the length prefix belongs to the frame, and not to the body',
};

const LITTLE_ENDIAN: Mistake = {
  diagnosis: 'reads-little-endian',
  headline: 'push reads the bytes of the length in the wrong order',
  because:
    'push is right if these 4 bytes are reversed (little-endian), but a length is big-endian: 00 00 00 01 means 1',
};

const NO_LIST: Mistake = {
  diagnosis: 'no-list',
  headline: 'push must return a list of bodies (Uint8Array) and statuses',
  because: 'a chunk can complete no frame, one frame or several',
};

const CALLS_SHOWN_MAX = 8;

/** The last calls up to the one that failed, which is marked. A single call needs no trace. */
export const traceUntil = (
  stream: Stream,
  fed: readonly Fed[],
  at: number,
  mark: string,
): Pick<Finding, 'trace'> => {
  if (stream.cuts.length === 0) return {};
  const from = Math.max(0, at + 1 - CALLS_SHOWN_MAX);
  const lines = linesOf(cutAt(bytesOf(stream), stream.cuts).slice(from), fed.slice(from, at + 1));
  return { trace: [...lines.slice(0, -1), { ...lines.at(-1)!, bad: true, mark }] };
};

export const judgeWith =
  (mistakeOf: (wrong: Wrong) => Mistake) =>
  (
    stream: Stream,
    { fed, isRightAlone, isOverwritten, isLittleEndian }: Observed,
  ): Finding | undefined => {
    const at = firstWrong(stream, fed);
    const saw = fed[at];
    if (saw === undefined) return undefined;
    const pushedBytes = stream.cuts[at] ?? bytesOf(stream).length;
    const wrong = { stream, pushedBytes, found: saw.found, completed: completedIn(stream)[at]! };
    const mistake = (): Mistake => {
      if (isRightAlone) return circumstantialMistake(stream);
      if (saw.strange !== undefined) return NO_LIST;
      if (isOverwritten) return OVERWRITTEN;
      if (isLittleEndian) return LITTLE_ENDIAN;
      const hasLength = wrong.completed.some(
        (body, index) => saw.found[index] === frameOf(body).join(' '),
      );
      return hasLength ? LENGTH_IN_BODY : mistakeOf(wrong);
    };
    const expected = listText(wrong.completed);
    return {
      ...mistake(),
      input: streamText(stream),
      saw: `push ${at + 1} gives ${fedText(saw)}`,
      expected,
      ...traceUntil(stream, fed, at, `not ${expected}`),
    };
  };
