/** Shows the progress of a long run of `npm run sim` on a terminal, in one line that is removed at the end. */
import type { Progress } from '#reference/sim/simulation.ts';
import { terminalColumns } from '../../terminal/fitted.ts';

/** A run shows no progress before this time. Later the line changes at most once in `EVERY_MS`. */
const AFTER_MS = 1_000;
const EVERY_MS = 200;

const WIPE = '\r\u001B[2K';

/** The line is shorter than the terminal is wide, because a line that wraps cannot be removed. */
export const progressLine = ({ phase, elapsedMs, spanMs }: Progress, columns: number): string => {
  const of = spanMs === undefined ? '' : ` of ${Math.round(spanMs / 1_000)}`;
  const line = `${phase}: ${(elapsedMs / 1_000).toFixed(1)}${of} simulated s`;
  return line.slice(0, columns - 1);
};

/** Runs a simulation. If standard error is a terminal, it shows the progress meanwhile. */
export const withProgress = async <Result>(
  run: (progressed?: (progress: Progress) => void) => Promise<Result>,
): Promise<Result> => {
  const terminal = process.stderr;
  if (!terminal.isTTY) return run();
  // The guard of a simulation forbids `performance.now` and `Date`.
  const nowMs = (): number => process.uptime() * 1_000;
  let dueMs = nowMs() + AFTER_MS;
  let isDrawn = false;
  try {
    return await run((progress) => {
      if (nowMs() < dueMs) return;
      dueMs = nowMs() + EVERY_MS;
      isDrawn = true;
      terminal.write(WIPE + progressLine(progress, terminalColumns(terminal)));
    });
  } finally {
    if (isDrawn) terminal.write(WIPE);
  }
};
