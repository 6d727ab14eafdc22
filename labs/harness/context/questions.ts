/**
 * Chooses the seed of the questions that a learner answers in `answers.ts`. In a class it follows from the class file
 * and the student's name, so the questions are the same on every computer. Without a class it belongs to the folder, or
 * to the learner on this computer.
 */
import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { allLabs, type Lab } from '../../catalog.ts';
import {
  CLASS_FILE,
  classFileIn,
  isOfClass,
  NO_SEED,
  questionsSeed,
  soundClassFileIn,
  type ClassFile,
} from './class-file.ts';
import type { CommandContext } from './context.ts';
import { isPath, type Places } from './places.ts';
import { isStubIn } from './folder.ts';
import { seedIn } from './seed.ts';

/** The class file of a learner; undefined if there is none. Throws Fault `usage` if it is damaged. */
export const classIn = ({ classFolders }: Places): ClassFile | undefined =>
  classFileIn(classFolders);

/**
 * Where a class file is looked for around a submission: in the folder of all submissions, next to that folder, and one
 * further up for a file in a student's folder. A class file in the submission does not count: students can edit it.
 */
const foldersAround = (submission: string): readonly string[] => {
  const parent = dirname(submission);
  return [parent, dirname(parent), dirname(dirname(parent))];
};

/**
 * The class of the student that `as` names. Throws Fault `usage` if there is no class file, or a damaged one.
 *
 * @param of the code that is graded, as it was typed
 */
export const classOfStudent = (
  { places }: Pick<CommandContext, 'places'>,
  name: string,
  of: string | undefined,
): ClassFile => {
  const around = isPath(of) ? foldersAround(resolve(places.here, of)) : [];
  const classFile = classIn(places) ?? classFileIn(around);
  if (classFile) return classFile;
  const folders = [...new Set([places.course, ...around.slice(0, 1)])].join(' or in ');
  throw new Fault(
    'usage',
    `as: the questions of ${name} follow from ${CLASS_FILE}, and there is none in ${folders}`,
  );
};

/**
 * The class of this learner; undefined without a class file. A damaged one counts as none: `classNotes` names the
 * fault, and until it is fixed the questions stay as they are.
 */
export const classOf = ({ places }: Pick<CommandContext, 'places'>): ClassFile | undefined =>
  soundClassFileIn(places.classFolders);

/** The seed of this learner as a student of a class; undefined without a class, or without a name. */
export const classSeed = (context: CommandContext): string | undefined => {
  const { student } = context.state.read();
  const classFile = student === undefined ? undefined : classOf(context);
  return classFile && questionsSeed(classFile, student!);
};

/** The seed for somebody else's code that came without one. It is this learner's seed, if there is one. */
export const fallbackSeed = (context: CommandContext): string =>
  classSeed(context) ?? context.state.read().ownSeed ?? NO_SEED;

export interface Questions {
  readonly ownSeed: string;
  /** `class` means that the questions follow from the class file and the name of this learner. */
  readonly of: 'class' | 'own';
}

/**
 * The student's seed in files that come from another computer, where the name is known. It is the same for all labs.
 * undefined: there is none, or the labs disagree.
 */
const broughtSeed = (places: Places): string | undefined => {
  const seeds = allLabs().flatMap((lab) => seedIn(places.learners(lab)) ?? []);
  const [seed, other] = new Set(seeds.filter(isOfClass));
  return other === undefined ? seed : undefined;
};

/** The questions of this learner in a lab. */
export const questionsOf = (context: CommandContext, lab: Lab): Questions => {
  const ownSeed = classSeed(context);
  if (ownSeed !== undefined) return { ownSeed, of: 'class' };
  const { places, state } = context;
  const kept = seedIn(places.learners(lab)) ?? (classOf(context) && broughtSeed(places));
  return { ownSeed: kept ?? state.ownSeed(), of: 'own' };
};

/** What a learner should know before a grading: a class file that cannot be read, or a name that is missing. */
export const classNotes = ({ places, state }: CommandContext): string[] => {
  try {
    const classFile = classIn(places);
    if (!classFile || state.read().student !== undefined) return [];
    const brought = broughtSeed(places);
    const fits = (lab: Lab): boolean => (seedIn(places.learners(lab)) ?? brought) === brought;
    if (brought !== undefined && allLabs().every(fits)) return [];
    return [`To get your questions in ${classFile.class}: npm run lab name YOUR.NAME`];
  } catch (error) {
    if (error instanceof Fault) return [`${error.message}. Until then your questions stay`];
    throw error;
  }
};

/** A line if the answers in the learner's folder were written for other questions than those of the class. */
export const changeNote = (
  { places }: Pick<CommandContext, 'places'>,
  lab: Lab,
  ownSeed: string,
): string | undefined => {
  const folder = places.learners(lab);
  const before = seedIn(folder);
  const isAnswered =
    existsSync(join(folder, 'answers.ts')) && !isStubIn(folder, places.stub(lab), 'answers.ts');
  return isOfClass(ownSeed) && before !== undefined && before !== ownSeed && isAnswered
    ? `lab ${lab.number}: the questions have changed, because they follow from your class and name; your code keeps its points`
    : undefined;
};
