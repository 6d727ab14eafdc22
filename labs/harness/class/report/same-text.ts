/**
 * Finds signs of copying for the teacher's report: answers that are right for every student, and programs with the same
 * structure. A program is recognised even after its names, comments, layout or types were changed, after functions were
 * reordered or moved to other files, and after a few small edits. Code that was rewritten from scratch is not found.
 */
import type { Lab } from '#labs/catalog.ts';
import type { Cohort, GradedStudent } from '../cohort/graded.ts';
import { computedAnswers } from './computed-answers.ts';
import { grouped } from './grouped.ts';
import { type Compared, groupsOf } from './same-groups.ts';
import { createMatcher, fingerprintsOf, type Match } from './overlap.ts';
import { kitPrograms, sourcesBelow, stubPieces } from './programs.ts';

/** Students whose programs have the same structure, or whose answers fit every student. */
export interface SameText {
  readonly lab: Lab;
  readonly students: readonly GradedStudent[];
  /** The program of the kit that has this structure too, such as `solution`. */
  readonly kit?: string;
  /** The smallest share of a student's code that is the same: 0 to 1. Short pieces are not counted. */
  readonly share: number;
  /**
   * The text of a finding about answers, such as `answers that fit every student: 02.9, 02.10`. Only such a finding has
   * this field, and its `share` is 0.
   */
  readonly answers?: string;
}

/** The number of students whose answers are run at the same time, as in the grading of a class. */
const STUDENTS_AT_ONCE = 2;

interface Program extends Compared<GradedStudent> {
  readonly match: Match | undefined;
}

/**
 * Returns first the groups of students who share code with the kit, then those who share other code with each other.
 */
const sameStructureIn = async (
  lab: Lab,
  { students }: Pick<Cohort, 'labs' | 'students'>,
): Promise<readonly SameText[]> => {
  const [stub, correct] = await Promise.all([stubPieces(lab), kitPrograms(lab)]);
  const given = fingerprintsOf(stub);
  const ofKit = fingerprintsOf([...stub, ...correct.flatMap(({ files }) => files.flat(2))]);
  const matchOf = createMatcher(correct, given);
  const programs: Program[] = [];
  for (const student of students) {
    const folder = student.folderOf(lab);
    if (folder === undefined) continue;
    const sources = await sourcesBelow(folder);
    const match = matchOf(sources.files.flat(2));
    programs.push({ student, match, sources, given: match ? ofKit : given });
  }
  const withKit = [...grouped(programs, ({ match }) => (match ? [match.kit] : []))].map(
    ([kit, same]) => ({
      kit,
      students: same.map(({ student }) => student),
      share: Math.min(...same.map(({ match }) => match!.share)),
    }),
  );
  return [...withKit, ...groupsOf(programs)].map((group) => ({ lab, ...group }));
};

const answersIn = async (
  lab: Lab,
  { students }: Pick<Cohort, 'labs' | 'students'>,
): Promise<readonly SameText[]> => {
  const findings = new Map<GradedStudent, readonly string[]>();
  const queue = students.values();
  const work = async (): Promise<void> => {
    for (const student of queue) {
      try {
        const ids = await computedAnswers(lab, student);
        if (ids.length === 0) continue;
        findings.set(student, [`answers that fit every student: ${ids.join(', ')}`]);
      } catch {
        // An error in one submission must not prevent the report on the class.
        findings.set(student, ['answers that could not be tried with other questions']);
      }
    }
  };
  await Promise.all(Array.from({ length: STUDENTS_AT_ONCE }, work));
  return [...grouped(students, (student) => findings.get(student) ?? [])].map(
    ([answers, same]) => ({ lab, students: same, share: 0, answers }),
  );
};

/** The findings of all labs. The folders of the students must still be there. */
export const sameText = async (
  cohort: Pick<Cohort, 'labs' | 'students'>,
): Promise<readonly SameText[]> => {
  const groups: SameText[] = [];
  for (const lab of cohort.labs) {
    if (cohort.students.every((student) => student.folderOf(lab) === undefined)) continue;
    groups.push(...(await sameStructureIn(lab, cohort)), ...(await answersIn(lab, cohort)));
  }
  return groups;
};
