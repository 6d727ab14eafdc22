/**
 * Connects the page of a play (a run that the learner steers by hand) with its worker, and with the learner's files in
 * the workbench.
 */
import { isTestFile } from '../../../harness/context/own-tests.ts';
import type { PageHost } from '../../../harness/play/page/start.tsx';
import type { Server, Session } from '../../../harness/play/session.ts';
import type { Beginning } from '../../../harness/play/world.ts';
import { SCHEDULES_FILE } from '../../../harness/world/schedules-file.ts';
import { startWorker } from '../../grader/calls.ts';
import type { PlayApi, PlayAssets, PlayStart } from '../../grader/play/protocol.ts';
import type { LabAssets, Setup, Texts } from '../../grader/protocol.ts';
import { edited } from '../../work/work.ts';
import { jobOf, type LabContext } from '../grading.ts';

export interface FrameHost extends PageHost {
  onStart(session: Session): void;
}

export interface Connection extends Pick<Server, 'play' | 'keep'> {
  readonly beginning: Beginning;
  /** The document for the frame. */
  readonly html: string;
  /** The files with which the play began. */
  readonly files: Texts;
  /** Whether the learner's code is free of syntax errors. */
  parses(files: Texts): Promise<boolean>;
  save(files: Texts): Promise<void>;
}

/** Returns the files on which a run depends. */
export const codeIn = (files: Texts): Texts =>
  Object.fromEntries(
    Object.entries(files).filter(
      ([name]) => !['answers.ts', SCHEDULES_FILE].includes(name.toLowerCase()) && !isTestFile(name),
    ),
  );

/** Gives a file the text that `change` makes of it. If the learner types meanwhile, `change` gets the newer text. */
const rewrite = async (
  context: LabContext,
  wanted: string,
  change: (text: string) => Promise<string>,
): Promise<string> => {
  const { site, lab } = context;
  const { files } = site.learner.workOf(lab);
  const file = Object.keys(files).find((name) => name.toLowerCase() === wanted) ?? wanted;
  const text = await change(files[file] ?? '');
  if (site.learner.workOf(lab).files[file] !== files[file]) return rewrite(context, wanted, change);
  site.learner.change(lab, (work) => edited(work, file, text));
  return file;
};

/** Loads the play, and starts its worker. The signal ends that worker, even in an endless loop. */
export const connect = async (
  context: LabContext,
  start: PlayStart | undefined,
  signal: AbortSignal,
): Promise<Connection> => {
  const { site, lab, lesson } = context;
  const { loader, course } = site;
  const [{ graderScript: _, ...assets }, { workerScript, ...child }, html, esbuildWasm] =
    await Promise.all([
      loader.json<LabAssets>(lab.grader),
      loader.json<PlayAssets>(lab.play!),
      loader.json<string>(course.playPage),
      site.esbuild(),
    ]);
  signal.throwIfAborted();
  const setup: Setup = { ...assets, ...child, esbuildWasm };
  const { call, close } = startWorker<PlayApi>(workerScript, setup);
  signal.addEventListener('abort', close);
  const job = jobOf(context);
  const { beginning, answerPlace: place } = await call('open', { ...job, start });

  return {
    beginning,
    html,
    files: job.files,
    parses: (files) => call('parses', codeIn(files)),
    save: (files) => call('save', files),
    play: (steps, whose) => call('play', { steps, whose }),
    async keep(steps, whose) {
      if (!place) {
        const line = await call('lineOf', { steps, whose });
        const add = (text: string): Promise<string> => call('withLine', { text, line });
        return { line, file: await rewrite(context, lesson.own!.file, add) };
      }
      const line = `'${place.name}': [${steps.map((step) => `'${step}'`).join(', ')}]`;
      const file = await rewrite(context, place.file, async (text) => {
        const next = await site.askTypes('withAnswer', { text, place, steps });
        if (next !== undefined) return next;
        throw new Error(
          `${place.file} was not changed, because it has a syntax error, or your own code computes ${place.symbol}. Add this answer by hand: ${line}`,
        );
      });
      return { line, file };
    },
  };
};
