/**
 * Formats a student's grade as `results.json` of an Exercism test runner, version 3. The format has no points, so it
 * only shows which checks passed.
 */
import { checkCommand } from '../../verdict/command.ts';
import type { Grade } from '../document.ts';
import type { ExplainedCheck } from '../../verdict/check.ts';
import { plain } from './plain.ts';
import { checksOf, isPass, isUntried, linesOf, nameOf, verdictsOf } from './told.ts';

const MAX = { message: 65_535, output: 500 };

const cut = (text: string, max: number): string =>
  text.length <= max ? text : `${text.slice(0, max - 4).replace(/[\uD800-\uDBFF]$/, '')} ...`;

const testOf = (check: ExplainedCheck, lab: string): object => {
  const head = { name: nameOf(check), test_code: checkCommand(lab, check.id) };
  const { printed = '' } = check;
  const output = printed !== '' && { output: cut(printed, MAX.output) };
  if (isPass(check)) return { ...head, status: 'pass', ...output };
  const status = isUntried(check) ? 'error' : 'fail';
  return { ...head, status, message: cut(linesOf(check, lab).join('\n'), MAX.message), ...output };
};

/** The overall status is `error` only if no test ran at all. */
export const exercism = (grade: Grade): string => {
  const { labs } = plain(grade);
  const problems = labs.flatMap(({ problem }) => (problem ? [problem.reason] : []));
  const tests = checksOf(verdictsOf(labs));
  const results =
    problems.length === labs.length
      ? { version: 3, status: 'error', message: cut(problems.join('\n'), MAX.message) }
      : {
          version: 3,
          status: tests.every(isPass) ? 'pass' : 'fail',
          tests: tests.map((check) => testOf(check, check.lab)),
        };
  return `${JSON.stringify(results, undefined, 2)}\n`;
};
