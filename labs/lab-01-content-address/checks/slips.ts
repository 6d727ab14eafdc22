/**
 * Keeps a slip (a small mistake) in `canonical` from costing points twice in lab 01 (content addressing). `nameOf` and
 * `read` rely on `canonical`, but its slips cost points only in checks 01.1 to 01.5.
 */
import type { Cause, FailedInput, Replaceable } from '#checkpoint';
import { contentOf, given, type Given } from '../parts.ts';
import * as reference from '../reference.ts';
import { judgeOrder, judgeValue } from './texts.ts';

const CHECKS = ['01.1', '01.2', '01.3', '01.4', '01.5'];

/**
 * Declares that `caller` uses `canonical`, so that the grader can replace it with a stand-in (the reference's
 * function). A caller that does not mention `canonical` may share a helper with it. No stand-in replaces that helper,
 * so `causesOf` handles this case.
 */
export const canonicalIn = (caller: 'nameOf' | 'read'): Replaceable => ({
  file: 'content.ts',
  symbols: ['canonical'],
  checks: CHECKS,
  hasTheIdea(parts) {
    const { canonical, [caller]: calling } = contentOf(parts);
    const isKept = (typed: string) => !judgeValue(typed, given(canonical(JSON.parse(typed))));
    return (
      String(calling).includes(`${canonical.name}(`) && ['{"hours":5}', '{"hours":7}'].every(isKept)
    );
  },
});

/** Returns the id of the check that reports this wrong form of a value, or undefined if the form is correct. */
export const checkOfForm = (value: unknown, form: Given): string | undefined => {
  const right = reference.canonical(value);
  if (right === undefined) return form.kind === 'undefined' ? undefined : '01.5';
  if (form.text === right) return undefined;
  return !judgeValue(right, form) && judgeOrder(right, form) ? '01.3' : '01.4';
};

/**
 * Returns the possible causes of a failure: the `named` check or, after an exception, any check of `canonical` in which
 * the same line throws.
 */
export const causesOf = ({ thrownAt }: FailedInput, named?: string): readonly Cause<never>[] => {
  if (!thrownAt) return named ? [{ check: named }] : [];
  const isSame = (theirs: FailedInput): boolean => theirs.thrownAt === thrownAt;
  return CHECKS.map((check) => ({ check, isSame }));
};
