/** What layers did: how often each function of the learner's was called, told from one process to another. */
import { writeSync } from 'node:fs';
import type { Watch } from './guard.ts';

/** Numbers of calls, by layer and function. */
export type Calls = { readonly [layer: string]: { readonly [name: string]: number } };

const EVENT = 'layers_called';
const STDERR = 2;
const PERIOD_MS = 200;

/** Counts the calls of this process, and reports them now and then. */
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
    /** The same watch, which also counts what it is told as done by this layer. */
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
  /** Takes a line of a log; false if it is about something else. */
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
