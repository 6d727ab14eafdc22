/** `npm run lab 07`: grades a lab, prints the verdict, and stores the result of the learner's own code. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { giveReason, printJson } from '#reference/terminal/envelope.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { ELECTIVES, ownNumberOf, type Lab } from '#labs/catalog.ts';
import { exitCodeOf, type Result } from '../grading/result.ts';
import { isOfNode } from '../graft/layer-labs.ts';
import type { CommandContext } from '../context/context.ts';
import { checkCommand } from '../verdict/command.ts';
import { bestOf, keepBest } from '../learner/best.ts';
import { isPass, remember } from '../learner/remember.ts';
import { feedback } from './verdict/feedback.ts';
import { firstOpen } from '../verdict/verdict.ts';
import { restoreMissing } from '../learner/restore.ts';
import { field, fieldLine } from '../context/layout.ts';
import { shown, type Places } from '../context/places.ts';
import { changeNote, classOf } from '../context/questions.ts';
import { SEED_FILE, keepSeed, seedIn } from '../context/seed.ts';
import { signalsHandled } from '../context/signals.ts';
import type { Grader, Grading, OpenGrader, Watching } from './verdict/grader.ts';
import { afterPass, knownOf, labAfter } from './next-step.ts';
import { fingerprintOf } from '../learner/progress.ts';
import { reasonOf } from '../verdict/reason.ts';
import { noteUpgrade, upgradeLines } from '../learner/upgrade.ts';
import { rowsOf, screenRows } from './verdict/room.ts';
import {
  createTypeCheck,
  TYPE_ROWS,
  typeLines,
  wantsTypes,
  type TypeCheck,
} from './verdict/types.ts';

/**
 * Whether an answer is wrong in a folder without a seed, so that it may be the answer to another learner's question.
 */
const mayAnswerOthers = ({ subject, student }: Grading, { checks }: Result): boolean =>
  checks.some(({ asks, verdict }) => asks === true && verdict === 'fail') &&
  subject.folder !== undefined &&
  student === undefined &&
  !['mine', 'solution'].includes(subject.name) &&
  seedIn(subject.folder) === undefined;

const OTHERS = `questions are drawn for each learner; without ${SEED_FILE} these may be another learner's`;

/** Links to the lab's section in `reference/README.md`. A teacher's lab may have none. */
const readingLines = (lab: Lab, places: Places): string[] => {
  const page = join(places.root, 'reference/README.md');
  const number = ownNumberOf(lab);
  const elective = ELECTIVES.find((each) => ownNumberOf(each) === number);
  if (elective && elective !== lab) return [];
  const hasRow = existsSync(page) && readFileSync(page, 'utf8').includes(`## Lab ${number}`);
  const home = isOfNode(lab) ? 'node' : 'reference';
  return hasRow
    ? field('read', `your functions in the ${home}: ${shown(places, page)}#lab-${number}`)
    : [];
};

/**
 * Suggests where to go after the warm-up: lab 01 begins the course, and lab 07 is its centre. In a class, the teacher
 * has chosen the order.
 */
const waysOnLines = (context: CommandContext): string[] =>
  classOf(context)
    ? []
    : field(
        'go on',
        'with lab 01, where the course begins, or with more gossip in lab 07 (npm run lab 07)',
      );

/** The command after a pass of the learner's own code. The warm-up leads straight into the course. */
const nextAfter = (lab: Lab, context: CommandContext): string => {
  const following = lab.isWarmUp && labAfter(lab, knownOf(context));
  return following
    ? `npm run lab ${following.number}`
    : afterPass(lab, context.state.progress(lab.name));
};

const notesOf = (grading: Grading, result: Result, context: CommandContext): string[] => {
  const { lab, subject, check } = grading;
  if (check === undefined && isPass(result)) {
    if (lab.isWarmUp) return subject.name === 'mine' ? waysOnLines(context) : [];
    const hasDiff = subject.name === 'mine' && existsSync(context.places.solution(lab));
    const diff = field('compare', `your code with the solution: npm run lab ${lab.number} diff`);
    return [...(hasDiff ? diff : []), ...readingLines(lab, context.places)];
  }
  if (subject.name === 'mine') return upgradeLines(lab, result, context);
  return mayAnswerOthers(grading, result) ? field('answers', OTHERS) : [];
};

/**
 * Whether the result counts for the personal best. It must be a pass of all checks by the learner's own code, with the
 * reference for the other layers.
 */
const competes = ({ subject, check, others = [] }: Grading, result: Result): boolean =>
  subject.name === 'mine' && check === undefined && others.length === 0 && isPass(result);

/** The verdict in words; the last line is the next command. It leaves room for the notes so far, and for a type error. */
export const linesOf = (
  grading: Grading,
  result: Result,
  context: CommandContext,
  watching: boolean,
): string[] => {
  const { places, state, paint, noted = [] } = context;
  const { lab, subject, check, all = false, runWords = '' } = grading;
  const next = subject.name === 'mine' ? nextAfter(lab, context) : 'npm run lab';
  const again = check === undefined ? `npm run lab ${lab.number}` : checkCommand(lab.number, check);
  return feedback(result, {
    lab,
    ofWords: subject.words,
    pathOf: subject.pathOf,
    afterPass: check === undefined ? next : `npm run lab ${lab.number}${subject.words}`,
    watching,
    isCopy: subject.isCopy === true,
    all,
    allCommand: `${again} all${runWords}${subject.words}`,
    takenRows: rowsOf(noted) + (wantsTypes(result) ? TYPE_ROWS : 0),
    page: shown(places, join(places.root, 'labs', lab.name, 'README.md')),
    notes: notesOf(grading, result, context),
    best: competes(grading, result) ? bestOf(lab, state) : undefined,
    paint,
  });
};

/** The rows that are free below these lines. */
export const rowsBelow = ({ all }: Grading, lines: readonly string[]): number =>
  all ? Infinity : screenRows() - rowsOf(lines);

/** Names the command that draws the failure of a verdict, if it has a picture. */
const pictureLines = async (
  { lab, subject, runWords = '' }: Grading,
  { checks }: Result,
): Promise<string[]> => {
  const open = firstOpen(checks);
  if (!open?.finding || open.token === undefined) return [];
  const { drawnChecks } = await import('./scene.ts');
  const isDrawn = (await drawnChecks(lab, 'html')).some(({ id }) => id === open.id);
  const command = `${checkCommand(lab.number, open.id)} html${runWords}${subject.words}`;
  return isDrawn ? [fieldLine('picture', commandsHere(command))] : [];
};

/** Grades once. For the learner's own code, it first restores missing files, and afterwards stores the result. */
export const gradeOnce = async (
  grader: Grader,
  grading: Grading,
  context: CommandContext,
  watching?: Watching,
): Promise<Result> => {
  const mine = grading.subject.name === 'mine';
  const restored = mine ? restoreMissing(context.places, grading.lab) : undefined;
  if (restored !== undefined) context.note(restored);
  if (mine) {
    const changed = changeNote(context, grading.lab, grading.ownSeed);
    if (changed !== undefined) context.note(changed);
    keepSeed(context.places.learners(grading.lab), grading.ownSeed, context.note);
  }
  const files = mine ? fingerprintOf(context.places, grading.lab) : undefined;
  const result = await grader.grade(watching);
  await signalsHandled();
  if (mine) remember(grading.lab, result, context, grading.check, files);
  if (competes(grading, result)) keepBest(grading.lab, result, context.state);
  return result;
};

/**
 * The type check for one grading. A temporary copy of a submission gets none, because imports that name the kit by a
 * path would not resolve from there.
 */
export const typeCheckOf = ({ lab, subject }: Grading, watching: boolean): TypeCheck | undefined =>
  subject.folder !== undefined && !subject.isCopy
    ? createTypeCheck(lab, subject.folder, watching)
    : undefined;

/** Grades a lab and prints the verdict, or the result as JSON. The exit code is the result's. */
export const gradeLab = async (
  grading: Grading,
  context: CommandContext,
  json: boolean,
  open: OpenGrader,
): Promise<number> => {
  const { subject } = grading;
  const grader = await open({ ...grading, withProgress: !json, showsOneFailure: !json });
  const types = json ? undefined : typeCheckOf(grading, false);
  try {
    const result = await gradeOnce(grader, grading, context, types && { onCheck: types.onCheck });
    if (json) {
      if (subject.name === 'mine') noteUpgrade(grading.lab, result, context);
      printJson(result, context.say, 2);
      giveReason(reasonOf(result));
      return exitCodeOf(result);
    }
    const lines = linesOf(grading, result, context, false);
    context.say(...lines.slice(0, -1));
    // A pass does not wait for the compiler. `watch` shows its type errors.
    const isWanted = exitCodeOf(result) !== EXIT.ok && wantsTypes(result);
    const problem = isWanted ? await types?.problemOf(result) : undefined;
    const rowsMax = rowsBelow(grading, [...(context.noted ?? []), ...lines]);
    if (problem) context.say(...typeLines(problem, subject.pathOf, context.paint, rowsMax));
    const offer = problem ? [] : await pictureLines(grading, result);
    if (offer.length > 0 && rowsOf(offer) <= rowsMax) context.say(...offer);
    // The next command is always the last line.
    context.say(...lines.slice(-1));
    return exitCodeOf(result);
  } finally {
    types?.stop();
    await grader.close();
  }
};
