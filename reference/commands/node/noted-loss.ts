/**
 * Tracks whether the answers of the running `node` command came from a store that has lost records.
 *
 * A loss marks all output of the command, however many answers it combines: standard error gets one warning, JSON a
 * field, and a table a last row. A process runs one command at a time, so this file keeps the state.
 */
import chalk from 'chalk';
import type { Home } from '#reference/daemon/home/home.ts';
import type { Loss } from '#reference/operations/shared/loss.ts';
import { printError } from '#reference/terminal/print.ts';

let latest: Loss | undefined;
let hasWarned = false;

/** Notes the loss of an answer, or that it has none. Warns once, unless the answer itself names the loss. */
export const noteLoss = (loss: Loss | undefined, isNamed: boolean): void => {
  latest = loss;
  if (!loss || isNamed || hasWarned) return;
  hasWarned = true;
  printError(`${chalk.yellow('records_missing')}: ${loss.reason}`);
};

/**
 * Begins a command: resets the state, and returns the same `home` with a callback that notes the loss of each answer.
 */
export const notingLoss = (home: Home): Home => {
  latest = undefined;
  hasWarned = false;
  return { ...home, onLoss: noteLoss };
};

/** The loss of the latest answer. */
export const notedLoss = (): Loss | undefined => latest;
