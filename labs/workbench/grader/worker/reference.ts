/**
 * Runs the reference on one input of a check, in a browser. The reference is trusted, and is already a part of the
 * worker's script, so it needs no child worker.
 */
import { reference } from 'lab-reference';
import type { Check } from '../../../checkpoint.ts';
import { setMemoryMeter } from '../../../harness/checks/memory.ts';

/** Whether the kit that built this workbench lacks the lab's reference. */
export const lacksReference: boolean = Object.keys(reference).length === 0;

export const observeReference = async (check: Check, input: unknown): Promise<unknown> => {
  setMemoryMeter(undefined, () => {});
  return JSON.parse(JSON.stringify(await check.observe(reference, input, {}, () => reference)));
};
