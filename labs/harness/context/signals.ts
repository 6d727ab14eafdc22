/**
 * Handles signals for commands that need no orderly shutdown, because whatever they started ends on the `exit` event.
 */
import { setImmediate } from 'node:timers/promises';

const NUMBERS = [
  ['SIGHUP', 1],
  ['SIGINT', 2],
  ['SIGTERM', 15],
] as const;

/**
 * Makes a signal end this process with the exit code 128 plus the signal's number. Returns a function that undoes this.
 */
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
  // One turn of the event loop may not be enough. Node.js may have checked for signals just before this signal came,
  // when it found that a child process had ended.
  await setImmediate();
  await setImmediate();
};
