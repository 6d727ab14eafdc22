/**
 * Whether a state comes back when no fault happens. A later check leaves out an unusual state that does not, because
 * 10.1 or 10.3 reports that mistake already.
 */
import type { Parts } from '#checkpoint';
import { quietly } from '#labs/harness/grading/child/printed.ts';
import { createDisk } from '../disk.ts';
import { functionsOf } from '../parts.ts';
import { tryLoad, type Start } from './cuts.ts';

const gives = (text: string, act: () => unknown): boolean =>
  tryLoad(() => quietly(act)).text === text;

export const isUnsealedAgain = (parts: Parts, text: string): boolean => {
  const { seal, unseal } = functionsOf(parts);
  return gives(text, () => unseal(new Uint8Array(seal(text))));
};

/** Saves the states on a new disk, and loads each of them in another program. */
export const areLoadedAgain = (
  start: Start,
  texts: readonly string[],
  isRestarted = false,
): boolean => {
  const [program, disk] = [start(), createDisk()];
  return texts.every((text) =>
    gives(text, () => {
      functionsOf(isRestarted ? start() : program).save(disk, text);
      return functionsOf(start()).load(disk);
    }),
  );
};
