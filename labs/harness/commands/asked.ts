/**
 * Turns a request of `npm run lab` into a `Grading`: the code to grade (the subject), the seed of the questions in
 * `answers.ts`, and the seed of the random inputs.
 */
import { Fault } from '#contracts/faults.ts';
import { quoted } from '#reference/terminal/text.ts';
import type { Lab } from '#labs/catalog.ts';
import { checkOf } from '../grading/known.ts';
import { questionsSeed } from '../context/class-file.ts';
import type { CommandContext } from '../context/context.ts';
import { isPath, shown, subjectOf, type FolderSubject, type Subject } from '../context/places.ts';
import { classOfStudent, fallbackSeed, questionsOf } from '../context/questions.ts';
import { seedFor, seedIn } from '../context/seed.ts';
import type { LabRequest } from './request.ts';
import type { Grading } from './verdict/grader.ts';

/**
 * Returns the subject for an action that needs a folder. Throws Fault `usage` for the reference, whose files are spread
 * over the node.
 */
export const withFolder = (subject: Subject, action: string): FolderSubject => {
  const { folder } = subject;
  if (folder === undefined) {
    throw new Fault('usage', `"${action}" needs a folder, so it does not work with "of reference"`);
  }
  return { ...subject, folder };
};

/**
 * Returns the subject for `as NAME`. A result is stored only for a subject named `mine`. The learner's own code is
 * therefore named by its path here, so that a result with a student's questions is not stored.
 */
const asStudent = (subject: Subject, student: string, { places }: CommandContext): Subject => ({
  ...subject,
  name: subject.name === 'mine' ? shown(places, subject.folder!) : subject.name,
  words: `${subject.words} as ${quoted(student)}`,
});

/**
 * Chooses the subject and the seeds. The seed of the questions comes from the graded folder, unless a student is named.
 * If somebody else's folder has no seed, this learner's seed is used, if there is one. No seed is stored for such a
 * folder.
 */
export const gradingOf = (
  lab: Lab,
  request: LabRequest,
  context: CommandContext,
  found: Subject = subjectOf(context.places, lab, request.of),
): Grading => {
  const { as: student, action, of } = request;
  const seedOf = ({ name, folder }: Subject): string => {
    if (student !== undefined) return questionsSeed(classOfStudent(context, student, of), student);
    if (name === 'mine') return questionsOf(context, lab).ownSeed;
    const kept = folder === undefined ? undefined : seedIn(folder);
    return kept ?? fallbackSeed(context);
  };
  const ownSeed = seedOf(found);
  const subject = student === undefined ? found : asStudent(found, student, context);
  const seed = request.seed ?? seedFor(ownSeed, lab);
  const named = student !== undefined && { student };
  return { lab, subject, seed, ownSeed, ...named, debug: action === 'debug' };
};

/** Like `gradingOf`, but `of PATH` may also name a submission, and its code gets the sandbox. */
export const openGrading = async (
  lab: Lab,
  request: LabRequest,
  context: CommandContext,
): Promise<Grading> => {
  const { of, action } = request;
  if (!isPath(of)) return gradingOf(lab, request, context);
  const { subjectAt } = await import('./submission.ts');
  const subject = await subjectAt(lab, of, action, context);
  const { own } = subject.isCopy && request.check !== undefined ? await lab.checkpoint() : {};
  if (own && own.check.id === request.check) {
    throw new Fault(
      'usage',
      `a submission is graded without its ${own.file}: unpack it, and name its folder ${lab.name} after "of"`,
    );
  }
  return gradingOf(lab, request, context, subject);
};

/** Matches a seed that `seedFor` returns. A seed that was typed with `seed TEXT` rarely has this form. */
const DRAWN = /^[0-9a-f]{6}$/;

/**
 * Refuses a replay token (the short name of a failing input) that was made from other questions than those of this
 * grading. The replay would show a different question than the one that was answered. Throws Fault `usage` with what to
 * type.
 */
export const refuseOthersToken = async (
  token: { readonly check: string; readonly seed: string },
  { lab, ownSeed, student }: Grading,
): Promise<void> => {
  const asks = checkOf(await lab.checkpoint(), token.check)?.question !== undefined;
  if (!asks || !DRAWN.test(token.seed) || token.seed === seedFor(ownSeed, lab)) return;
  throw new Fault(
    'usage',
    student === undefined
      ? 'this token belongs to the questions of another learner. Add whose: `as NAME` in a class, or `of FOLDER` with the seed.txt of that learner'
      : `this token does not belong to the questions of ${student} in this class`,
  );
};
