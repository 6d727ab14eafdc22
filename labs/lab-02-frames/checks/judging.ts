/** What is wrong with what a decoder found: the first chunk that differs, and the mistake that the run shows. */
import type { Finding, Parts } from '#checkpoint';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { fedText, feedAll, linesOf, type Fed } from './feeding.ts';
import {
  bytesOf,
  completedIn,
  cutAt,
  frameOf,
  listText,
  streamText,
  type Stream,
} from './streams.ts';

export type Mistake = Pick<Finding, 'diagnosis' | 'headline' | 'because' | 'place'>;

export interface Observed {
  readonly fed: readonly Fed[];
  /** After a failure: the same chunks are decoded correctly as plain arrays, and without a neighbour. */
  readonly isRightAlone?: boolean;
}

/** The first chunk for which something else was found than it completes. */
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

/** Feeds the stream. If that fails, a fresh copy of the code shows whether the circumstances are the cause. */
export const observeStream = (parts: Parts, stream: Stream, load = () => parts): Observed => {
  const fed = feedAll(parts, stream);
  const { neighbour, ...alone } = stream;
  if ((stream.form === 'plain' && !neighbour) || firstWrong(stream, fed) < 0) return { fed };
  const control = quietly(() => feedAll(load(), { ...alone, form: 'plain' }));
  return { fed, isRightAlone: firstWrong(stream, control) < 0 };
};

export const SHARED_STATE: Mistake = {
  diagnosis: 'one-memory-for-all',
  headline: 'A second decoder changes what this decoder does',
  because:
    'alone, it is right; all decoders share what lies outside createDecoder, but each needs its own state',
  place: { file: 'frames.ts', symbol: 'createDecoder' },
};

/** The mistake of a decoder that is right with plain arrays, and without a neighbour. */
const circumstantialMistake = ({ form, neighbour }: Stream): Mistake => {
  if (neighbour) return SHARED_STATE;
  if (form === 'reused' || form === 'reusedBuffer') {
    return {
      diagnosis: 'keeps-the-callers-bytes',
      headline: 'Buffered bytes have changed after push returned',
      because: `the caller has written ee into its chunk, and ${viewsOf(form)} shares that memory`,
    };
  }
  return {
    diagnosis: 'reads-beside-the-piece',
    headline: 'push is right for a Uint8Array of its own, but not for the same bytes in a view',
    because: `the chunk, and ${viewsOf(form)} too, begins at its \`byteOffset\` in a \`buffer\` that has other bytes`,
  };
};

/** What makes a view of a chunk in this form. */
export const viewsOf = (form: Stream['form']): string =>
  form === 'buffer' || form === 'reusedBuffer' ? 'a `slice` of a Buffer' : 'a `subarray`';

/** Mistakes that look the same in every check. */
const commonMistake = (
  { found, completed }: Wrong,
  { hasView, hasOverlap }: Fed,
): Mistake | undefined => {
  const pairs = completed.map((body, index) => [body, found[index] ?? ''] as const);
  if (pairs.some(([body, saw]) => saw === frameOf(body).join(' '))) {
    return {
      diagnosis: 'length-in-body',
      headline: 'The body begins with its own length',
      because: 'the length prefix belongs to the frame, and not to the body',
    };
  }
  const hasRightSizes =
    found.length === completed.length && pairs.every(([body, saw]) => saw.length === body.length);
  if (hasRightSizes && hasOverlap) {
    return {
      diagnosis: 'body-overwritten',
      headline: 'Two bodies in the list share their memory',
      because:
        'the caller keeps each body, so each needs memory of its own, which push never uses again',
    };
  }
  const isOverwritten = ([body, saw]: readonly [string, string], index: number): boolean =>
    saw !== body && completed.slice(index + 1).some((later) => saw.startsWith(later));
  if (hasRightSizes && pairs.some(isOverwritten)) {
    return {
      diagnosis: 'body-overwritten',
      headline: 'A body begins with the bytes of a later frame',
      because: 'each body needs memory of its own, which push never uses again',
    };
  }
  if (hasRightSizes && hasView) {
    return {
      diagnosis: 'body-overwritten',
      headline: 'A body has the right length and other bytes',
      because:
        'it is a view into a larger buffer: other bytes were written there, or it begins at the wrong offset',
    };
  }
  return undefined;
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
  (stream: Stream, { fed, isRightAlone }: Observed): Finding | undefined => {
    const at = firstWrong(stream, fed);
    const saw = fed[at];
    if (saw === undefined) return undefined;
    const pushedBytes = stream.cuts[at] ?? bytesOf(stream).length;
    const wrong = { stream, pushedBytes, found: saw.found, completed: completedIn(stream)[at]! };
    const mistake = (): Mistake => {
      if (isRightAlone) return circumstantialMistake(stream);
      return saw.strange === undefined ? (commonMistake(wrong, saw) ?? mistakeOf(wrong)) : NO_LIST;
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
