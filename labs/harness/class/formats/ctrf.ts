/**
 * Formats a student's grade in the Common Test Report Format (ctrf.io). The format requires times, so it gets the time
 * of the submission, the only one that a grade has.
 */
import { totalsOf, type Grade } from '../document.ts';
import { plain } from './plain.ts';
import { isPass, isUntried, linesOf, messageOf, nameOf, verdictsOf } from './told.ts';

export const ctrf = (grade: Grade): string => {
  const { labs, kit, student, submission } = plain(grade);
  const atMs = submission.handedIn === undefined ? 0 : Date.parse(submission.handedIn);
  const tests = verdictsOf(labs).flatMap(({ lab, checks }) =>
    checks.map((check) => {
      const failed = isUntried(check) ? 'other' : 'failed';
      const { points, pointsMax, where } = check;
      return {
        name: nameOf(check),
        status: isPass(check) ? 'passed' : failed,
        duration: 0,
        suite: [`lab-${lab}`],
        rawStatus: check.verdict,
        ...(!isPass(check) && {
          message: messageOf(check),
          trace: linesOf(check, lab).join('\n'),
        }),
        ...(where && { filePath: where.file, line: where.line }),
        extra: { points, pointsMax },
      };
    }),
  );
  const count = (wanted: string): number => tests.filter(({ status }) => status === wanted).length;
  const report = {
    reportFormat: 'CTRF',
    specVersion: '0.0.0',
    results: {
      tool: { name: 'murmuration-kit', version: kit.version },
      summary: {
        tests: tests.length,
        passed: count('passed'),
        failed: count('failed'),
        skipped: 0,
        pending: 0,
        other: count('other'),
        start: atMs,
        stop: atMs,
        extra: { student, ...totalsOf(labs) },
      },
      tests,
    },
  };
  return `${JSON.stringify(report, undefined, 2)}\n`;
};
