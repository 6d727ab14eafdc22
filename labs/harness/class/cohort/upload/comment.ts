/**
 * Builds the feedback comment that is uploaded with a grade to Moodle. It has only the kit's own words: no name, no
 * reason from the teacher, and no text from a student's program.
 */
import { visible } from '#reference/terminal/printable.ts';
import { listed } from '../../../context/layout.ts';
import type { Result } from '../../../grading/result.ts';
import { isPass, isUnbegun } from '../../formats/told.ts';
import { escaped } from '../../page.ts';
import { lateSentences } from '../adjustments.ts';
import { type GradedStudent, isOverridden, markMaxOf, markOf, sumSentences } from '../graded.ts';

const labText = (result: Result): string => {
  const { lab, points, pointsMax, checks, problem } = result;
  const sum = `Lab ${lab}: ${points} of ${pointsMax} points`;
  if (problem) return `${sum}, because the code does not load.`;
  if (isUnbegun(result)) return `${sum}, because nothing is written.`;
  const open = checks.filter((check) => !isPass(check) && check.pointsMax > 0);
  const first = open.find(({ verdict }) => verdict === 'fail') ?? open[0];
  if (!first) return `${sum}.`;
  return `${sum}. Not passed: ${listed(open.map(({ id }) => id))}. Begin with ${first.id}: ${first.law}.`;
};

/** Returns the comment as one line of HTML, because Moodle shows a comment as HTML. */
export const commentOf = (graded: GradedStudent): string => {
  const sentences = isOverridden(graded)
    ? [`Your teacher has set your mark to ${markOf(graded)} of ${markMaxOf(graded)} points.`]
    : graded.grade.labs.map(labText);
  sentences.push(...lateSentences(graded.adjustments), ...sumSentences(graded));
  return escaped(sentences.join(' ')).replaceAll('&#39;', "'");
};

/**
 * Reduces a comment to its words, for comparing. Moodle's editor puts a paragraph around a comment, and its worksheet
 * decodes the entities.
 */
const wordsOf = (comment: string): string =>
  visible(comment.replaceAll(/<\/?p\b[^<>]*>|&#?\w+;|[&<>"']/g, ' '));

/**
 * Whether the comment in a worksheet is one that was uploaded. A comment with six spaces in a row is not: they are the
 * ends of two paragraphs, and the second may hold the teacher's picture or recording.
 */
export const isSameComment = (shown: string, uploaded: string): boolean =>
  uploaded !== '' && !/ {6}/.test(shown) && wordsOf(shown) === wordsOf(uploaded);

/**
 * Whether a comment would stay as it is if its text were uploaded again. The worksheet drops links, pictures and
 * formatting, and writes three spaces for the end of a paragraph or line.
 */
export const survivesUpload = (comment: string): boolean =>
  !/ {3}|[&<>\p{C}]|(?:^|[,;])"*[=+@-]/u.test(comment);
