/**
 * Formats the lines that `npm run grade cohort` prints about an upload to Moodle or Canvas: which grades it leaves
 * unchanged, where its files go, and when not to use them.
 */
import { printable } from '#reference/terminal/printable.ts';
import { quoted } from '#reference/terminal/quoted.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';
import { counted, field, fieldLine, listed } from '../../../context/layout.ts';
import { isWritten } from '../../submissions/submission.ts';
import { DECISIONS_FILE } from '../decisions.ts';
import { type Cohort, type GradedStudent, markMaxOf } from '../graded.ts';
import { optionSpec } from '../request.ts';
import { titleOf } from './layouts.ts';
import { GRADES_ONLY_FILE, PAGES_FILE, tableFile, type Upload } from './upload.ts';

/** A field with those of these sentences that apply; nothing if none does. */
const sentences = (name: string, ...all: readonly (string | false)[]): readonly string[] =>
  all.some(Boolean) ? field(name, printable(all.filter(Boolean).join(' '))) : [];

const namesOf = (students: readonly GradedStudent[]): string =>
  listed(students.map(({ student }) => student.name));

/**
 * Returns the notes, instructions and warnings for one upload.
 *
 * @param pathOf Returns the path of a file in the folder of marks, as it is shown to the teacher.
 * @param isRepeated Whether an earlier run has written a table too.
 */
export const uploadLines = (
  { layout, merged, rows, gradesOnly, pages, keyless }: Upload,
  { students, labs }: Cohort,
  pathOf: (file: string) => string,
  isRepeated: boolean,
): readonly string[] => {
  const { platform, importer, gradeMax, commentHeading, theirsOf } = layout;
  const pointsMax = markMaxOf(students[0]!);
  const shown = students.flatMap((graded) => theirsOf(graded) ?? []);
  const better =
    platform === 'moodle'
      ? 'use a fresh grading worksheet as the list'
      : `use a fresh export as the list, and call this assignment's column "${titleOf(labs)}"`;
  return [
    ...[...merged].flatMap(([{ student }, { notes }]) =>
      sentences(platform, notes.length > 0 && `${student.name}: ${notes.join('; ')}`),
    ),
    ...sentences(
      'note',
      [...merged].some(([graded, { keepsGrade }]) => keepsGrade && !theirsOf(graded)?.isLocked) &&
        `To replace a grade that stays, write the new one into the column "points" of ${pathOf(DECISIONS_FILE)}, in the form "1 of ${gradeMax ?? pointsMax}".`,
    ),
    ...sentences(
      'upload',
      `${pathOf(tableFile(platform))} into ${importer}.`,
      `It has the marks of ${rows.length} of ${counted(students.length, 'student')}.`,
      (gradeMax ?? pointsMax) !== pointsMax && `${pointsMax} points are scaled to ${gradeMax}.`,
      keyless.length > 0 &&
        `The list has no key for ${namesOf(keyless)}: enter these marks by hand.`,
      platform === 'moodle' &&
        commentHeading === undefined &&
        'For comments, the list must be a grading worksheet with the column "Feedback comments".',
    ),
    ...sentences(
      'upload',
      gradesOnly.length > 0 &&
        `${pathOf(GRADES_ONLY_FILE)} in the same way. It has ${counted(gradesOnly.length, 'mark')} and no comments, so that yours keep their formatting.`,
    ),
    ...sentences(
      'upload',
      pages.files.size > 0 &&
        `${pathOf(PAGES_FILE)} last, with "Upload feedback files in a zip". It has ${counted(pages.files.size, 'page')}.`,
    ),
    ...sentences(
      'no page',
      pages.withheld.length > 0 &&
        `${namesOf(pages.withheld)}: it is not certain that Moodle would give it to the author of the work. The pages are in ${pathOf('students')}.`,
    ),
    ...sentences(
      'warning',
      isRepeated &&
        shown.length === 0 &&
        `The list does not show the platform's grades, so this upload replaces those that you changed there. Write them into ${pathOf(DECISIONS_FILE)}, or ${better}.`,
      isRepeated &&
        shown.length > 0 &&
        shown.every(({ grade }) => grade === '') &&
        'The list shows no grades. If you have uploaded or entered some, download it again, and repeat this command.',
    ),
  ];
};

/** A warning if the marks count labs that nobody handed in, and the same command without these. */
export const emptyLabLines = (
  { labs, students }: Cohort,
  { rest, values }: ParsedArgs,
): readonly string[] => {
  const begun = labs.filter((lab) =>
    students.some(({ grade }) => isWritten(grade.submission, lab)),
  );
  const empty = labs.filter((lab) => !begun.includes(lab)).map(({ number }) => number);
  if (empty.length === 0) return [];
  const fact = `This upload counts lab ${listed(empty)}, which nobody handed in.`;
  if (begun.length === 0)
    return sentences('warning', fact, 'Name the right ones with the word "labs".');
  const options = new Map(values).set('labs', begun.map(({ number }) => number).join(','));
  const words = [...options].flatMap(([word, value]) =>
    optionSpec[word]?.value ? [word, value] : [word],
  );
  const command = ['npm run grade cohort', ...[...rest, ...words].map((word) => quoted(word))].join(
    ' ',
  );
  return [
    ...sentences('warning', fact, 'To count only the rest, type:'),
    fieldLine('', printable(command)),
  ];
};
