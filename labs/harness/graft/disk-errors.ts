/** A disk that is full or busy is no fault of the learner's code. */
import { tmpdir } from 'node:os';
import { Fault } from '#contracts/faults.ts';
import { diskAdvice } from '#reference/host/disk-advice.ts';
import { DISK_FULL, isFileInUse } from '#start/system-errors.mjs';

/** Throws `environment` if the reason of a failure names such a disk. */
export const throwIfOfDisk = (reason: string): void => {
  if (!DISK_FULL.test(reason) && !isFileInUse(reason)) return;
  const problem = `Your code is not the cause. A node cannot write a file below ${tmpdir()}`;
  throw new Fault('environment', `${problem}: ${diskAdvice(reason)}`);
};
