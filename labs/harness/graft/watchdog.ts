/**
 * The watchdog: a worker thread that monitors the thread that runs a learner's code. If a call does not return, or the
 * process uses too much memory, it reports that and kills the process. If another command has started the process, the
 * watchdog also kills it when that command has gone.
 */
import { writeSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import { BEAT_MS, type ProcessLimits } from './limits.ts';
import { report, type Trouble } from './trouble.ts';

/**
 * The data that both threads share. `beats` counts the heartbeats of the monitored thread, and has the number of the
 * function that this thread is running.
 */
export interface Watched {
  readonly beats: Int32Array;
  readonly limits: ProcessLimits;
  /** Whether another command of the kit has started the process, and reads its reports. */
  readonly isChild: boolean;
}

/** A function of the learner's, and what a person reads if it exceeds a limit. */
export interface Call {
  readonly name: string;
  readonly time?: string | undefined;
  readonly memory?: string | undefined;
}

export const [BEATS, CALL] = [0, 1];
/**
 * The slots of `beats` for the outermost call. They are needed because an endless loop may call other layers, and those
 * calls return.
 */
export const [OUTER_BEATS, OUTER_CALL] = [2, 3];
/** The function number which means that none of the learner's functions is running. */
export const NO_CALL = 0;

const STDERR = 2;
const MB = 1024 * 1024;

const watch = ({ beats, limits, isChild }: Watched): void => {
  const { missedMax, residentMB } = limits;
  const parent = process.ppid;
  /** Functions by number. Each arrives once, before its first call. */
  const calls: Call[] = [];
  parentPort!.on('message', (call: Call) => calls.push(call));
  const end = (trouble?: Trouble, words?: string): void => {
    if (words !== undefined) writeSync(STDERR, `${words}\n`);
    else if (trouble) report(trouble);
    process.kill(process.pid, 'SIGKILL');
  };
  /** Gives a function that counts the beats that were missed in a row. */
  const countMissed = (slot: number): (() => number) => {
    let [last, missed] = [0, 0];
    return () => {
      const count = Atomics.load(beats, slot);
      missed = count === last ? missed + 1 : 0;
      last = count;
      return missed;
    };
  };
  // A child process watches only the innermost call, because its parent has its own timeouts for a loop of calls.
  const [inner, outer] = [countMissed(BEATS), countMissed(isChild ? BEATS : OUTER_BEATS)];
  setInterval(() => {
    const missed = outer();
    const call = calls[Atomics.load(beats, inner() >= missed / 2 ? CALL : OUTER_CALL) - 1];
    if (missed > missedMax && call) {
      end({ kind: 'time', seconds: (missedMax * BEAT_MS) / 1_000, call: call.name }, call.time);
    }
    if (process.memoryUsage.rss() > residentMB * MB && (isChild || call)) {
      end({ kind: 'memory', megabytes: residentMB }, call?.memory);
    }
    if (isChild && process.ppid !== parent) end();
  }, BEAT_MS);
};

if (parentPort) watch(workerData as Watched);
