/** Formats a student's grade as a CSV table for spreadsheets, with a row for each check. */
import { MARK, sheetOf, type Cell } from '#reference/terminal/sheet.ts';
import type { Grade } from '../document.ts';
import { plain } from './plain.ts';
import { isPass, messageOf, nameOf, verdictsOf } from './told.ts';

export const HEADINGS = [
  'student',
  'lab',
  'check',
  'verdict',
  'points',
  'points_max',
  'reason',
  'file',
  'line',
];

const amount = (value: number): Cell => ({ amount: String(value) });

export const csv = (grade: Grade): string => {
  const { student, labs } = plain(grade);
  const rows = verdictsOf(labs).flatMap(({ lab, checks }) =>
    checks.map((check): readonly Cell[] => {
      const { verdict, points, pointsMax, where } = check;
      return [
        student,
        // A spreadsheet would take `07.10` for the number 7.1.
        `lab-${lab}`,
        nameOf(check),
        verdict,
        amount(points),
        amount(pointsMax),
        isPass(check) ? '' : messageOf(check),
        where?.file ?? '',
        where ? amount(where.line) : '',
      ];
    }),
  );
  return MARK + sheetOf([HEADINGS, ...rows]);
};
