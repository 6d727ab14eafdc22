/** Summarises a grading in one line, for the field `reason` in the JSON output of a command. */
import { exitCodeOf, type CheckResult, type LoadProblem } from '../grading/result.ts';
import { causeOf } from './check.ts';

interface Graded {
  readonly problem?: LoadProblem | undefined;
  readonly checks: readonly Pick<CheckResult, 'id' | 'verdict' | 'law' | 'finding' | 'reason'>[];
}

/** One line about the first check whose verdict decides the exit code. */
export const reasonOf = ({ problem, checks }: Graded): string => {
  if (problem) return `the code cannot be loaded: ${problem.reason}`;
  const code = exitCodeOf({ checks });
  const check = checks.find((each) => exitCodeOf({ checks: [each] }) === code);
  if (!check || check.verdict === 'pass') return 'every check passed';
  const { id, verdict, law } = check;
  return verdict === 'unfinished'
    ? `the code for check ${id} is not written yet`
    : `check ${id}: ${causeOf(check) ?? law}`;
};
