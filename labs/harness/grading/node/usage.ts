/** Measures the memory and time that a process uses: from /proc on Linux, and from the process's reports elsewhere. */
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';

/** Returns the resident memory of a process, or 0 if unknown. It includes buffers, which the heap limit ignores. */
export const residentMB = (pid: number): number => {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'utf8');
    return Number(/^VmRSS:\s+(?<kB>\d+)/m.exec(status)?.groups?.['kB'] ?? 0) / 1024;
  } catch {
    return 0;
  }
};

const NS_PER_MS = 1e6;

/** Returns how many milliseconds the main thread of a process has run on a core, and has waited for one. */
const turnsOf = (pid: number): readonly [ranMs: number, waitedMs: number] => {
  try {
    const [ran, waited] = readFileSync(`/proc/${pid}/schedstat`, 'utf8').split(' ');
    return [Number(ran) / NS_PER_MS, Number(waited) / NS_PER_MS];
  } catch {
    return [0, 0];
  }
};

/** Returns whether the main thread is running or waiting for a core. The system counts a wait only after it ends. */
const isReady = (pid: number): boolean => {
  try {
    // The program's name is in parentheses, and may itself contain parentheses.
    return /^.*\) R/s.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
};

/** The interval at which a stopwatch should be read. */
export const LOOK_MS = 100;
/**
 * The most idle time that counts between two readings. More means that the computer or the processes were suspended.
 */
const IDLE_MS_MAX = 2 * LOOK_MS;

/**
 * Starts measuring the time that a process takes. Time spent waiting for a core does not count, so a busy computer does
 * not change the result. On systems that do not report waiting time, that time does count.
 *
 * @returns A function that reads the stopwatch, in milliseconds.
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

/** The resource usage of one process. */
export interface Usage {
  /** Returns the resident memory, or 0 if it is unknown. */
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
 * The share of elapsed time that always counts. A process that uses no processor time may be waiting for a core or
 * sleeping forever, and its reports do not show which.
 */
const ELAPSED_SHARE = 1 / 10;

/** Reads a child's usage from the lines that `usage-reports.ts` writes. */
export const usageFromReports = (reports: Readable): Usage => {
  let [usedMB, processorMs] = [0, 0];
  createInterface({ input: reports })
    .on('line', (line) => {
      [usedMB = 0, processorMs = 0] = line.split(' ').map(Number);
    })
    // `process.ts` detects the end of the process.
    .on('error', () => {});
  return {
    residentMB: () => usedMB,
    startStopwatch() {
      let elapsedMs = 0;
      // The start time is set at the first reading, because older reports may still be unread now.
      let startMs: number | undefined;
      return () => {
        elapsedMs += LOOK_MS;
        startMs ??= processorMs;
        return Math.max(processorMs - startMs, elapsedMs * ELAPSED_SHARE);
      };
    },
  };
};
