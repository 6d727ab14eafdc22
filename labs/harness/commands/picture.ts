/**
 * `html`, `text` and `mermaid`: what code does with one input of a check, as a picture. `scene.ts` chooses the input.
 * On a page, the reference gets the same input beside the learner's code.
 */
import { Fault } from '#contracts/faults.ts';
import type { Illustration, PageContent } from '#reference/picture/drawing.ts';
import type { Recording, Take } from '#reference/picture/recording.ts';
import { showPage } from '#reference/picture/show.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import type { Picture } from '#labs/pictures.ts';
import { illustrate } from '../grading/illustration.ts';
import { judgeReply } from '../grading/judge.ts';
import { replyTo, type Scene } from '../grading/replay.ts';
import { exitCodeOf, type Result } from '../grading/result.ts';
import type { Loaded, Source } from '../grading/target.ts';
import { withLoaded } from '../grading/with-loaded.ts';
import { foundIn } from '../gossip-world/recording.ts';
import type { CommandContext } from '../context/context.ts';
import { field } from '../context/layout.ts';
import { shown } from '../context/places.ts';
import { whereText } from '../naming.ts';
import type { Grading } from './verdict/grader.ts';
import { openGrader } from './verdict/open-grader.ts';
import { gradeOnce, linesOf } from './grade-lab.ts';
import type { PictureForm } from './grammar.ts';
import { refuseUndrawn, sceneOf, termsOf } from './scene.ts';

/** How it is drawn, and where a page is written. */
interface Wish {
  readonly form: PictureForm;
  readonly to: string | undefined;
}

const REFERENCE = { reference: true } as const;

const LABELS: { readonly [subject: string]: string } = {
  mine: 'Your code',
  solution: 'The solution',
};

const titleOf = ({ check }: Scene, { lab }: Grading): string =>
  `Lab ${lab.number}, check ${check.id}`;

/** Uses the graded code, or that of `source`. Throws Fault `usage` if it cannot be loaded. */
const withCode = async <Value>(
  grading: Grading,
  source: Source | undefined,
  use: (loaded: Loaded, pathOf: (file: string) => string) => Promise<Value>,
): Promise<Value> => {
  const pathOf = source ? (file: string) => file : grading.subject.pathOf;
  const used = await withLoaded(termsOf(grading, source), (loaded) => use(loaded, pathOf));
  if (used.ok) return used.value;
  throw new Fault('usage', `there is no run to draw: ${used.problem.reason}`);
};

/** Plays a run of nodes with that code. Throws Fault `usage` where the code does not get to the end. */
const record = (scene: Scene, grading: Grading, source?: Source): Promise<Recording> =>
  withCode(grading, source, async ({ code, runner }, pathOf) => {
    const { check, input } = scene;
    const reply = await replyTo(runner, { check, input });
    const judgement = judgeReply(code, check, input, reply);
    if (reply.kind !== 'observed') {
      const reason = 'reason' in judgement ? judgement.reason : reply.kind;
      throw new Fault('usage', `there is no run to draw: ${reason}`);
    }
    const finding =
      'finding' in judgement && foundIn(judgement.finding, whereText(judgement.where, pathOf));
    return {
      ...check.recording!(input, reply.observation),
      title: titleOf(scene, grading),
      held: check.law,
      ...(finding && { finding }),
    };
  });

const REFERENCE_LABEL = 'The reference';

/** The graded code, then the reference. Where the graded code has nothing to show, the reference alone, and why. */
const withReference = async <Shown>(
  show: (label: string, source?: Source) => Promise<Shown>,
  { subject: { name, folder } }: Grading,
  { note }: CommandContext,
): Promise<readonly Shown[]> => {
  const [reference, own] = await Promise.all([
    show(REFERENCE_LABEL, REFERENCE),
    folder === undefined ? undefined : show(LABELS[name] ?? name).catch(faultOnly),
  ]);
  if (own === undefined) return [reference];
  if (!(own instanceof Fault)) return [own, reference];
  note(`${own.message}. The page shows the reference instead`);
  return [reference];
};

const takesOf = (
  scene: Scene,
  grading: Grading,
  context: CommandContext,
): Promise<readonly Take[]> =>
  withReference(
    async (label, source) => ({ label, recording: await record(scene, grading, source) }),
    grading,
    context,
  );

const illustrationsOf = async (
  scene: Scene,
  picture: Picture,
  grading: Grading,
  context: CommandContext,
): Promise<readonly Illustration[]> => {
  const { id, law, question } = scene.check;
  const show = (label: string, source?: Source): Promise<Illustration> =>
    withCode(grading, source, async (loaded, pathOf) => ({
      label,
      title: titleOf(scene, grading),
      law,
      ...(await illustrate(loaded, scene, picture, pathOf)),
    }));
  if (!question) return withReference(show, grading, context);
  if (grading.subject.folder !== undefined) return [await show('answers.ts')];
  throw new Fault('usage', `${id} draws your own answer. Type: npm run lab ${id} html`);
};

const faultOnly = (error: unknown): Fault => {
  if (error instanceof Fault) return error;
  throw error;
};

/** Writes the page, opens it in the browser unless it has a place of its own, and says where it is. */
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

/** Draws the scene: a page, or the trace on standard output. Whether the code keeps every law there. */
export const draw = async (
  scene: Scene,
  grading: Grading,
  { form, to }: Wish,
  context: CommandContext,
): Promise<boolean> => {
  if (form === 'html') {
    const picture = (await grading.lab.pictures?.())?.checks[scene.check.id];
    const content = picture
      ? await illustrationsOf(scene, picture, grading, context)
      : await takesOf(scene, grading, context);
    await drawPage(`lab-${scene.check.id}`, content, to, context);
    const first = content[0]!;
    const isGraded = first.label !== REFERENCE_LABEL || grading.subject.folder === undefined;
    return isGraded && ('recording' in first ? first.recording : first).finding === undefined;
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

/** Says so if the page does not show the failure that the verdict shows. */
const otherFailureLines = (
  { checks, problem }: Result,
  { check }: Scene,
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

/** Grades, and draws a run; a page comes with the usual words. The exit code is that of the result. */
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
    const scene = await sceneOf(result, grading, form);
    const holds = await draw(scene, grading, wish, context);
    if (lines.length > 0)
      context.say(...otherFailureLines(result, scene, holds), ...lines.slice(-1));
    return exitCodeOf(result);
  } finally {
    await grader.close();
  }
};
