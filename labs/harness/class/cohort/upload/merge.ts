/**
 * What may be uploaded for one student: a three-way merge of the new mark, what the platform has, and what the kit wrote
 * before. The kit replaces only its own grades and comments, because any other is a decision of the teacher.
 */
import { DECISIONS_FILE } from '../decisions.ts';
import type { Written } from '../history.ts';
import { isSameComment } from './comment.ts';

export interface Ours {
  /** On the platform's scale. */
  readonly grade: number;
  readonly comment: string;
  /** The teacher's table sets it. */
  readonly isOverride: boolean;
}

/** What the class list shows of the platform. An empty text means that there is none. */
export interface Theirs {
  readonly grade: string;
  /** Missing if the platform takes no comments. */
  readonly comment?: string;
  readonly isLocked?: boolean;
}

export interface Merged {
  /** What the upload writes. */
  readonly writes: 'both' | 'grade' | 'nothing';
  /** The platform keeps another grade than the kit's. */
  readonly keepsGrade: boolean;
  /** What the teacher is told. */
  readonly notes: readonly string[];
  readonly written: Written;
}

export const merge = (ours: Ours, theirs: Theirs, { key, rows, seen }: Written): Merged => {
  const { grade, comment = '' } = theirs;
  const hasGrade = !['', '-'].includes(grade);
  const value = hasGrade ? Number(grade.replace(',', '.')) : undefined;
  const isEqual = value === ours.grade;
  const hasComment = (row: Pick<Ours, 'comment'>): boolean => isSameComment(comment, row.comment);

  // Once a row has reached the platform, only the teacher can have put an older grade back.
  const reached = Math.max(
    seen,
    rows.findIndex((row, at) => at >= seen && hasComment(row)),
  );
  const found = rows.findIndex((row, at) => at >= reached && row.grade === value);
  const isByHand = hasGrade && !isEqual && found === -1;
  const written = { key, rows, seen: Math.max(reached, found) };
  const skip = (...notes: string[]): Merged => ({
    writes: 'nothing',
    keepsGrade: !isEqual,
    notes,
    written,
  });

  if (theirs.isLocked) {
    return isEqual
      ? skip()
      : skip(
          `the grade is locked or overridden in the gradebook, so ${ours.grade} is not uploaded`,
        );
  }
  if (isByHand && !ours.isOverride) {
    return skip(
      `the grade ${grade} stays, since it is not from the kit, which gives ${ours.grade}`,
    );
  }
  const keepsComment = comment !== '' && ![...rows, ours].some(hasComment);
  const notes = [
    ...(isByHand ? [`${ours.grade} from ${DECISIONS_FILE} replaces the grade ${grade}`] : []),
    ...(keepsComment ? ['the comment stays, since it is not from the kit'] : []),
  ];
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
