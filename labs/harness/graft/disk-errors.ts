/** Recognises a real node's failure that a full or busy disk caused, so that the learner's code is not blamed. */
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
