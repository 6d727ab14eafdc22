/**
 * The worker processes of `sim many`, each of which runs one trial (one simulation) at a time. By default there is up
 * to one for each processor. A run depends only on its options, so it does not matter which worker runs it. With one
 * worker, everything stays in this process.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { messageOf } from '#contracts/faults.ts';
import type { SimulationReport } from '#reference/sim/simulation.ts';
import { wordsToRun } from '#start/built.mjs';
import { runTrial, type Trial } from './trial.ts';

/** The report of a run, or the error that ended it. */
export type TrialOutcome =
  | { readonly trial: Trial; readonly report: SimulationReport }
  | { readonly trial: Trial; readonly error: string };

export interface Pool {
  run(trial: Trial): Promise<TrialOutcome>;
  readonly workers: number;
  /** Ends the workers at once. */
  close(): void;
}

/** Runs a trial. An error, such as a failed assertion, is an outcome too. */
export const outcomeOf = async (trial: Trial): Promise<TrialOutcome> => {
  try {
    return { trial, report: await runTrial(trial) };
  } catch (error) {
    return {
      trial,
      error: error instanceof Error ? (error.stack ?? error.message) : messageOf(error),
    };
  }
};

/** A pool that runs everything in this process. It yields before each run, so that signal handlers can run. */
const createLocalPool = (): Pool => ({
  workers: 1,
  run: async (trial) => {
    await new Promise((resolve) => setImmediate(resolve));
    return outcomeOf(trial);
  },
  close: () => {},
});

interface Waiting {
  readonly trial: Trial;
  readonly done: (outcome: TrialOutcome) => void;
}

const createForkedPool = (workers: number): Pool => {
  const words = wordsToRun('reference/commands/sim/worker.ts');
  const [script, flags] = [words.at(-1)!, words.slice(0, -1)];
  const idle: ChildProcess[] = [];
  const all = new Set<ChildProcess>();
  const queue: Waiting[] = [];
  const busy = new Map<ChildProcess, Waiting>();

  const next = (): void => {
    for (let child = idle.pop(); child !== undefined; child = idle.pop()) {
      const waiting = queue.shift();
      if (waiting === undefined) {
        idle.push(child);
        return;
      }
      busy.set(child, waiting);
      child.send(waiting.trial);
    }
  };

  const begin = (): void => {
    const child = fork(script, { execArgv: flags });
    all.add(child);
    child.on('message', (outcome) => {
      busy.get(child)?.done(outcome as TrialOutcome);
      busy.delete(child);
      idle.push(child);
      next();
    });
    child.on('exit', (code, signal) => {
      const lost = busy.get(child);
      if (!all.delete(child)) return;
      busy.delete(child);
      const error = `the worker ended with ${signal ?? `code ${code}`}`;
      lost?.done({ trial: lost.trial, error });
      begin();
    });
    idle.push(child);
    next();
  };
  for (let count = 0; count < workers; count++) begin();

  return {
    workers,
    run: (trial) =>
      new Promise((done) => {
        queue.push({ trial, done });
        next();
      }),
    close() {
      for (const child of all) {
        all.delete(child);
        child.kill();
      }
    },
  };
};

/**
 * Runs a trial in a process of its own. A simulation never returns to the event loop, so a listener for Ctrl-C in the
 * same process would not be called before the run ends. Rejects if the run threw an error.
 */
export const runApart = async (trial: Trial): Promise<SimulationReport> => {
  const pool = createForkedPool(1);
  process.once('exit', () => pool.close());
  const outcome = await pool.run(trial);
  pool.close();
  if ('error' in outcome) throw new Error(outcome.error.split('\n')[0]);
  return outcome.report;
};

export const createPool = (workers: number): Pool =>
  workers === 1 ? createLocalPool() : createForkedPool(workers);
