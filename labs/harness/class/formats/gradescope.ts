/**
 * Formats a student's grade as `results.json` of Gradescope. Every test is visible, because a hidden one would hide the
 * total from the student.
 */
import { listed } from '../../context/layout.ts';
import { totalsOf, type Grade } from '../document.ts';
import type { Verdict } from '../../verdict/verdict.ts';
import { plain } from './plain.ts';
import { isPass, isUnbegun, linesOf, stateOf, verdictsOf } from './told.ts';

/** The summary of each lab's state, which a student reads first. */
const stateLines = (labs: readonly Verdict[]): readonly string[] => {
  const unbegun = labs.filter(isUnbegun).map(({ lab }) => lab);
  return [
    ...labs
      .filter((result) => !isUnbegun(result))
      .map((result) => {
        const { lab, points, pointsMax } = result;
        return `lab ${lab}: ${points} of ${pointsMax} points, ${stateOf(result)}`;
      }),
    ...(unbegun.length > 0 ? [`not begun: lab ${listed(unbegun)}`] : []),
  ];
};

export const gradescope = (grade: Grade): string => {
  const { labs, student, submission } = plain(grade);
  const verdicts = verdictsOf(labs);
  const output = [student, ...submission.notes, ...stateLines(verdicts)].join('\n');
  const results = {
    score: totalsOf(labs).points,
    output,
    output_format: 'text',
    test_output_format: 'text',
    test_name_format: 'text',
    visibility: 'visible',
    tests: verdicts.flatMap(({ lab, checks }) =>
      checks.map((check) => ({
        number: check.id,
        name: check.law,
        score: check.points,
        max_score: check.pointsMax,
        status: isPass(check) ? 'passed' : 'failed',
        output: linesOf(check, lab).join('\n'),
        visibility: 'visible',
      })),
    ),
  };
  return `${JSON.stringify(results, undefined, 2)}\n`;
};
