/** On which terms each student is graded: the questions, and when the work was handed in. */
import type { Lab } from '#labs/catalog.ts';
import { type ClassFile, NO_SEED, questionsSeed } from '#labs/harness/context/class-file.ts';
import type { Submission } from '../document.ts';
import type { StudentTerms } from '../grade-student.ts';
import type { Entrant, Entrants } from './entrants.ts';

const MINUTE_MS = 60_000;

/** In UTC, to the second. */
const timeOf = (time: string): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');

const isMissingSeed = ({ taken }: Entrant, lab: Lab): boolean =>
  taken.folderOf(lab) !== undefined && taken.seedOf(lab) === undefined;

/** What was handed in, with what only the class knows of it. */
const submissionOf = (
  entrant: Entrant,
  { labs }: Entrants,
  classFile: ClassFile | undefined,
): Submission => {
  const { student, taken } = entrant;
  const { kind, handedIn: committed, files, notes } = taken.submission;
  const handedIn = student.handedIn ?? committed;
  const due = student.due ?? classFile?.due;
  const lateMs = handedIn && due ? Date.parse(handedIn) - Date.parse(due) : 0;
  const seedless = classFile ? [] : labs.filter((lab) => isMissingSeed(entrant, lab));
  const unasked = seedless.map(
    ({ number }) =>
      `seed.txt of lab ${number} is missing: answers.ts was asked other questions than the student saw`,
  );
  return {
    kind,
    ...(handedIn !== undefined && { handedIn: timeOf(handedIn) }),
    ...(lateMs > 0 && { lateMinutes: Math.ceil(lateMs / MINUTE_MS) }),
    files,
    notes: [...notes, ...unasked],
  };
};

/**
 * The seed follows from the class file and the name on the list; without a class file it is the one that was handed in.
 */
export const termsOf = (
  entrant: Entrant,
  entrants: Entrants,
  classFile: ClassFile | undefined,
): StudentTerms => {
  const { student, taken } = entrant;
  const ownSeed = classFile && questionsSeed(classFile, student.name);
  return {
    ...(classFile && { class: classFile.class }),
    student: student.name,
    questions: classFile ? 'class' : 'submission',
    submission: submissionOf(entrant, entrants, classFile),
    labs: entrants.labs,
    folderOf: taken.folderOf,
    ownSeedOf: (lab) => ownSeed ?? taken.seedOf(lab) ?? NO_SEED,
    children: 1,
  };
};
