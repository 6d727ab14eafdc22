/** Saves on the simulated disk, and what `load` finds after a power cut at any moment. */
import type { Parts, TraceLine } from '#checkpoint';
import { createDisk, type DiskImage, type SimulatedDisk } from '../disk.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { shown } from './states.ts';

/** A copy of the learner's code that shares no variable with others: a program that was started again. */
export type Start = () => Parts;

/** What `load` gave on one disk. */
export interface Recovery {
  /** The text; missing if there was none. */
  readonly text?: string;
  /** What came in place of a text: `undefined`, `TypeError: ...` */
  readonly other?: string;
  /** The steps of the save that came before the power cut. */
  readonly steps: readonly string[];
  /** The files on this disk and their contents, such as `state (20 of 85 bytes)`. */
  readonly files: readonly string[];
  /** The content of a file is not what was written. */
  readonly isDamaged: boolean;
}

/** Whether an error is for the runner: a stub, or a name that no lab has. */
export const isOurs = (error: unknown): boolean =>
  error instanceof Error && (error.name === 'Unfinished' || error.name === 'Forbidden');

/** What `load` gives on a disk, without the circumstances. */
export const loadFrom = (
  parts: Parts,
  image: DiskImage,
): { readonly text?: string; readonly other?: string } => {
  try {
    const text = functionsOf(parts).load(createDisk({ image }));
    return typeof text === 'string' ? { text } : { other: wordsOf(text) };
  } catch (error) {
    if (isOurs(error)) throw error;
    return { other: String(error) };
  }
};

const sameBytes = (left: Uint8Array, right: Uint8Array): boolean =>
  left.length === right.length && left.every((byte, index) => byte === right[index]);

interface Past {
  /** The disk before this save, and as the program saw it when the power was cut. */
  readonly before: DiskImage;
  readonly written: DiskImage;
  /** How many bytes the last write to a file had. */
  readonly lengthOf: (file: number) => number | undefined;
  /** Files that an earlier save has left damaged. */
  readonly damaged: ReadonlySet<number>;
}

/** The files of a disk in words. */
const filesOf = (
  image: DiskImage,
  { before, written, lengthOf, damaged }: Past,
): Pick<Recovery, 'files' | 'isDamaged'> => {
  let isDamaged = false;
  const wordsOfFile = (file: number): string => {
    const [bytes, whole] = [image.contents.get(file)!, written.contents.get(file)!];
    const old = before.contents.get(file);
    const oldWords = damaged.has(file) ? 'damaged in the first save' : 'old content';
    if (sameBytes(bytes, whole)) {
      if (old && sameBytes(bytes, old)) return oldWords;
      const rest = whole.length - (lengthOf(file) ?? whole.length);
      return rest > 0 ? `new content, then ${rest} old bytes` : 'new content';
    }
    isDamaged = true;
    if (old && sameBytes(bytes, old)) return oldWords;
    if (bytes.length === 0) return 'empty';
    if (bytes.every((byte) => byte === 0)) return 'only zeros';
    const isBeginning = sameBytes(bytes, whole.subarray(0, bytes.length));
    return isBeginning ? `${bytes.length} of ${whole.length} bytes` : 'partly old';
  };
  const files = [...image.names].map(([path, file]) => `${path.slice(1)} (${wordsOfFile(file)})`);
  return { files: files.length > 0 ? files.sort() : ['no file'], isDamaged };
};

/**
 * What `load` finds after a power cut at these moments, once for each different answer. The first disk that gives it
 * is one on which every file is whole, if there is one. `from` is the number of steps before this save, and `reader`
 * a copy of the code that has saved nothing.
 */
export const recoveriesAfterCuts = (
  reader: Parts,
  disk: SimulatedDisk,
  from: number,
  moments: readonly number[],
  damaged: ReadonlySet<number> = new Set(),
): readonly Recovery[] => {
  const before = disk.image(from);
  const seen = new Map<string, Recovery>();
  for (const moment of moments) {
    const lengthOf = (file: number) => disk.lengthOf(file, moment);
    const past: Past = { before, written: disk.image(moment), lengthOf, damaged };
    const steps = disk.steps.slice(from, moment);
    const disks = disk.cut(moment).map((image) => ({ image, ...filesOf(image, past) }));
    disks.sort((left, right) => Number(left.isDamaged) - Number(right.isDamaged));
    for (const { image, ...files } of disks) {
      const found = loadFrom(reader, image);
      const key = JSON.stringify(found);
      if (!seen.has(key)) seen.set(key, { ...found, ...files, steps });
    }
  }
  return [...seen.values()];
};

/** The disk as it is when it has had time to write everything. */
export const settled = (disk: SimulatedDisk): SimulatedDisk => createDisk({ image: disk.image() });

const STEPS_SHOWN_MAX = 6;

/** The last steps, and the power cut after them. */
export const traceOf = (
  { steps, files }: Recovery,
  mark: string,
  stepsMax = STEPS_SHOWN_MAX,
): readonly TraceLine[] => [
  ...steps.slice(-stepsMax).map((text) => ({ text })),
  { text: `power cut. Files: ${files.slice(0, 4).join(', ')}`, bad: true, mark },
];

/** What was found, by what it means to the learner. */
export const foundWords = (
  { text, other }: Recovery,
  names: { readonly [text: string]: string },
): string =>
  text === undefined ? `load gives ${other}` : `load gives ${names[text] ?? shown(text)}`;
