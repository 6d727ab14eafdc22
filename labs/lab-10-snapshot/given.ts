/** Given in lab 10 (snapshots): the disk, a hash function, and the types of the answers. The lab page explains them. */
import type { Disk } from './disk.ts';
import { sha256 } from './sha256.ts';

export type { Disk } from './disk.ts';

/** The simulated disk of the checks, for your own tests. */
export interface TestDisk extends Disk {
  /** The calls that have changed the disk so far, such as `write state`. */
  readonly steps: readonly string[];
  /** Every disk that a power cut can leave after the first `count` steps. The default is all steps. */
  afterPowerCut(count?: number): readonly Disk[];
}

/**
 * Makes an empty disk for your own tests. If `failing` is set, the call with this number, counted from 0, fails.
 *
 * The function is async because it loads the simulator, which the grader does not give to your code.
 */
export const openDisk = async (options: { readonly failing?: number } = {}): Promise<TestDisk> => {
  const { createDisk } = await import('./disk.ts');
  const disk = createDisk(options);
  return { ...disk, afterPowerCut: (count) => disk.cut(count).map((image) => createDisk({ image })) };
};

/** The SHA-256 hash of a string or of bytes, as 64 characters from `0` to `f`. */
export const hash = (data: string | Uint8Array): string => {
  if (typeof data === 'string') return sha256(Buffer.from(data));
  if (data instanceof Uint8Array) return sha256(data);
  throw new TypeError('hash takes a string or a Uint8Array');
};

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** One disk operation of a program, such as `write new`, `sync new`, `rename new state` or `sync folder`. */
export type Step = string;

/** The content of the file `state`. Question 10.7 explains the words. */
export type Content = 'old' | 'new' | 'part' | 'zeros' | 'empty';

/** The answer to question 10.7: the possible contents of `state` after a power cut, for each program by its letter. */
export type Trace = Answer<
  { readonly [letter: string]: readonly Step[] },
  { readonly [letter: string]: readonly Content[] }
>;

/** The steps with which a program of question 10.8 begins and ends. */
export interface Ends {
  readonly first: Step;
  readonly last: Step;
}

/**
 * The answer to question 10.8: two programs. A power cut can leave `state` damaged in one, and missing in the other.
 */
export type Explain = Answer<
  { readonly damaged: Ends; readonly missing: Ends },
  { readonly damaged: readonly Step[]; readonly missing: readonly Step[] }
>;
