/**
 * Runs the reference on one input of a check, in a browser. The reference is trusted, and is already a part of the
 * worker's script, so it needs no child worker.
 */
import { checkpoint } from 'lab-checkpoint';
import type { Check } from '../../../checkpoint.ts';
import { setMemoryMeter } from '../../../harness/checks/memory.ts';

export const observeReference = async (check: Check, input: unknown): Promise<unknown> => {
  const { reference } = checkpoint;
  setMemoryMeter(undefined, () => {});
  return JSON.parse(JSON.stringify(await check.observe(reference, input, {}, () => reference)));
};
