/**
 * Limits the time that an endless loop costs a learner who waits for a verdict. Every check that reaches the loop takes
 * one timeout. The first timeout is therefore reported at once, and later checks try their stand-ins first: the
 * reference's functions in place of faulty ones (see `slips.ts`).
 */
import type { Code } from './judge.ts';
import type { SourceLine } from './result.ts';
import { ANSWERS } from './subject.ts';
import type { Reply } from './wire.ts';

/** A run that was stopped because it ran out of time or memory. */
export interface Loop {
  /** A sentence without its subject: `was still running after 2 s`. */
  readonly reason: string;
  /** The innermost function of the code under test that was running, if that is known. */
  readonly where?: SourceLine;
}

/** Remembers, for all checks of one grading, whether the code has looped. */
export interface LoopWatch {
  /** Looks for a loop in the last failing reply of a check. */
  inspect(reply: Reply | undefined): void;
  /** Returns whether a check should run with its stand-ins before it runs as written. */
  prefersStandIns(): boolean;
}

const hasTodo = ({ bundle }: Code): boolean =>
  [...bundle.texts].some(([file, text]) => file !== ANSWERS && /\btodo\s*\(/.test(text));

/** @param onLoop Receives the first loop. */
export const watchLoops = (code: Code, onLoop?: (loop: Loop) => void): LoopWatch => {
  let hasLooped = false;
  return {
    inspect(reply) {
      if (hasLooped || reply?.kind !== 'died' || reply.how === 'ended') return;
      hasLooped = true;
      const where = code.bundle.locate(reply.stack ?? '');
      onLoop?.({ reason: reply.reason, ...(where && { where }) });
    },
    // A check that reaches a `todo` as written gets no points, even if it would pass with stand-ins.
    prefersStandIns: () => hasLooped && !hasTodo(code),
  };
};
