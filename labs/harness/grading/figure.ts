/**
 * Measures the figure of a passed check (a number for the learner to beat), on inputs that are the same for everyone.
 */
import type { Check, Figure } from '#checkpoint';
import { judgeReply } from './judge.ts';
import type { LoadedCode } from './target.ts';

/** Returns undefined if the check has no `figureInputs`, or if the code fails on one of them. */
export const figureOf = async (
  { code, runner }: LoadedCode,
  check: Check,
): Promise<Figure | undefined> => {
  const inputs = check.figureInputs?.();
  if (!inputs) return undefined;
  const observations: unknown[] = [];
  // These inputs are longer than a check's, and the author of slow code needs the figure most.
  const usesBackstop = true;
  for await (const reply of runner.observe(check.id, inputs, [], [], usesBackstop)) {
    const { verdict } = judgeReply(code, check, inputs[observations.length], reply);
    if (verdict !== 'pass' || reply.kind !== 'observed') return undefined;
    observations.push(reply.observation);
  }
  return observations.length === inputs.length ? check.figure?.(observations, inputs) : undefined;
};
