/**
 * Runs the tests in one folder for `npm run lab test`. It starts vitest in a child process, which prints its own
 * report.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { wordsToRun } from '#start/built.mjs';
import type { CommandContext } from '../../context/context.ts';
import { plain } from '../../context/layout.ts';
import { signalsHandled } from '../../context/signals.ts';
import type { Running } from '../../test-setup.ts';
import type { Outcome, Report } from './child.ts';

const CHILD = 'labs/harness/commands/own-tests/child.ts';
/** Vitest hides the cursor of a terminal while it runs. */
const SHOW_CURSOR = '\u001B[?25h';

export interface TestRun {
  /** undefined: the process crashed, or was killed. */
  readonly outcome: Outcome | undefined;
  /** What ran last; undefined if vitest did not get to a test file. */
  readonly running: Running | undefined;
}

/** @param signal ends the run at once. */
export const runTests = async (
  folder: string,
  { places, paint }: CommandContext,
  signal?: AbortSignal,
): Promise<TestRun> => {
  const words = [...wordsToRun(CHILD), `--dir=${folder}`];
  const child = spawn(process.execPath, words, {
    // Vitest prints paths relative to this folder.
    cwd: places.here,
    // By itself, vitest also writes colours into a file or a pipe.
    env: { ...process.env, ...(paint === plain && { NO_COLOR: '1', FORCE_COLOR: undefined }) },
    // Vitest prints failures on standard error. Here they go to standard output, as the failures of checks do.
    stdio: ['ignore', process.stdout, process.stdout, 'ipc'],
  });
  let run: TestRun = { outcome: undefined, running: undefined };
  const stop = (): void => void child.kill('SIGKILL');
  const finish = (): void => {
    stop();
    if (process.stdout.isTTY) process.stdout.write(SHOW_CURSOR);
  };
  child.on('message', (report: Report) => {
    run = { ...run, ...report };
    // By itself the process would wait for a thread that is in a loop.
    if (run.outcome?.kind === 'endless') stop();
  });
  process.once('exit', finish);
  signal?.addEventListener('abort', stop);
  if (signal?.aborted) stop();
  await once(child, 'close');
  process.off('exit', finish);
  finish();
  await signalsHandled();
  return run;
};
