/**
 * The words `html`, `text` and `mermaid` of `npm run lab`: draws what the graded code does with one input of a check.
 * `scene.ts` chooses that input, which is called the scene. A page shows the reference with the same input beside the
 * learner's code.
 */
import { Fault } from '#contracts/faults.ts';
import type { Illustration, PageContent } from '#reference/picture/drawing.ts';
import type { Recording, Take } from '#reference/picture/recording.ts';
import { showPage } from '#reference/picture/show.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import type { Picture } from '#labs/pictures.ts';
import { illustrate, recordRun, titleOf } from '../grading/illustration.ts';
import { nodeHost } from '../grading/node/host.ts';
import type { ReplayInput } from '../grading/replay.ts';
import { exitCodeOf, type Result } from '../grading/result.ts';
import type { Source } from '../grading/target.ts';
import { withLoaded } from '../grading/with-loaded.ts';
import type { CommandContext } from '../context/context.ts';
import { field } from '../context/layout.ts';
import { hasReference, shown } from '../context/places.ts';
import { checkCommand } from '../verdict/command.ts';
import type { Grading } from './verdict/grader.ts';
import { openGrader } from './verdict/open-grader.ts';
import { gradeOnce, linesOf } from './grade-lab.ts';
import type { PictureForm } from './grammar.ts';
import { refuseUndrawn, sceneOf, termsOf } from './scene.ts';

/** The form of the picture, and the file to which a page is written. */
interface Wish {
  readonly form: PictureForm;
  readonly to: string | undefined;
}

const REFERENCE = { reference: true } as const;

const LABELS: { readonly [subject: string]: string } = {
  mine: 'Your code',
  solution: 'The solution',
};

const labelOf = ({ subject: { name } }: Grading, source?: Source): string =>
  source ? 'The reference' : (LABELS[name] ?? name);

const pathsOf = ({ subject }: Grading, source?: Source): ((file: string) => string) =>
  source ? (file) => file : subject.pathOf;

/** Records a run of nodes with that code. Throws Fault `usage` if the code does not get to the end. */
const record = async (
  scene: ReplayInput,
  grading: Grading,
  source?: Source,
): Promise<Recording> => {
  const loaded = await withLoaded(nodeHost, termsOf(grading, source), (child) =>
    recordRun(child, scene, pathsOf(grading, source)),
  );
  if (loaded.ok) return loaded.value;
  throw new Fault('usage', `there is no run to draw: ${loaded.problem.reason}`);
};

/**
 * Records the learner's code and the reference on the same input. If the learner's code does not get to the end, the
 * result has only the reference, and the reason. In a kit without the reference, it has only the learner's code.
 */
const takesOf = async (
  scene: ReplayInput,
  grading: Grading,
  { note }: CommandContext,
): Promise<readonly Take[]> => {
  if (!hasReference(grading.lab))
    return [{ label: labelOf(grading), recording: await record(scene, grading) }];
  const [reference, own] = await Promise.all([
    record(scene, grading, REFERENCE),
    grading.subject.folder === undefined ? undefined : record(scene, grading).catch(faultOnly),
  ]);
  const beside = { label: labelOf(grading, REFERENCE), recording: reference };
  if (own === undefined) return [beside];
  if ('format' in own) return [{ label: labelOf(grading), recording: own }, beside];
  note(`${own.message}. The page shows the reference instead`);
  const title = `${reference.title}. Of your code, ${own.message}`;
  const held = 'this is the reference: your code did not run to the end';
  return [{ ...beside, recording: { ...reference, title, held } }];
};

/**
 * Draws the graded code, then the reference. For a question, the reference is left out, because it would show the
 * answer.
 */
const illustrationsOf = (
  scene: ReplayInput,
  picture: Picture,
  grading: Grading,
): Promise<readonly Illustration[]> => {
  const { id, law, question } = scene.check;
  const illustrationOf = async (source?: Source): Promise<Illustration> => {
    const drawn = await withLoaded(nodeHost, termsOf(grading, source), (loaded) =>
      illustrate(loaded, scene, picture, pathsOf(grading, source)),
    );
    const { standIns, ...shown } = drawn.ok
      ? drawn.value
      : { standIns: [], drawings: [], problem: drawn.problem.reason };
    const title = titleOf(scene, grading.lab, standIns);
    return { label: labelOf(grading, source), title, law, ...shown };
  };
  const own = grading.subject.folder === undefined ? [] : [illustrationOf()];
  if (!question && hasReference(grading.lab))
    return Promise.all([...own, illustrationOf(REFERENCE)]);
  if (own.length > 0) return Promise.all(own);
  throw new Fault(
    'usage',
    `${id} draws your own answer. Type: ${checkCommand(grading.lab.number, id)} html`,
  );
};

const faultOnly = (error: unknown): Fault => {
  if (error instanceof Fault) return error;
  throw error;
};

/** Writes the page, opens it in the browser unless `to` names a file, and prints its path. */
export const drawPage = async (
  name: string,
  content: PageContent,
  to: string | undefined,
  { say, places }: CommandContext,
): Promise<void> => {
  const written = await showPage(name, content, { to, open: to === undefined });
  const file = shown(places, written.file);
  say(
    ...field('page', file),
    ...replacedLinesOf({ ...written, file }).flatMap((line) => field('note', line)),
  );
};

/**
 * Draws the scene as a page, or as a trace on standard output. Returns whether the code satisfies every property in it.
 */
export const draw = async (
  scene: ReplayInput,
  grading: Grading,
  { form, to }: Wish,
  context: CommandContext,
): Promise<boolean> => {
  const { id } = scene.check;
  const picture = (await grading.lab.pictures?.())?.checks[id];
  if (form === 'html' && picture) {
    const illustrations = await illustrationsOf(scene, picture, grading);
    await drawPage(`lab-${id}`, illustrations, to, context);
    const { finding, problem } = illustrations[0]!;
    return finding === undefined && problem === undefined;
  }
  if (form === 'html') {
    const takes = await takesOf(scene, grading, context);
    await drawPage(`lab-${id}`, takes, to, context);
    const isWhole = takes[0]!.label === labelOf(grading) || grading.subject.folder === undefined;
    return isWhole && takes[0]!.recording.finding === undefined;
  }
  const recording = await record(scene, grading);
  if (form === 'text') {
    const { textOf } = await import('#reference/picture/text.ts');
    context.say(textOf(recording).trimEnd());
  } else {
    const { mermaidOf } = await import('#reference/picture/mermaid.ts');
    context.say(mermaidOf(recording).trimEnd());
  }
  return recording.finding === undefined;
};

/** A note for the case that the page does not show the failure that the verdict shows. */
const otherFailureLines = (
  { checks, problem }: Result,
  { check }: ReplayInput,
  holds: boolean,
): string[] => {
  const failed = checks.find(({ verdict }) => verdict === 'fail');
  if (!failed || problem) return [];
  if (failed.id !== check.id) {
    return field('note', `the failure of ${failed.id} has no picture; the page shows ${check.id}`);
  }
  return holds
    ? field('note', 'the page shows one input alone, and there the failure does not appear')
    : [];
};

/** Draws the first failure of a result that has a picture, or else an example. */
export const drawResult = async (
  result: Result,
  grading: Grading,
  wish: Wish,
  context: CommandContext,
): Promise<void> => {
  const scene = await sceneOf(result, grading, wish.form);
  const holds = await draw(scene, grading, wish, context);
  if (wish.form !== 'html') return;
  for (const line of otherFailureLines(result, scene, holds)) context.say(line);
};

/** Grades, and draws a run. With `html`, the usual verdict is printed too. The exit code is that of the result. */
export const drawGraded = async (
  grading: Grading,
  wish: Wish,
  context: CommandContext,
): Promise<number> => {
  const { form } = wish;
  await refuseUndrawn(grading, grading.check, form);
  const grader = await openGrader({ ...grading, withProgress: form === 'html' });
  try {
    const result = await gradeOnce(grader, grading, context);
    const lines = form === 'html' ? linesOf(grading, result, context, false) : [];
    if (lines.length > 0) context.say(...lines.slice(0, -1));
    await drawResult(result, grading, wish, context);
    if (lines.length > 0) context.say(...lines.slice(-1));
    return exitCodeOf(result);
  } finally {
    await grader.close();
  }
};
