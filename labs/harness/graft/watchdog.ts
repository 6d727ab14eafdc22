/**
 * A thread beside one that runs a learner's code: notices when that one does not come back from a call, or
 * uses too much memory, says so and ends the process. It also ends it when nobody waits for it any more.
 */
import { parentPort, workerData } from 'node:worker_threads';
import { BEAT_MS, type ProcessLimits } from './limits.ts';
import { report, type Trouble } from './trouble.ts';

/** What both threads see: how often the other one has shown itself, and the number of the function that it calls. */
export interface Watched {
  readonly beats: Int32Array;
  readonly limits: ProcessLimits;
}
export const [BEATS, CALL] = [0, 1];
/** In place of a number: none of the learner's functions is called. */
export const NO_CALL = 0;

const MB = 1024 * 1024;

const watch = ({ beats, limits }: Watched): void => {
  const { missedMax, residentMB } = limits;
  const parent = process.ppid;
  /** Names of functions by number. Each arrives once, before its first call. */
  const names = ['none'];
  parentPort!.on('message', (name: string) => names.push(name));
  const end = (trouble?: Trouble): void => {
    if (trouble) report(trouble);
    process.kill(process.pid, 'SIGKILL');
  };
  let last = 0;
  let missed = 0;
  setInterval(() => {
    const count = Atomics.load(beats, BEATS);
    missed = count === last ? missed + 1 : 0;
    last = count;
    const call = Atomics.load(beats, CALL);
    if (missed > missedMax && call !== NO_CALL) {
      end({ kind: 'time', seconds: (missedMax * BEAT_MS) / 1_000, call: names[call]! });
    }
    if (process.memoryUsage.rss() > residentMB * MB) end({ kind: 'memory', megabytes: residentMB });
    if (process.ppid !== parent) end();
  }, BEAT_MS);
};

if (parentPort) watch(workerData as Watched);
