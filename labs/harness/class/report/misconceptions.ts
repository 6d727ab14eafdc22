/**
 * Groups the mistakes of a class for the teacher's report, and guesses the misconceptions behind them. The kit has
 * deliberately wrong programs, the mutants. Each declares the first check that it fails, the diagnosis of that check,
 * and a misconception. A student whose first failure is the same as a mutant's may have that misconception.
 */
import { existsSync } from 'node:fs';
import type { Lab } from '#labs/catalog.ts';
import type { Check, Finding } from '#checkpoint';
import { mutantsOf, solutionOf } from '../../matrix/subjects.ts';
import type { Mutant } from '../../matrix/mutant.ts';
import type { Cohort, GradedStudent } from '../cohort/graded.ts';

export interface Misconception {
  readonly lab: Lab;
  readonly check: Check;
  /** What is wrong, shown by the program of the first student. */
  readonly finding: Finding;
  /** Mutants that fail in the same way. Without one, only the finding is known. */
  readonly mutants: readonly Mutant[];
  readonly students: readonly GradedStudent[];
}

/** The first failed check of a lab, if it says what is wrong. */
const firstFinding = ({ grade }: GradedStudent, { number }: Lab) => {
  const result = grade.labs.find(({ lab }) => lab === number);
  const first = result?.checks.find(({ verdict }) => verdict === 'fail');
  return first?.finding && { id: first.id, finding: first.finding };
};

/** Whether the kit has the mutants of a lab. They are in `solutions/`, which a clone for students lacks. */
export const hasMutants = (lab: Lab): boolean => existsSync(solutionOf(lab));

const misconceptionsIn = async (
  lab: Lab,
  students: readonly GradedStudent[],
): Promise<readonly Misconception[]> => {
  const { checks } = await lab.checkpoint();
  const mutants = hasMutants(lab) ? await mutantsOf(lab) : [];
  return checks.flatMap((check) => {
    const findings = students.flatMap((student) => {
      const first = firstFinding(student, lab);
      return first?.id === check.id ? [{ student, finding: first.finding }] : [];
    });
    return [...Map.groupBy(findings, ({ finding }) => finding.diagnosis)].map(
      ([diagnosis, same]) => ({
        lab,
        check,
        finding: same[0]!.finding,
        mutants: mutants.filter(
          (each) => each.killedBy === check.id && each.diagnosis === diagnosis,
        ),
        students: same.map(({ student }) => student),
      }),
    );
  });
};

/** The misconceptions of all labs, beginning with the one that most students share. */
export const misconceptionsOf = async ({
  labs,
  students,
}: Cohort): Promise<readonly Misconception[]> => {
  const found = await Promise.all(labs.map((lab) => misconceptionsIn(lab, students)));
  return found.flat().sort((left, right) => right.students.length - left.students.length);
};
