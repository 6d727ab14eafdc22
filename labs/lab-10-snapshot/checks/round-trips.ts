/**
 * Tests whether the learner's code in lab 10 (snapshots) gets a state back when no fault happens. If it does not, the
 * mistake belongs to check 10.1 (`seal` and `unseal`) or 10.3 (`save` and `load`).
 */
import type { Parts } from '#checkpoint';
import { passesQuietly } from '#labs/harness/checks/quietly.ts';
import { createDisk } from '../disk.ts';
import { functionsOf } from '../parts.ts';
import type { Start } from './cuts.ts';

const gives = (text: string, act: () => unknown): boolean => passesQuietly(() => act() === text);

export const isUnsealedAgain = (parts: Parts, text: string): boolean => {
  const { seal, unseal } = functionsOf(parts);
  return gives(text, () => unseal(new Uint8Array(seal(text))));
};

/**
 * Copies sealed bytes for `unseal`, as the plain Uint8Array that the lab page promises. Code that cannot read one gets
 * the type that its `seal` returned, such as a Buffer, because that mistake costs points in 10.2.
 */
export const copyOf = (sealed: Uint8Array, readsPlain: boolean): Uint8Array =>
  readsPlain ? new Uint8Array(sealed) : Uint8Array.prototype.slice.call(sealed);

/** Saves the states on a new disk, and loads each of them in another program. */
const areLoadedAgain = (start: Start, texts: readonly string[], isRestarted: boolean): boolean => {
  const [program, disk] = [start(), createDisk()];
  return texts.every((text) =>
    gives(text, () => {
      functionsOf(isRestarted ? start() : program).save(disk, text);
      return functionsOf(start()).load(disk);
    }),
  );
};

/**
 * The id of the check that is responsible if these states are lost without any fault. The list is empty if they are not
 * lost.
 */
export const lostBy = (
  start: Start,
  texts: readonly string[],
  isRestarted = false,
): readonly string[] => {
  if (!texts.every((text) => isUnsealedAgain(start(), text))) return ['10.1'];
  return areLoadedAgain(start, texts, isRestarted) ? [] : ['10.3'];
};
