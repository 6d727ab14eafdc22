/**
 * Determines the terms (the inputs) on which `npm run grade cohort` grades each student: the questions, and when the
 * work was handed in.
 */
import type { Lab } from '#labs/catalog.ts';
import { NO_SEED, questionsSeed } from '#labs/harness/context/class-file.ts';
import { listed } from '../../context/layout.ts';
import { seedFor } from '../../context/seed.ts';
import { type Grade, type Submission, totalsOf } from '../document.ts';
import { gradeStudent, type StudentTerms } from '../grade-student.ts';
import type { Entrant, Entrants } from './entrants.ts';
import { handedInOf, latenessOf } from './lateness.ts';

type Setting = Pick<Entrants, 'labs' | 'roster' | 'classFile'>;

export interface Terms extends StudentTerms {
  /** The seeds of the questions that may have been answered: one, or for a team one for each member. */
  readonly seedsOf: (lab: Lab) => readonly string[];
}

export const REOPENED = 'the attempt is reopened';

/** Formats a time in UTC, to the second. */
const timeOf = (time: string): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');

/**
 * Returns the seeds of the questions that a student may have answered. In a class, the questions follow from a name of
 * the student or of a partner. seed.txt, the seed that was handed in, only chooses among these names, so a copied
 * seed.txt gains no points. If no name is known, seed.txt alone decides.
 */
const seedsOf = (entrant: Entrant, { roster, classFile }: Setting, lab: Lab): readonly string[] => {
  const { student, partners, taken } = entrant;
  const handed = taken.seedOf(lab);
  if (!classFile) return [handed ?? NO_SEED];
  const team = [student, ...partners];
  const ofTeam = team.map(({ name }) => questionsSeed(classFile, name));
  if (handed === undefined) return ofTeam;
  const typists = roster.bySeed(handed);
  const isOwn =
    typists.length === 0 ? student.isNameUnknown : typists.some((each) => team.includes(each));
  if (!isOwn) return ofTeam;
  return partners.length === 0 ? [handed] : [...new Set([handed, ...ofTeam])];
};

/** The labs whose seed.txt shows that the student saw other questions than are asked. */
export const askedOtherwise = (entrant: Entrant, setting: Setting): readonly Lab[] =>
  setting.labs.filter((lab) => {
    const handed = entrant.taken.seedOf(lab);
    return handed !== undefined && !seedsOf(entrant, setting, lab).includes(handed);
  });

/** Returns the note that a student reads about these labs. It names nobody else. */
export const otherQuestionsNote = ({ student }: Entrant, labs: readonly Lab[]): string =>
  `lab ${listed(labs.map(({ number }) => number))} was graded with the questions of ${student.name}, but its seed.txt is not for this name`;

const questionNotes = (entrant: Entrant, setting: Setting): readonly string[] => {
  const { student, partners, taken } = entrant;
  const needsSeed = !setting.classFile || student.isNameUnknown;
  const seedless = setting.labs.filter(
    (lab) =>
      needsSeed &&
      lab.files.includes('answers.ts') &&
      taken.folderOf(lab) !== undefined &&
      taken.seedOf(lab) === undefined,
  );
  const others = askedOtherwise(entrant, setting);
  const team = 'answers.ts may answer the questions of any one member of the team';
  return [
    ...seedless.map(
      ({ number }) =>
        `seed.txt of lab ${number} is missing: answers.ts was asked other questions than the student saw`,
    ),
    ...(others.length > 0 ? [otherQuestionsNote(entrant, others)] : []),
    ...(partners.length > 0 && setting.classFile ? [team] : []),
  ];
};

/**
 * Returns the student's submission, with the time, the lateness and the notes that only the data of the class can give.
 */
const submissionOf = (entrant: Entrant, setting: Setting): Submission => {
  const { student, own, disputed, taken } = entrant;
  const { kind, files, notes } = taken.submission;
  const ofLabs = setting.labs.map((lab) => latenessOf(entrant, setting, lab));
  const handedIn = handedInOf(entrant, setting);
  const lateMinutes = Math.max(...ofLabs.map((each) => each.lateMinutes));
  const isEmpty = own.length === 0 && Object.keys(files).length === 0;
  const state = student.worksheet?.state;
  const mayBeLost = disputed.length > 0 || state === 'submitted';
  const absence = state === 'reopened' ? REOPENED : mayBeLost && 'no submission was matched';
  return {
    kind,
    ...(handedIn !== undefined && { handedIn: timeOf(handedIn) }),
    ...(lateMinutes > 0 && { lateMinutes }),
    files,
    notes: isEmpty && absence ? [absence] : [...notes, ...questionNotes(entrant, setting)],
  };
};

/** Collects everything that determines a student's result. */
export const termsOf = (entrant: Entrant, setting: Setting): Terms => {
  const { student, taken } = entrant;
  const { classFile, labs } = setting;
  return {
    ...(classFile && { class: classFile.class }),
    student: student.name,
    questions: classFile && !student.isNameUnknown ? 'class' : 'submission',
    submission: submissionOf(entrant, setting),
    labs,
    folderOf: taken.folderOf,
    seedsOf: (lab) => seedsOf(entrant, setting, lab),
    ownSeedOf: (lab) => seedsOf(entrant, setting, lab)[0]!,
    children: 1,
  };
};

/** The seed of the questions that a result has for a lab; undefined if the terms do not allow it. */
export const seedAsked = ({ labs }: Grade, terms: Terms, place: number): string | undefined => {
  const [lab, result] = [terms.labs[place]!, labs[place]];
  if (result?.lab !== lab.number) return undefined;
  return terms.seedsOf(lab).find((seed) => seedFor(seed, lab) === result.seed);
};

/**
 * Grades a student. If a team's answers fail, the questions of its other members are tried, and the best lab counts.
 *
 * @param gradeOnce Grades with the questions of one member.
 */
export const gradeOnTerms = async (terms: Terms, gradeOnce = gradeStudent): Promise<Grade> => {
  const { onChange, ...quiet } = terms;
  let grade = await gradeOnce(terms);
  for (const [place, lab] of terms.labs.entries()) {
    for (const seed of terms.seedsOf(lab).slice(1)) {
      const best = grade.labs[place]!;
      if (!best.checks.some(({ asks, verdict }) => asks && verdict === 'fail')) break;
      const other = await gradeOnce({ ...quiet, labs: [lab], ownSeedOf: () => seed });
      if (other.points <= best.points) continue;
      const labs = grade.labs.with(place, other.labs[0]!);
      grade = { ...grade, complete: grade.complete && other.complete, ...totalsOf(labs), labs };
      onChange?.(grade);
    }
  }
  return grade;
};
