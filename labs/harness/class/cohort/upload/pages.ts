/**
 * Packs the students' feedback pages into the zip file that Moodle imports. Moodle gives a file to the student or the
 * group whose number is in the name of its folder.
 */
import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import type { OutputKind } from '#reference/host/output-file.ts';
import { html } from '../../formats/html.ts';
import { type GradedStudent, pageOptionsOf } from '../graded.ts';

const PAGE = '_assignsubmission_file/feedback.html';
const OF_CHECKS = 'These are the points of the checks. Your grade is in Moodle.';

export const PAGES_KIND: OutputKind = {
  name: 'a zip file of feedback pages',
  matches: (begin) => begin.toString('latin1', 0, 2) === 'PK' && begin.includes(PAGE),
};

export interface Pages {
  /** The pages by their file names in the zip. */
  readonly files: ReadonlyMap<string, string>;
  /** Students whose page could reach somebody else. */
  readonly withheld: readonly GradedStudent[];
}

/**
 * Whether the numbers of the worksheet are safe to use. In a group assignment Moodle reads every number as that of a
 * group, so a student's own number would send the page to strangers.
 */
const isIndividual = (students: readonly GradedStudent[]): boolean => {
  const evidence = students
    .flatMap(({ own }) => own)
    .flatMap((claim) => (claim.sender.platform === 'Moodle' ? claim.evidence : []));
  return evidence.length > 0
    ? evidence.includes('id') && !evidence.includes('group')
    : students.every(({ student }) => student.worksheet?.group === undefined);
};

/**
 * Returns the path of a page in the zip. The name is cleaned, because Moodle splits the name of a folder at each `_`
 * and `/`.
 */
const fileFor = (name: string, number: string): string =>
  `${name.replaceAll(/[^\p{L}\p{M}\p{N} -]/gu, '').trim() || 'Participant'}_${number}${PAGE}`;

/**
 * Returns the path that sends a page back to the Moodle folder from which all of the work came, if there is such a
 * folder.
 */
const fileForSender = ({ own }: GradedStudent): string | undefined => {
  const { platform, name = '', number } = own[0]!.sender;
  const isOneFolder = own.every(({ sender }) => sender.number === number);
  return platform === 'Moodle' && number && isOneFolder ? fileFor(name, number) : undefined;
};

/**
 * Builds the page for the sender's folder. Several students may read it, so it has nothing that is about only one of
 * them.
 */
const senderPage = ({ student, grade, taken, own }: GradedStudent): string => {
  const name = student.worksheet?.group ?? own[0]!.sender.label;
  return html({ ...grade, student: name, submission: taken.submission }, { notes: [OF_CHECKS] });
};

/**
 * Builds the feedback pages, and withholds those that could reach somebody else.
 *
 * @param students The students with a mark and a submission.
 * @param keepsGrade Whether Moodle keeps a grade for a student that differs from the kit's.
 */
export const pagesOf = (
  students: readonly GradedStudent[],
  keepsGrade: (graded: GradedStudent) => boolean,
): Pages => {
  const areNumbersSafe = isIndividual(students);
  const files = new Map<string, string>();
  const withheld: GradedStudent[] = [];
  for (const graded of students) {
    const { worksheet, fullName = '' } = graded.student;
    const isPersonal = worksheet && areNumbersSafe;
    const file = isPersonal ? fileFor(fullName, worksheet.number) : fileForSender(graded);
    const options = keepsGrade(graded) ? { notes: [OF_CHECKS] } : pageOptionsOf(graded);
    if (!file || graded.own.some(({ remark }) => remark)) withheld.push(graded);
    else files.set(file, isPersonal ? html(graded.grade, options) : senderPage(graded));
  }
  return { files, withheld };
};

/** Packs the pages into a zip file. The same pages give the same bytes. */
export const zipOf = ({ files }: Pages): Promise<Buffer> => {
  const zip = new ZipFile();
  const options = { mtime: new Date(2000, 0), forceDosTimestamp: true };
  for (const [name, page] of files) zip.addBuffer(Buffer.from(page), name, options);
  zip.end();
  return buffer(zip.outputStream);
};
