/** Signals, for commands that have nothing to end in order: what they started ends at `exit`. */
import { setImmediate } from 'node:timers/promises';

const NUMBERS = [
  ['SIGHUP', 1],
  ['SIGINT', 2],
  ['SIGTERM', 15],
] as const;

/** From now on a signal ends this process, with 128 and its number; gives the way back. */
export const endOnSignals = (): (() => void) => {
  const handlers = NUMBERS.map(
    ([signal, number]) => [signal, () => process.exit(128 + number)] as const,
  );
  for (const [signal, handler] of handlers) process.on(signal, handler);
  return () => {
    for (const [signal, handler] of handlers) process.off(signal, handler);
  };
};

/**
 * Resolves after the handlers of all signals that have come. Ctrl-C also ends the processes that a command has started,
 * and what fails because of that is no defect.
 */
export const signalsHandled = async (): Promise<void> => {
  // Node.js may have looked for signals just before this one, when it found that such a process is gone.
  await setImmediate();
  await setImmediate();
};
