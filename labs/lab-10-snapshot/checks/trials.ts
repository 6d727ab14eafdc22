/**
 * Lets a picture of lab 10 (snapshot) show one trial of a check. A check tries many disk states for one input, and
 * reports each of these trials here.
 */
import type { DiskImage, SimulatedDisk } from '../disk.ts';

/** A trial ends with a power cut, with a `load` while the power is on, or else with a save that throws. */
export interface Trial {
  readonly disk: SimulatedDisk;
  /** The number of steps before the power cut, and what it leaves. */
  readonly cut?: { readonly moment: number; readonly image: DiskImage };
  readonly load?: {
    readonly found: { readonly text?: string; readonly other?: string };
    readonly calls?: readonly string[];
  };
  /** What `load` may give; `undefined` stands for no state. */
  readonly allowed: readonly (string | undefined)[];
  readonly isWrong: boolean;
}

let listener: ((trial?: Trial) => void) | undefined;

/** Reports a trial. It does nothing outside of `watchTrials`. */
export const report = (trial: Trial): void => listener?.(trial);

/** Drops the trials so far, because the finding will be about a later one. */
export const forgetTrials = (): void => listener?.();

/** Runs `observe`. Returns its result and its first wrong trial, or the last trial if none is wrong. */
export const watchTrials = (observe: () => unknown): readonly [unknown, Trial | undefined] => {
  let kept: Trial | undefined;
  listener = (trial) => {
    if (!trial || !kept?.isWrong) kept = trial;
  };
  try {
    return [observe(), kept];
  } finally {
    listener = undefined;
  }
};
