/**
 * `html`, `text` and `mermaid`: one run of nodes as a picture. `npm run lab 07 html` draws the first check that
 * fails, `npm run lab replay TOKEN html` the run of that token. If every check passes, the plainest run of the last
 * one with nodes is drawn. Beside the learner's code the reference plays the same.
 */
import { Fault } from '#contracts/faults.ts';
import type { Recording, Take } from '#reference/picture/recording.ts';
import { showPage } from '#reference/picture/show.ts';
import { replacedLinesOf } from '#reference/terminal/replaced.ts';
import type { Lab } from '#labs/catalog.ts';
import type { Check } from '#checkpoint';
import { judgeReply } from '../grading/judge.ts';
import { checkOf } from '../grading/known.ts';
import { inputOf } from '../grading/replay.ts';
import { exitCodeOf, type Result } from '../grading/result.ts';
import { drawFor, type Source } from '../grading/target.ts';
import { readToken } from '../grading/token.ts';
import { withLoaded } from '../grading/with-loaded.ts';
import { foundIn } from '../gossip-world/recording.ts';
import type { CommandContext } from '../context/context.ts';
import { field } from '../context/layout.ts';
import { shown } from '../context/places.ts';
import { whereText } from '../naming.ts';
import type { Grading } from './verdict/grader.ts';
import { openGrader, sourceOf } from './verdict/open-grader.ts';
import { gradeOnce, linesOf } from './grade-lab.ts';
import type { PictureForm } from './grammar.ts';

/** How it is drawn, and where a page is written. */
interface Wish {
  readonly form: PictureForm;
  readonly to: string | undefined;
}

/** What is drawn: an input of a check. */
interface Scene {
  readonly check: Check;
  readonly input: unknown;
}

/** The run of a token. */
export const sceneOfToken = async (text: string, grading: Grading): Promise<Scene> => {
  const token = readToken(text);
  const check = checkOf(await grading.lab.checkpoint(), token.check);
  if (!check?.recording) throw noNodes(grading.lab, token.check);
  return { check, input: inputOf(check, token, termsOf(grading)).input };
};

/** Throws Fault `usage` if none of the checks that were asked for can be drawn. */
const refuseWithoutNodes = async ({ lab, check: wanted }: Grading): Promise<void> => {
  const checkpoint = await lab.checkpoint();
  const asked = wanted === undefined ? checkpoint.checks : [checkOf(checkpoint, wanted)];
  if (!asked.some((check) => check?.recording)) throw noNodes(lab, wanted);
};

/** The failing run of a result; if none fails, one that passes. */
const sceneOf = async (result: Result, grading: Grading): Promise<Scene> => {
  const { lab, check: wanted } = grading;
  const checkpoint = await lab.checkpoint();
  const failed = result.checks.find(
    ({ id, verdict, token }) =>
      verdict === 'fail' && token !== undefined && checkOf(checkpoint, id)?.recording,
  );
  if (failed) return sceneOfToken(failed.token!, grading);
  const drawn = checkpoint.checks.filter(
    ({ id, recording }) => recording && (wanted === undefined || id === wanted),
  );
  const passed = drawn.findLast(({ id }) =>
    result.checks.some((each) => each.id === id && each.verdict === 'pass'),
  );
  const check = passed ?? drawn[0];
  if (!check) throw noNodes(lab, wanted);
  const [input] = check.inputs(drawFor(check, grading, grading.subject.folder));
  return { check, input };
};

const noNodes = (lab: Lab, check: string | undefined): Fault =>
  new Fault(
    'usage',
    `${check === undefined ? `lab ${lab.number}` : `check ${check}`} runs no nodes that could be drawn; 07.5 does`,
  );

const termsOf = ({ lab, subject, ownSeed }: Grading, source: Source = sourceOf(subject)) => ({
  lab,
  subject: source.reference ? 'reference' : subject.name,
  ownSeed,
  ...source,
});

/** Plays the scene with that code. Throws Fault `usage` where the code does not get to the end. */
const record = async (
  { check, input }: Scene,
  grading: Grading,
  source?: Source,
): Promise<Recording> => {
  const loaded = await withLoaded(termsOf(grading, source), async ({ code, runner }) => {
    for await (const reply of runner.observe(check.id, [input])) {
      const judgement = judgeReply(code, check, input, reply);
      if (reply.kind !== 'observed') {
        const reason = 'reason' in judgement ? judgement.reason : reply.kind;
        throw new Fault('usage', `there is no run to draw: ${reason}`);
      }
      const pathOf = source ? (file: string) => file : grading.subject.pathOf;
      const finding =
        'finding' in judgement && foundIn(judgement.finding, whereText(judgement.where, pathOf));
      return {
        ...check.recording!(input, reply.observation),
        title: `Lab ${grading.lab.number}, check ${check.id}`,
        held: check.law,
        ...(finding && { finding }),
      };
    }
    throw new Error('a request was not answered');
  });
  if (loaded.ok) return loaded.value;
  throw new Fault('usage', `there is no run to draw: ${loaded.problem.reason}`);
};

const REFERENCE = { reference: true } as const;

const LABELS: { readonly [subject: string]: string } = {
  mine: 'Your code',
  solution: 'The solution',
};

/** Both codes on the same scene. Where the learner's does not get to the end, the reference alone, and why. */
const takesOf = async (
  scene: Scene,
  grading: Grading,
  { note }: CommandContext,
): Promise<readonly Take[]> => {
  const { name, folder } = grading.subject;
  const [reference, own] = await Promise.all([
    record(scene, grading, REFERENCE),
    folder === undefined ? undefined : record(scene, grading).catch(faultOnly),
  ]);
  const beside = { label: 'The reference', recording: reference };
  if (own === undefined) return [beside];
  if ('format' in own) return [{ label: LABELS[name] ?? name, recording: own }, beside];
  note(`${own.message}. The page shows the reference instead`);
  return [beside];
};

const faultOnly = (error: unknown): Fault => {
  if (error instanceof Fault) return error;
  throw error;
};

/** Writes the page, opens it in the browser unless it has a place of its own, and says where it is. */
export const drawPage = async (
  name: string,
  takes: readonly Take[],
  to: string | undefined,
  { say, places }: CommandContext,
): Promise<void> => {
  const written = await showPage(name, takes, { to, open: to === undefined });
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
    const takes = await takesOf(scene, grading, context);
    await drawPage(`lab-${scene.check.id}`, takes, to, context);
    const isWhole = takes.length > 1 || grading.subject.folder === undefined;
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

/** Grades, and draws a run; a page comes with the usual words. The exit code is that of the result. */
export const drawGraded = async (
  grading: Grading,
  wish: Wish,
  context: CommandContext,
): Promise<number> => {
  const { form } = wish;
  await refuseWithoutNodes(grading);
  const grader = await openGrader({ ...grading, withProgress: form === 'html' });
  try {
    const result = await gradeOnce(grader, grading, context);
    const lines = form === 'html' ? linesOf(grading, result, context, false) : [];
    if (lines.length > 0) context.say(...lines.slice(0, -1));
    await draw(await sceneOf(result, grading), grading, wish, context);
    if (lines.length > 0) context.say(...lines.slice(-1));
    return exitCodeOf(result);
  } finally {
    await grader.close();
  }
};
