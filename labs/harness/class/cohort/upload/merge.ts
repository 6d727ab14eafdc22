/**
 * Decides what may be uploaded to Moodle or Canvas for one student. It is a three-way merge of the new mark (ours), the
 * platform's grade (theirs), and the grades that the kit wrote before. The kit replaces only its own grades and
 * comments, because any other is a decision of the teacher. The exception is a grade that `decisions.csv` overrides.
 */
import { DECISIONS_FILE } from '../decisions.ts';
import type { Written } from '../history.ts';
import { isSameComment } from './comment.ts';

export interface Ours {
  /** The new grade, on the platform's scale. */
  readonly grade: number;
  readonly comment: string;
  /** Whether the teacher's table of decisions sets the grade. */
  readonly isOverride: boolean;
}

/** The grade and comment on the platform, as the class list shows them. An empty text means that there is none. */
export interface Theirs {
  readonly grade: string;
  /** The comment is missing if the platform takes no comments. */
  readonly comment?: string;
  /** When the grade was last changed, as a text in any format. */
  readonly modified?: string;
  readonly isLocked?: boolean;
}

export interface Merged {
  /** What the upload writes. */
  readonly writes: 'both' | 'grade' | 'nothing';
  /** Whether the platform keeps a grade that differs from the kit's. */
  readonly keepsGrade: boolean;
  /** The notes for the teacher. */
  readonly notes: readonly string[];
  readonly written: Written;
}

const valueOf = (grade: string): number | undefined =>
  ['', '-'].includes(grade) ? undefined : Number(grade.replace(',', '.'));

/**
 * Returns who wrote the platform's grade, and the history updated with that knowledge. An older grade of the kit is
 * `unsure` if nothing shows whether the newer one was never uploaded, or whether the teacher has put the older one
 * back.
 */
const authorOf = (
  { grade, comment = '', modified }: Theirs,
  history: Written,
): readonly ['nobody' | 'kit' | 'teacher' | 'unsure', Written] => {
  const { rows, seen } = history;
  const value = valueOf(grade);
  if (value === undefined) return ['nobody', history];
  // Once a row has reached the platform, the rows before it no longer count.
  const commented = rows.findIndex((row, at) => at >= seen && isSameComment(comment, row.comment));
  const reached = Math.max(seen, commented);
  const found = rows.findIndex((row, at) => at >= reached && row.grade === value);
  if (found === -1) return ['teacher', { ...history, seen: reached }];
  const known = { ...history, seen: found, ...(modified && { modified }) };
  if (found === commented || value === rows.at(-1)!.grade) return ['kit', known];
  if (found > seen || !history.modified) return ['unsure', history];
  return modified === history.modified ? ['kit', known] : ['teacher', history];
};

/**
 * Merges the grade and the comment of one student.
 *
 * @param ours The new grade and comment, or undefined for a student without a mark or without work.
 */
export const merge = (ours: Ours | undefined, theirs: Theirs, history: Written): Merged => {
  const { grade, comment = '' } = theirs;
  const { rows } = history;
  const [author, written] = authorOf(theirs, history);
  const isEqual = valueOf(grade) === ours?.grade;
  const isByHand = author === 'teacher' && !isEqual;
  const comments = [ours?.comment ?? '', ...rows.map((row) => row.comment)];
  const keepsComment = comment !== '' && !comments.some((each) => isSameComment(comment, each));
  const notesWith = (note: string | false): readonly string[] =>
    [note, keepsComment && "the comment stays, since it is not the kit's"].filter(
      (each) => each !== false,
    );
  const skip = (note: string): Merged => ({
    writes: 'nothing',
    keepsGrade: !isEqual,
    notes: notesWith(!isEqual && note),
    written,
  });

  if (!ours) return skip(`the grade ${grade} stays, since the kit has none to upload`);
  if (theirs.isLocked) {
    return skip(
      `the grade is locked or overridden in the gradebook, so ${ours.grade} is not uploaded`,
    );
  }
  if (isByHand && !ours.isOverride) {
    return skip(
      `the grade ${grade} stays, since it is not the kit's, which would be ${ours.grade}`,
    );
  }
  const replacement = ours.isOverride
    ? `${ours.grade} from ${DECISIONS_FILE} replaces the grade ${grade}`
    : `${ours.grade} replaces the grade ${grade} of an older run. If you chose that one, write it into ${DECISIONS_FILE}`;
  const notes = notesWith((isByHand || (author === 'unsure' && !isEqual)) && replacement);
  const writes = keepsComment || theirs.comment === undefined ? 'grade' : 'both';
  const row = { grade: ours.grade, comment: writes === 'both' ? ours.comment : '' };
  const isKnown = rows.at(-1)?.grade === row.grade && rows.at(-1)?.comment === row.comment;
  return {
    writes: keepsComment && isEqual ? 'nothing' : writes,
    keepsGrade: false,
    notes,
    written: { ...written, rows: isKnown ? rows : [...rows, row] },
  };
};
