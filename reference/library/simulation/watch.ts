/**
 * Watches the code of a user's protocol while it is simulated. The code must be synchronous, and must take time and
 * chance from the simulation. It fails if it does not, even if it catches the guard's error.
 */
import { syncBuiltinESMExports } from 'node:module';
import { inspect } from 'node:util';
import { promiseHooks } from 'node:v8';
import { guard } from '#reference/sim/guard.ts';
import type { Caller } from '#reference/sim/protocol/nodes.ts';
import { allSources } from './sources.ts';

/** The words with which one simulator explains what is wrong. */
export interface Explanations {
  /** What to use in place of a real clock, timer or random number. */
  readonly advice: string;
  /** Makes the error for a promise that is returned, is waited for, or rejects. */
  readonly promiseError: () => Error;
}

/** The first line of the reason why a promise has rejected. Only `inspect` can tell that without waiting. */
const rejectionOf = (promise: Promise<unknown>): string | undefined =>
  /^[^{]*\{\s*<rejected> (.*?)(?: \})?$/m.exec(
    inspect(promise, { depth: 0, customInspect: false, colors: false }),
  )?.[1];

/**
 * Calls `play` with the guard active, and gives it a function that calls one handler of the protocol. A promise is
 * allowed if no code depends on it, because libraries make such promises for users who might want to wait.
 */
export const watched = <Value>(
  { advice, promiseError }: Explanations,
  play: (call: Caller) => Value,
): Value => {
  let isInHandler = false;
  let firstError: Error | undefined;
  /** The promises that the handler has made or settled, each with an error whose stack leads to that line. */
  const promises = new Map<Promise<unknown>, Error>();

  const promiseFault = (result: unknown): Error | undefined => {
    if (result instanceof Promise) return promises.get(result) ?? promiseError();
    for (const [promise, error] of promises) {
      const reason = rejectionOf(promise);
      if (reason === undefined) continue;
      error.message += `. This promise rejects with ${reason}`;
      return error;
    }
    return undefined;
  };

  const call: Caller = (handler) => {
    [isInHandler, firstError] = [true, undefined];
    try {
      const result = handler();
      firstError ??= promiseFault(result);
      if (firstError) throw firstError;
    } catch (error) {
      isInHandler = false;
      // What waits for these promises runs after the simulation, and must not end the process.
      for (const promise of promises.keys()) promise.catch(() => undefined);
      throw firstError ?? error;
    } finally {
      isInHandler = false;
      if (promises.size > 0) promises.clear();
    }
  };

  const note = (promise: Promise<unknown>, awaited?: Promise<unknown>): void => {
    if (!isInHandler) return;
    promises.set(promise, promiseError());
    if (awaited) firstError ??= promises.get(promise);
  };
  const unwatch = promiseHooks.createHook({ init: note, settled: note });
  const unguard = guard(allSources, advice, (error) => (firstError ??= error));
  // Without this, `import { randomUUID } from 'node:crypto'` would still give the real function.
  syncBuiltinESMExports();
  try {
    return play(call);
  } finally {
    unguard();
    syncBuiltinESMExports();
    unwatch();
  }
};
