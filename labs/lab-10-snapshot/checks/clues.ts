/**
 * Finds out which function of the learner is at fault after `load` has failed on a disk in lab 10 (snapshots). It does
 * so by calling `unseal` and `load` separately on the files of that disk.
 */
import type { Finding, Parts } from '#checkpoint';
import { createDisk, type DiskImage } from '../disk.ts';
import { functionsOf } from '../parts.ts';

export interface Clue {
  /**
   * `tail`: `unseal` accepts the file only without the old bytes at its end. `overlooked`: the file has a correct
   * state, and `load` reads it at least sometimes. `unknown`: the file has a correct state, and `load` never reads it.
   */
  readonly kind: 'tail' | 'overlooked' | 'unknown';
  readonly name: string;
}

/** Runs an experiment. If it throws, the result is undefined, because the experiment then proves nothing. */
const attempt = (act: () => unknown): unknown => {
  try {
    return act();
  } catch {
    return undefined;
  }
};

/** Whether `load` reads this file, on this disk or on one where the files that it reads first are damaged. */
const isEverRead = (reader: Parts, image: DiskImage, name: string): boolean => {
  const readsOn = (other: DiskImage): readonly string[] => {
    const disk = createDisk({ image: other });
    attempt(() => functionsOf(reader).load(disk));
    return disk.calls.map((call) => call.replace(/^read /, ''));
  };
  const first = readsOn(image);
  const damaged = {
    names: new Map(first.map((each) => [`/${each}`, 1])),
    contents: new Map([[1, new Uint8Array(1)]]),
  };
  return [...first, ...readsOn(damaged)].includes(name);
};

/**
 * Looks for a file on this disk that holds an allowed state. `lengthOf` gives the number of bytes in the last write to
 * a file.
 */
export const clueOn = (
  reader: Parts,
  image: DiskImage,
  allowed: readonly (string | undefined)[],
  lengthOf: (file: number) => number | undefined,
  isFirstSave: boolean,
): Clue | undefined => {
  // A store may seal more than the state, such as a number in front of it.
  const hasState = (bytes: Uint8Array): boolean => {
    const text = attempt(() => functionsOf(reader).unseal(new Uint8Array(bytes)));
    if (typeof text !== 'string') return false;
    // Every string includes the empty string. The empty state must therefore match exactly, unless no other state was
    // ever saved.
    return allowed.some((state) =>
      state === '' && !isFirstSave ? text === '' : state !== undefined && text.includes(state),
    );
  };
  const clues = [...image.names].flatMap(([path, file]): readonly Clue[] => {
    const [name, bytes] = [path.slice(1), image.contents.get(file)!];
    const isRead = isEverRead(reader, image, name);
    if (hasState(bytes)) return [{ kind: isRead ? 'overlooked' : 'unknown', name }];
    return isRead && hasState(bytes.subarray(0, lengthOf(file))) ? [{ kind: 'tail', name }] : [];
  });
  return clues.find(({ kind }) => kind !== 'unknown') ?? clues[0];
};

/** The explanation for a finding, if `unseal` refuses a file because of old bytes at its end. */
export const tailCause = (clue?: Clue): Partial<Finding> =>
  clue?.kind === 'tail'
    ? {
        because: `the file "${clue.name}" was longer before, so old bytes follow the state: unseal can ignore them, or save can avoid them`,
        place: { file: 'bytes.ts', symbol: 'unseal' },
      }
    : {};

/** The explanation for a finding, if a correct state is on the disk. */
export const causeOf = (clue?: Clue): Partial<Finding> => {
  if (clue?.kind === 'overlooked') {
    return {
      because: `the file "${clue.name}" holds a correct state, which your unseal accepts, and load does not return it`,
      place: { file: 'store.ts', symbol: 'load' },
    };
  }
  if (clue?.kind !== 'unknown') return tailCause(clue);
  return {
    because: `the file "${clue.name}" holds a correct state, but load does not read it: a state must always be where load looks`,
  };
};
