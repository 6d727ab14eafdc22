/** Code that is right only for small sizes fails 02.4. The other checks that need large inputs do not charge it again. */
import type { Check, Parts } from '#checkpoint';
import { attempt } from './feeding.ts';
import { isLong, observeLong, type LongStream } from './long-streams.ts';
import { MANY_CHUNKS } from './sizes.ts';

const EXCUSED = 'excused';

/** Whether the code fails one of the long streams of 02.4. */
export const failsLong = (load: () => Parts, streams = MANY_CHUNKS): boolean =>
  streams.some((long) => attempt(() => observeLong(load, long)) !== null);

/**
 * The check, which forgives a failure with a large input if the code also fails a long stream of 02.4.
 *
 * @param isLarge which inputs are large, apart from long streams.
 * @param streams the long streams of 02.4 that are tried.
 */
export const withSizeOnce = (
  own: Check,
  isLarge: (input: never) => boolean,
  streams: readonly LongStream[] = MANY_CHUNKS,
): Check => ({
  ...own,
  observe(parts, input, others, load = () => parts) {
    const observe = () => own.observe(parts, input, others, load);
    if (!isLong(input) && !isLarge(input as never)) return observe();
    try {
      const seen = observe();
      return own.judge(input, seen) && failsLong(load, streams) ? EXCUSED : seen;
    } catch (error) {
      if (failsLong(load, streams)) return EXCUSED;
      throw error;
    }
  },
  judge: (input, seen) => (seen === EXCUSED ? undefined : own.judge(input, seen)),
  describe: (input, seen) => (seen === EXCUSED ? [] : (own.describe?.(input, seen) ?? [])),
});
