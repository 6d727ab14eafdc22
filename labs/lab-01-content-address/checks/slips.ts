/** `nameOf` and `read` rely on `canonical`, whose slips cost points only in 01.1 to 01.5. */
import type { Cause, FailedInput, Replaceable } from '#checkpoint';
import { contentOf, given, type Given } from '../parts.ts';
import * as reference from '../reference.ts';
import { judgeOrder, judgeValue } from './texts.ts';

const CHECKS = ['01.1', '01.2', '01.3', '01.4', '01.5'];

/** A function that does not name `canonical` may share a helper with it. No stand-in reaches that, so `causesOf` applies. */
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

/** The check whose law this form of a value breaks. */
export const checkOfForm = (value: unknown, form: Given): string | undefined => {
  const right = reference.canonical(value);
  if (right === undefined) return form.kind === 'undefined' ? undefined : '01.5';
  if (form.text === right) return undefined;
  return !judgeValue(right, form) && judgeOrder(right, form) ? '01.3' : '01.4';
};

/** The check that the observation names, or one in which the same line throws. */
export const causesOf = ({ thrownAt }: FailedInput, named?: string): readonly Cause<never>[] => {
  if (!thrownAt) return named ? [{ check: named }] : [];
  const isSame = (theirs: FailedInput): boolean => theirs.thrownAt === thrownAt;
  return CHECKS.map((check) => ({ check, isSame }));
};
