/**
 * Guards a process that runs a learner's code in a real node or a swarm. If this code throws, does not return, uses too
 * much memory or ends the process, the last line on standard error reports that, with the learner's line or function
 * where it is known (`trouble.ts`).
 */
import { Console } from 'node:console';
import { Script } from 'node:vm';
import { Worker } from 'node:worker_threads';
import { wordsToRun } from '#start/built.mjs';
import type { Parts } from '#checkpoint';
import { describeThrown } from '../grading/child/thrown.ts';
import { SCRIPT } from '../grading/wire.ts';
import type { Watch } from './guard.ts';
import { BEAT_MS, type ProcessLimits } from './limits.ts';
import { report } from './trouble.ts';
import {
  BEATS,
  CALL,
  NO_CALL,
  OUTER_BEATS,
  OUTER_CALL,
  type Call,
  type Watched,
} from './watchdog.ts';

/** What a learner wrote for one lab, as one script. */
export interface Graft {
  readonly lab: string;
  readonly script: string;
  /** The script's name in stack traces. */
  readonly filename: string;
}

let isLeaving = false;

/** Marks the coming exit as intended, so that it is not reported as a failure. */
export const leave = (): void => {
  isLeaving = true;
};

/** Reports what was thrown, and ends the process. */
export const failed = (thrown: unknown): never => {
  leave();
  report(describeThrown(thrown));
  return process.exit(1);
};

/**
 * Starts a thread that checks whether this thread returns from its calls. Returns the hooks to call around each call.
 * `lastWords` is for a process that a person has started. It formats the message for a failure of the current call in
 * advance, because a thread that hangs cannot do that.
 */
export const startWatchdog = (
  limits: ProcessLimits,
  lastWords?: (what: string) => string,
): Omit<Watch, 'failed'> => {
  const words = wordsToRun('labs/harness/graft/watchdog.ts');
  const beats = new Int32Array(new SharedArrayBuffer(4 * Int32Array.BYTES_PER_ELEMENT));
  const workerData: Watched = { beats, limits, isChild: !lastWords };
  const worker = new Worker(words.at(-1)!, { workerData });
  worker.unref();
  const beat = (call: number): void => {
    Atomics.store(beats, CALL, call);
    Atomics.add(beats, BEATS, 1);
  };
  const numbers = new Map<string, number>();
  const numberOf = (name: string): number => {
    const known = numbers.get(name);
    if (known !== undefined) return known;
    const number = numbers.size + 1;
    numbers.set(name, number);
    const call: Call = {
      name,
      time: lastWords?.(`was still running after ${(limits.missedMax * BEAT_MS) / 1_000} s`),
      memory: lastWords?.(`was running when the node had used ${limits.residentMB} MB of memory`),
    };
    worker.postMessage(call, []);
    return number;
  };
  // One function of the learner's may call another one.
  const calls: number[] = [];
  const beatOfCalls = (): void => {
    beat(calls.at(-1) ?? NO_CALL);
    Atomics.store(beats, OUTER_CALL, calls[0] ?? NO_CALL);
    if (calls.length === 0) Atomics.add(beats, OUTER_BEATS, 1);
  };
  setInterval(beatOfCalls, BEAT_MS).unref();
  return {
    called(name) {
      calls.push(numberOf(name));
      beatOfCalls();
    },
    returned() {
      calls.pop();
      beatOfCalls();
    },
  };
};

/** Guards this process from now on. Returns the hooks to call around each call of the learner's code. */
export const guardProcess = (limits: ProcessLimits): Omit<Watch, 'failed'> => {
  // All console output goes to standard error, because the parent process reads only that log.
  globalThis.console = new Console(process.stderr);
  Error.stackTraceLimit = 50;
  process.on('uncaughtException', failed);
  process.on('unhandledRejection', failed);
  process.on('exit', () => {
    const { stack = '' } = new Error('where it ended');
    if (!isLeaving && stack.includes(SCRIPT)) report({ kind: 'ended', stack });
  });
  return startWatchdog(limits);
};

/**
 * Evaluates the learner's script, and wraps its functions to report calls. An exception passes through to the caller,
 * which may expect it.
 */
export const partsOf = (
  { script, filename }: Graft,
  { called, returned }: Omit<Watch, 'failed'>,
): Parts => {
  const watchedPart = (part: Parts[string]): Parts[string] => {
    const entries = Object.entries(part).map(([name, value]): [string, unknown] => {
      if (typeof value !== 'function') return [name, value];
      const apply = (call: typeof value, self: unknown, given: unknown[]): unknown => {
        called(name);
        try {
          return Reflect.apply(call, self, given);
        } finally {
          returned();
        }
      };
      return [name, new Proxy(value, { apply })];
    });
    return Object.fromEntries(entries);
  };
  const evaluate = new Script(script, { filename }).runInThisContext() as (_: undefined) => Parts;
  const parts = Object.entries(evaluate(undefined));
  return Object.fromEntries(parts.map(([file, part]) => [file, watchedPart(part)]));
};
