/**
 * Formats a student's grade for the autograding reporter of GitHub Classroom, as lines for the file `$GITHUB_ENV`.
 *
 * The reporter shows the share of passed tests times the maximum, and reports the sum of the scores. Both are equal if
 * each check is a runner of its own. `MURMURATION_RUNNERS` names all runners, so a workflow needs no list.
 */
import { checkCommand } from '../../verdict/command.ts';
import type { Grade } from '../document.ts';
import type { ExplainedCheck } from '../../verdict/check.ts';
import { plain } from './plain.ts';
import { adviceFor, checksOf, isPass, isUntried, messageOf, nameOf, verdictsOf } from './told.ts';

/** The name of a check's runner, such as `lab0704`. The reporter accepts no hyphen and no dot in it. */
const runnerOf = ({ id }: ExplainedCheck): string =>
  `lab${id.replace(/\d+$/, (number) => number.padStart(2, '0')).replace('.', '')}`;

/** The reporter prints `test_code`, but it prints `message` only for errors. */
const reportOf = (check: ExplainedCheck, lab: string): object => {
  const failed = isUntried(check) ? 'error' : 'fail';
  const status = isPass(check) ? 'pass' : failed;
  const { points, pointsMax, where } = check;
  const test = {
    name: nameOf(check),
    status,
    score: points,
    message: isPass(check) ? null : messageOf(check),
    test_code: adviceFor(check, lab)[0]?.command ?? checkCommand(lab, check.id),
    filename: where?.file ?? '',
    line_no: where?.line ?? 0,
    duration: 0,
  };
  return { version: 1, status, max_score: pointsMax, tests: [test] };
};

export const github = (grade: Grade): string => {
  const checks = checksOf(verdictsOf(plain(grade).labs));
  const lines = checks.map((check) => {
    const report = Buffer.from(JSON.stringify(reportOf(check, check.lab))).toString('base64');
    return `${runnerOf(check).toUpperCase()}_RESULTS=${report}`;
  });
  return [...lines, `MURMURATION_RUNNERS=${checks.map(runnerOf).join(',')}`, ''].join('\n');
};
