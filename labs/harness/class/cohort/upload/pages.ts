/**
 * The students' pages as the zip file that Moodle imports. Moodle gives a file to the student or the group whose number
 * stands in the name of its folder.
 */
import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import type { OutputKind } from '#reference/host/output-file.ts';
import { html } from '../../formats/html.ts';
import { grouped } from '../../report/grouped.ts';
import { type GradedStudent, pageOptionsOf } from '../graded.ts';

const PAGE = '_assignsubmission_file/feedback.html';
const OF_CHECKS = 'These are the points of the checks. Your grade is in Moodle.';

export const PAGES_KIND: OutputKind = {
  name: 'a zip file of feedback pages',
  matches: (begin) => begin.toString('latin1', 0, 2) === 'PK' && begin.includes(PAGE),
};

export interface Pages {
  /** By the name of the file in the zip. */
  readonly files: ReadonlyMap<string, string>;
  /** Students whose page could reach somebody else. */
  readonly withheld: readonly GradedStudent[];
}

/**
 * `Anna Kovács_123`; undefined if it is not certain who would get the page. In a group assignment Moodle reads every
 * number as that of a group, so a student's own number could send the page to strangers.
 */
const addressOf = ({
  student: { worksheet, fullName },
  own,
}: GradedStudent): string | undefined => {
  if (own.some(({ remark }) => remark !== undefined)) return undefined;
  // Moodle splits the name at each `_` and `/`.
  const address = (name: string, number: string): string =>
    `${name.replaceAll(/[^\p{L}\p{M}\p{N} -]/gu, '').trim() || 'Participant'}_${number}`;
  if (worksheet && worksheet.group === undefined) return address(fullName ?? '', worksheet.number);
  const { platform, name = '', number } = own[0]!.sender;
  const isOneFolder = own.every(({ sender }) => sender.number === number);
  return platform === 'Moodle' && number && isOneFolder ? address(name, number) : undefined;
};

/** All members read it, so it has nothing that is about one of them. */
const groupPage = ({ grade, taken, own }: GradedStudent): string =>
  html(
    { ...grade, student: own[0]!.sender.label, submission: taken.submission },
    { note: OF_CHECKS },
  );

/** @param keepsGrade whether Moodle keeps another grade for a student than the kit's */
export const pagesOf = (
  students: readonly GradedStudent[],
  keepsGrade: (graded: GradedStudent) => boolean,
): Pages => {
  const pageFor = (graded: GradedStudent): string => {
    const { student, partners, own, grade } = graded;
    const isAlone = student.worksheet
      ? student.worksheet.group === undefined || own[0]!.evidence.includes('id')
      : partners.length === 0;
    if (!isAlone) return groupPage(graded);
    return html(grade, keepsGrade(graded) ? { note: OF_CHECKS } : pageOptionsOf(graded));
  };
  const readers = grouped(students, (graded) => [addressOf(graded)]);
  const files = new Map<string, string>();
  for (const [address, [first]] of readers) if (address) files.set(address + PAGE, pageFor(first!));
  return { files, withheld: readers.get(undefined) ?? [] };
};

/** The same pages give the same bytes. */
export const zipOf = ({ files }: Pages): Promise<Buffer> => {
  const zip = new ZipFile();
  const options = { mtime: new Date(2000, 0), forceDosTimestamp: true };
  for (const [name, page] of files) zip.addBuffer(Buffer.from(page), name, options);
  zip.end();
  return buffer(zip.outputStream);
};
