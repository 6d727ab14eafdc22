/**
 * Determines the terms (the inputs) of `npm run grade` for one student: whose files, which questions, and which labs.
 */
import { existsSync, mkdirSync, realpathSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { isWorkLeft } from '../context/earlier.ts';
import {
  changeNote,
  classOf,
  classOfStudent,
  fallbackSeed,
  questionsOf,
} from '../context/questions.ts';
import { keepSeed } from '../context/seed.ts';
import { restoreMissing } from '../learner/restore.ts';
import { questionsSeed } from '../context/class-file.ts';
import type { StudentTerms } from './grade-student.ts';
import { takeSubmission, type Taken } from './submissions/submission.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Copies the learner's own files: exactly what a teacher would grade. */
const takeOwn = async (labs: readonly Lab[], { places, note }: CommandContext): Promise<Taken> => {
  const into = temporaryFolder();
  const taken = new Map<Lab, Taken>();
  for (const lab of labs) {
    const moved = isWorkLeft(places, lab) ? restoreMissing(places, lab) : undefined;
    if (moved !== undefined) note(moved);
    const folder = places.learners(lab);
    if (!existsSync(folder)) continue;
    const place = path.join(into, lab.number);
    mkdirSync(place);
    taken.set(lab, await takeSubmission([realpathSync(folder)], place, [lab]));
  }
  const submissions = [...taken.values()].map(({ submission }) => submission);
  return {
    submission: {
      kind: 'folder',
      files: Object.fromEntries(submissions.flatMap(({ files }) => Object.entries(files))),
      notes: submissions.flatMap(({ notes }) => notes),
    },
    folderOf: (lab) => taken.get(lab)?.folderOf(lab),
    seedOf: (lab) => taken.get(lab)?.seedOf(lab),
    doubtsOf: (lab) => taken.get(lab)?.doubtsOf(lab) ?? [],
  };
};

/** Takes the files of somebody else from a folder or a zip file. */
const takeOther = (
  of: string,
  labs: readonly Lab[],
  { places }: CommandContext,
): Promise<Taken> => {
  if (of === 'reference') {
    throw new Fault('usage', 'the reference is graded by: npm run lab 07 of reference');
  }
  const place =
    of === 'solution' ? path.join(places.root, 'solutions') : path.resolve(places.here, of);
  if (!existsSync(place)) {
    throw new Fault(
      'usage',
      of === 'solution' ? 'this kit came without solutions' : `of: there is no folder ${of}`,
    );
  }
  return takeSubmission([realpathSync(place)], temporaryFolder(), labs);
};

export interface Asked {
  readonly labs: readonly Lab[];
  /** The folder or zip file that `of` names, or undefined for the learner's own files. */
  readonly of: string | undefined;
  /** The student whose questions are asked. */
  readonly as: string | undefined;
}

/** Collects the files, the labs and the seeds that a grading needs. Throws Fault `usage`. */
export const termsOf = async (
  { labs, of, as }: Asked,
  context: CommandContext,
): Promise<StudentTerms> => {
  const classFile = as === undefined ? undefined : classOfStudent(context, as, of);
  const classSeed = classFile && questionsSeed(classFile, as!);
  const taken = await (of === undefined ? takeOwn(labs, context) : takeOther(of, labs, context));
  const { submission, folderOf, seedOf } = taken;
  const questions = labs.map((lab) => questionsOf(context, lab));
  const isOfClass = classSeed !== undefined || (of === undefined && questions[0]!.of === 'class');
  const name = of === undefined ? context.state.read().student : path.basename(path.resolve(of));
  const className = isOfClass ? (classFile ?? classOf(context))?.class : undefined;
  const others = of === undefined ? 'own' : 'submission';
  const ownSeedOf = (lab: Lab): string => {
    if (classSeed !== undefined) return classSeed;
    if (of === undefined) return questions[labs.indexOf(lab)]!.ownSeed;
    return seedOf(lab) ?? fallbackSeed(context);
  };
  if (of === undefined && as === undefined) {
    for (const lab of labs.filter(folderOf)) {
      const changed = changeNote(context, lab, ownSeedOf(lab));
      if (changed !== undefined) context.note(changed);
      keepSeed(context.places.learners(lab), ownSeedOf(lab), context.note);
    }
  }
  return {
    ...(className !== undefined && { class: className }),
    student: as ?? name ?? 'you',
    questions: isOfClass ? 'class' : others,
    submission,
    labs,
    folderOf,
    ownSeedOf,
  };
};
