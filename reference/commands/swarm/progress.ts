/**
 * Shows the progress of `npm run swarm` as a bar, if standard error is a terminal. It also notes Ctrl-C, so that the
 * run can stop between two rounds.
 */
import { percent } from './chart.ts';
import type { SwarmProgress, SwarmObservers } from './play.ts';

/** The bar appears only after this time, so that it does not flash in a short run. */
const AFTER_MS = 300;
const BAR_WIDTH_MAX = 30;
/** A narrower bar would show no more than the number beside it. */
const BAR_WIDTH_MIN = 8;
const COLUMNS_DEFAULT = 80;

/** The progress line. It is narrower than the terminal, because a line that wraps cannot be erased. */
export const progressLine = ({ round, of, share }: SwarmProgress, columns: number): string => {
  const last = of === undefined ? undefined : Math.max(round, of);
  const text = `round ${round}${last === undefined ? '' : ` of about ${last}`}, ${percent(share)} know`;
  const width = Math.min(BAR_WIDTH_MAX, columns - text.length - 4);
  if (width < BAR_WIDTH_MIN) return text.slice(0, Math.max(0, columns - 1));
  const done = Math.round((last === undefined ? share : round / last) * width);
  return `[${'#'.repeat(done).padEnd(width, '-')}] ${text}`;
};

export interface Watcher extends SwarmObservers {
  /** Watches one of several runs, and shows only its number. */
  runOf(run: number, runs: number): SwarmObservers;
  /** Removes the bar, before the result is printed. */
  wipe(): void;
  end(): void;
}

/** Shows the progress of a run on standard error. The caller must call `end`. */
export const createWatching = (): Watcher => {
  const beganMs = performance.now();
  const terminal = process.stderr;
  let isEnding = false;
  let drawn = '';
  const interrupt = (): void => {
    isEnding = true;
  };
  const wipe = (): void => {
    if (drawn !== '') terminal.write('\r\u001B[2K');
    drawn = '';
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, interrupt);
  const draw = (lineOf: (columns: number) => string): void => {
    if (!terminal.isTTY || performance.now() - beganMs < AFTER_MS) return;
    // A terminal that does not know its width reports 0.
    const line = lineOf(terminal.columns || COLUMNS_DEFAULT);
    if (line !== drawn) terminal.write(`\r\u001B[2K${line}`);
    drawn = line;
  };
  return {
    isEnding: () => isEnding,
    progressed: (progress) => draw((columns) => progressLine(progress, columns)),
    runOf: (run, runs) => ({
      isEnding: () => isEnding,
      progressed: () => draw(() => `run ${run} of ${runs}`),
    }),
    wipe,
    end() {
      wipe();
      for (const signal of ['SIGINT', 'SIGTERM'] as const) process.off(signal, interrupt);
    },
  };
};
