/** Counts the calls of a learner's functions in a node or a swarm, and reports them to the parent process. */
import { writeSync } from 'node:fs';
import type { Watch } from './guard.ts';

/** Numbers of calls, by layer and function. */
export type Calls = { readonly [layer: string]: { readonly [name: string]: number } };

const EVENT = 'layers_called';
const STDERR = 2;
const PERIOD_MS = 200;

/** Counts the calls in this process, and reports the totals on standard error periodically and at exit. */
export const createCounter = () => {
  const calls: { [layer: string]: { [name: string]: number } } = {};
  let isNews = false;
  const tell = (): void => {
    if (!isNews) return;
    isNews = false;
    writeSync(STDERR, `${JSON.stringify({ event: EVENT, pid: process.pid, calls })}\n`);
  };
  setInterval(tell, PERIOD_MS).unref();
  process.on('exit', tell);
  return {
    /** Wraps a watch, so that it also counts each call for this layer. */
    counting<Watching extends Omit<Watch, 'failed'>>(layer: string, watch: Watching): Watching {
      const counts = (calls[layer] ??= {});
      return {
        ...watch,
        called(name) {
          counts[name] = (counts[name] ?? 0) + 1;
          isNews = true;
          watch.called(name);
        },
      };
    },
  };
};

/** Adds up what processes report. */
export interface CallCounts {
  /** Reads a line of a process's log. Returns false if the line is not a report of calls. */
  read(line: string): boolean;
  sum(): Calls;
}

export const createTally = (): CallCounts => {
  const byProcess = new Map<number, Calls>();
  return {
    read(line) {
      if (!line.startsWith(`{"event":"${EVENT}"`)) return false;
      const { pid, calls } = JSON.parse(line) as { readonly pid: number; readonly calls: Calls };
      byProcess.set(pid, calls);
      return true;
    },
    sum() {
      const sum: { [layer: string]: { [name: string]: number } } = {};
      for (const calls of byProcess.values()) {
        for (const [layer, counts] of Object.entries(calls)) {
          const all = (sum[layer] ??= {});
          for (const [name, count] of Object.entries(counts)) all[name] = (all[name] ?? 0) + count;
        }
      }
      return sum;
    },
  };
};
