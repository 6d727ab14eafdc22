/** Memory and time of a process, from /proc on Linux, and from its own reports elsewhere. */
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

/** Memory of a process: buffers lie outside the heap that Node.js limits. */
export const residentMB = (pid: number): number => {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    return Number(/^VmRSS:\s+(?<kB>\d+)/m.exec(status)?.groups?.['kB'] ?? 0) / 1024;
  } catch {
    return 0;
  }
};

const NS_PER_MS = 1e6;

/** Milliseconds in which the main thread of a process had a core, and in which it waited for one. */
const turnsOf = (pid: number): readonly [ranMs: number, waitedMs: number] => {
  try {
    const [ran, waited] = readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ');
    return [Number(ran) / NS_PER_MS, Number(waited) / NS_PER_MS];
  } catch {
    return [0, 0];
  }
};

/** Whether the main thread has a core or waits for one. The system counts a wait only when it is over. */
const isReady = (pid: number): boolean => {
  try {
    // The name of the program is in parentheses, and may contain some itself.
    return /^.*\) R/s.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
};

/** How often a stopwatch wants to be read. */
export const LOOK_MS = 100;
/** Between two looks. If more time has passed, the computer slept, or somebody stopped the processes. */
const IDLE_MS_MAX = 2 * LOOK_MS;

/**
 * Measures how long a process takes for something. Time in which it waits for a core does not count, so a busy
 * computer changes nothing. On systems that do not report this time, it counts.
 *
 * @returns reads the stopwatch, in milliseconds.
 */
export const startStopwatch = (pid: number): (() => number) => {
  let spentMs = 0;
  let [lookedMs, [ranMs, waitedMs]] = [performance.now(), turnsOf(pid)];
  return () => {
    const [nowMs, [ranNowMs, waitedNowMs]] = [performance.now(), turnsOf(pid)];
    const ran = ranNowMs - ranMs;
    const idle = nowMs - lookedMs - ran - (waitedNowMs - waitedMs);
    spentMs += ran + (isReady(pid) ? 0 : Math.min(Math.max(idle, 0), IDLE_MS_MAX));
    [lookedMs, ranMs, waitedMs] = [nowMs, ranNowMs, waitedNowMs];
    return spentMs;
  };
};

/** What one process uses. */
export interface Usage {
  /** 0 if it is unknown. */
  readonly residentMB: () => number;
  /** Returns a function that reads the stopwatch, in milliseconds. Call it every `LOOK_MS`. */
  readonly startStopwatch: () => () => number;
}

export const hasProc = (): boolean => residentMB(process.pid) > 0;

export const usageFromProc = (pid: number): Usage => ({
  residentMB: () => residentMB(pid),
  startStopwatch: () => startStopwatch(pid),
});

/**
 * A process that uses no processor time may wait for a core, or sleep forever. Its reports do not show which, so this
 * share of the time that passes always counts.
 */
const ELAPSED_SHARE = 1 / 10;

/** Reads the lines of `usage-reports.ts`. */
export const usageFromReports = (reports: Readable): Usage => {
  let [usedMB, processorMs] = [0, 0];
  createInterface({ input: reports })
    .on('line', (line) => {
      [usedMB = 0, processorMs = 0] = line.split(' ').map(Number);
    })
    // The end of the process is noticed elsewhere.
    .on('error', () => {});
  return {
    residentMB: () => usedMB,
    startStopwatch() {
      let elapsedMs = 0;
      // Taken at the first look, because older reports may still be unread now.
      let startMs: number | undefined;
      return () => {
        elapsedMs += LOOK_MS;
        startMs ??= processorMs;
        return Math.max(processorMs - startMs, elapsedMs * ELAPSED_SHARE);
      };
    },
  };
};
