/**
 * Makes a mistake with large sizes cost points only once in lab 02 (frames). A decoder that is correct only for small
 * sizes fails check 02.4, and the other checks with large inputs name 02.4 as the cause.
 */
import type { Check, Finding, Parts } from '#checkpoint';
import { BEYOND } from '#labs/harness/checks/awkward.ts';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import type { Ending } from './ending.ts';
import { isLong, observeLong, type LongStream } from './long-streams.ts';
import { MANY_CHUNKS } from './sizes.ts';
import { bytesIn, type Stream } from './streams.ts';

/** The observation of an input whose size is enough to make the code fail. */
const TOO_LARGE = 'too large';

const LOST: Finding = {
  diagnosis: 'long-frame-lost',
  headline: 'A stream of this size is not decoded',
  saw: 'push is also wrong for a plain stream of this size',
  expected: 'the body of each frame',
  because: 'size changes no rule: all 4 bytes of a length count',
};

/** Whether the code fails this plain stream, and also one of the long streams of 02.4. */
export const failsBySize = (load: () => Parts, plain: LongStream): boolean => {
  const fails = (long: LongStream): boolean =>
    !passesQuietly(() => {
      const difference = observeLong(load, long);
      return !difference || difference.isOverwritten === true;
    });
  return fails(plain) && MANY_CHUNKS.some(fails);
};

/**
 * Returns a plain stream with the sizes of this input, but without its limit, early end or shared memory. For a short
 * stream, returns undefined unless one of its lengths needs more than 7 bits.
 */
const plainOf = (input: LongStream | Stream | Ending): LongStream | undefined => {
  if (isLong(input)) {
    const { frames, bodyBytes, chunkBytes } = input;
    return { frames, bodyBytes, chunkBytes, form: 'plain' };
  }
  const { bodies, cuts, wrongLength = 0 } = 'stream' in input ? input.stream : input;
  const longest = Math.max(wrongLength, ...bodies.map((body) => bytesIn(body).length));
  if (longest <= 127) return undefined;
  const chunkBytes = [...cuts.slice(0, 1), 2 * BEYOND.spread];
  return { frames: 1, bodyBytes: [Math.min(longest, BEYOND.spread)], chunkBytes, form: 'plain' };
};

/**
 * Extends a check, so that it names 02.4 as the cause if a large input also fails as a plain stream. If `control` is
 * given, it is tried in place of that plain stream.
 */
export const withSizeOnce = (own: Check, control?: LongStream): Check => ({
  ...own,
  observe(parts, input: LongStream | Stream | Ending, others, load = () => parts) {
    const plain = plainOf(input);
    try {
      const seen = own.observe(parts, input, others, load);
      const isBySize = plain && own.judge(input, seen) && failsBySize(load, control ?? plain);
      return isBySize ? TOO_LARGE : seen;
    } catch (error) {
      if (plain && failsBySize(load, control ?? plain)) return TOO_LARGE;
      throw error;
    }
  },
  judge: (input, seen) =>
    seen === TOO_LARGE ? { ...LOST, input: own.inputText!(input) } : own.judge(input, seen),
  causes: (failed) =>
    failed.observation === TOO_LARGE ? [{ check: '02.4' }] : own.causes!(failed),
  describe: (input, seen) => (seen === TOO_LARGE ? [] : (own.describe?.(input, seen) ?? [])),
});
