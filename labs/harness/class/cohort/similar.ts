/**
 * Flags the students of `npm run grade cohort` whose program has the structure of one of the kit's, or of a student's
 * outside their team. The points stay, because similarity proves nothing.
 */
import { grouped } from '../report/grouped.ts';
import type { SameText } from '../report/same-text.ts';
import { few, type Flag } from './flags.ts';
import type { GradedStudent } from './graded.ts';

const similarFlags = ({ student, partners }: GradedStudent, group: SameText): Flag[] => {
  const { lab, students, kit, share, answers } = group;
  const others = students
    .filter((other) => other.student !== student && !partners.includes(other.student))
    .map((other) => other.student.name);
  if (answers !== undefined || (kit === undefined && others.length === 0)) return [];
  const original = kit ? `the kit's ${kit}` : `the work of ${few(others)}`;
  const percent = `${Math.round(100 * share)}%${share < 1 && students.length > 1 ? ' or more' : ''}`;
  const text = `lab ${lab.number} has the same structure as ${original} (${percent})`;
  return [{ kind: 'similar', text }];
};

/** The same students, with a flag for each of these findings that names them. */
export const withSimilarFlags = (
  students: readonly GradedStudent[],
  groups: readonly SameText[],
): readonly GradedStudent[] => {
  const groupsOf = grouped(groups, (group) => group.students);
  return students.map((graded) => {
    const flags = (groupsOf.get(graded) ?? []).flatMap((group) => similarFlags(graded, group));
    return { ...graded, flags: [...graded.flags, ...flags] };
  });
};
