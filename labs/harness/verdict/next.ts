/**
 * Decides what a learner can do next after a grading. A terminal shows such a step as a command, and a page can show it
 * as a button.
 */
import { hasBrokenAnswers, type CheckResult } from '../grading/result.ts';

/** These steps help with one check. `terminal` grades it in a terminal, and `grade` grades the whole lab again. */
export type HelpStep =
  | { readonly kind: 'hint' | 'question' | 'terminal'; readonly check: string }
  | { readonly kind: 'replay'; readonly token: string }
  | { readonly kind: 'grade' };

/** `reference` grades the reference, `map` shows the map of the course, and `lab` goes to another lab. */
export type NextStep =
  | HelpStep
  | { readonly kind: 'watch' | 'reference' | 'map' }
  | { readonly kind: 'lab'; readonly lab: string };

/** Says how the code was graded. By default, the learner's own files were graded once. */
export interface GradingMode {
  /** Whether the code is somebody else's. There are no hints for such code. */
  readonly isForeign?: boolean;
  /** The code is graded again at the next save. */
  readonly watching?: boolean;
  /** The files were copied out of a submission, so they cannot be watched. */
  readonly isCopy?: boolean;
}

/** Lists every step that helps with a check. There is none if the computer or the kit is at fault. */
export const helpFor = (check: CheckResult): readonly HelpStep[] => {
  const { id, verdict, verb, token, pointsMax, tried, where } = check;
  if (check.needsTerminal) return [{ kind: 'terminal', check: id }];
  if (verdict === 'pass' || verdict === 'environment' || verdict === 'defect') return [];
  // If a file does not load, or nothing is written, it is too early for a hint about one check.
  if ((tried === 0 && !where) || hasBrokenAnswers(check)) return [{ kind: 'grade' }];
  const steps: HelpStep[] = [];
  if (verb !== 'implement') steps.push({ kind: 'question', check: id });
  if (token !== undefined) steps.push({ kind: 'replay', token });
  // A learner's own schedules have neither points nor hints.
  if (pointsMax > 0) steps.push({ kind: 'hint', check: id });
  return steps;
};

/** Chooses the one step that follows the check that is shown in full. */
export const nextFor = (
  check: CheckResult,
  lab: string,
  { isForeign, watching, isCopy }: GradingMode,
): NextStep => {
  const { id, verdict, pointsMax } = check;
  switch (verdict) {
    case 'unfinished':
      if (check.asks) return { kind: 'question', check: id };
      if (isCopy) return { kind: 'grade' };
      return watching && !isForeign ? { kind: 'hint', check: id } : { kind: 'watch' };
    case 'environment':
      return check.needsTerminal ? { kind: 'terminal', check: id } : { kind: 'map' };
    case 'defect':
      return { kind: 'reference' };
    case 'blocked':
      return { kind: 'lab', lab: check.blockedBy ?? lab };
    case 'fail':
    case 'pass':
      // No hint helps with the learner's own schedules, or with answers that cannot be read.
      return isForeign || pointsMax === 0 || hasBrokenAnswers(check)
        ? { kind: 'grade' }
        : { kind: 'hint', check: id };
  }
};
