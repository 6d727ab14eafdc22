/**
 * Simulates power cuts for the checks of lab 10 (snapshots). It runs the learner's `save` on the simulated disk, and
 * tests what `load` returns after a power cut at each step.
 */
import type { Parts, TraceLine } from '#checkpoint';
import { named } from '#labs/harness/checks/calling.ts';
import { quietly } from '#labs/harness/checks/quietly.ts';
import { EMPTY } from '#reference/sim/power-cut.ts';
import { createDisk, type DiskImage, type DiskOptions, type SimulatedDisk } from '../disk.ts';
import { functionsOf, wordsOf } from '../parts.ts';
import { clueOn, type Clue } from './clues.ts';
import { shown } from './states.ts';
import { report } from './trials.ts';

/** Returns a fresh copy of the learner's code that shares no variable with other copies, like a restarted program. */
export type Start = () => Parts;

const readers = new WeakMap<Parts, Parts>();

/** The code as it runs after a power cut: each `load` is the first call of a new program. */
export const readerOf = (parts: Parts, start: Start): Parts => {
  const load = (disk: SimulatedDisk): unknown => functionsOf(start()).load(disk);
  return readers.getOrInsertComputed(parts, () => ({ ...parts, store: { load } }));
};

/** What `load` gave on one disk. */
export interface Recovery {
  /** The string that `load` returned, if it returned one. */
  readonly text?: string;
  /** The result or error in place of a string, such as `undefined` or `TypeError: ...`. */
  readonly other?: string;
  /** The steps of the save that came before the power cut. */
  readonly steps: readonly string[];
  /** The files on this disk and their contents, such as `state (20 of 85 bytes)`. */
  readonly files: readonly string[];
  /** Whether the content of some file differs from what was written. */
  readonly isDamaged: boolean;
  readonly clue?: Clue;
}

/**
 * Whether an error must be passed on to the grader: it comes from an unfinished stub, or from the use of a forbidden
 * name.
 */
export const isOurs = (error: unknown): boolean =>
  error instanceof Error && (error.name === 'Unfinished' || error.name === 'Forbidden');

export type Loaded = Pick<Recovery, 'text' | 'other'>;

/** The result of a call, or what it throws. */
export const tryLoad = (load: () => unknown): Loaded => {
  try {
    const text = load();
    return typeof text === 'string' ? { text } : { other: wordsOf(text) };
  } catch (error) {
    if (isOurs(error)) throw error;
    return { other: String(error) };
  }
};

/**
 * Returns what `load` gives on a disk. It runs on thousands of disks, so its console output is kept only if `isHeard`
 * is set.
 */
export const loadFrom = (parts: Parts, image: DiskImage, isHeard = false): Loaded => {
  const load = () => functionsOf(parts).load(createDisk({ image }));
  return tryLoad(() => (isHeard ? named('load', load) : quietly(load)));
};

/**
 * A decision tree of earlier calls of `load`. A node has either the file that was read next and a branch for each
 * content, or the result.
 */
interface Reads {
  name?: string;
  readonly next: Map<string | undefined, Reads>;
  result?: Loaded;
}

const readsOf = new WeakMap<Parts, Reads>();

const contentOf = ({ names, contents }: DiskImage, name: string): string | undefined => {
  const bytes = contents.get(names.get(`/${name}`)!);
  return bytes && Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('latin1');
};

/**
 * Like `loadFrom`, but cached. Most disks differ only in files that `load` does not read, so it runs on only one of
 * them.
 */
export const recoverFrom = (reader: Parts, image: DiskImage): Loaded => {
  const root = readsOf.getOrInsertComputed(reader, () => ({ next: new Map() }));
  let known: Reads | undefined = root;
  while (known?.name !== undefined) known = known.next.get(contentOf(image, known.name));
  if (known?.result) return known.result;

  const disk = createDisk({ image });
  const result = tryLoad(() => quietly(() => functionsOf(reader).load(disk)));
  // If `load` changes the disk, its result can depend on more than its reads, so the result is not cached.
  if (!disk.calls.every((call) => call.startsWith('read '))) return result;
  let node: Reads = root;
  for (const call of disk.calls) {
    node.name ??= call.slice('read '.length);
    const content = contentOf(image, node.name);
    if (!node.next.has(content)) node.next.set(content, { next: new Map() });
    node = node.next.get(content)!;
  }
  node.result = result;
  return result;
};

/** For each reader, what `isAmong` has last accepted in place of `undefined`. */
export const tolerated = new WeakMap<Parts, string>();

/**
 * Whether a result of `load` is allowed. An allowed `undefined` also admits whatever this `load` does on an empty disk,
 * because one input of 10.3 tests that.
 */
export const isAmong = (
  allowed: readonly (string | undefined)[],
  { text, other }: Loaded,
  reader: Parts,
): boolean => {
  if (text !== undefined && allowed.includes(text)) return true;
  if (!allowed.includes(undefined)) return false;
  if (other === 'undefined') return true;
  const none = recoverFrom(reader, EMPTY);
  if (text !== none.text || other !== none.other) return false;
  tolerated.set(reader, other ?? shown(text!));
  return true;
};

export const sameBytes = (left: Uint8Array, right: Uint8Array): boolean =>
  left.length === right.length && left.every((byte, index) => byte === right[index]);

interface Past {
  /** `before` is the disk before this save, and `written` is the disk as the program saw it when the power was cut. */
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
      if (!old && damaged.has(file)) return 'half written';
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

interface Cuts {
  /** A copy of the code that has saved nothing. */
  readonly reader: Parts;
  readonly disk: SimulatedDisk;
  /** The number of steps before this save. */
  readonly from?: number;
  /** The power is cut after each step of the save except the last, or after the save. */
  readonly when: 'during' | 'after';
  /** What `load` may give; `undefined` stands for no state. */
  readonly allowed: readonly (string | undefined)[];
  /** Files that an earlier save has left damaged. */
  readonly damaged?: ReadonlySet<number> | undefined;
  /** Gets an example for each moment at which `load` is right: if possible, a disk with a damaged file. */
  readonly onRight?: (recovery: Recovery) => void;
}

/**
 * Finds the earliest power cut after which `load` is wrong. If possible, it shows a disk on which every file is intact.
 */
export const findWrongRecovery = (cuts: Cuts): Recovery | undefined => {
  const { reader, disk, from = 0, when, allowed, damaged = new Set(), onRight } = cuts;
  const isWrong = (image: DiskImage): boolean =>
    !isAmong(allowed, recoverFrom(reader, image), reader);
  const end = disk.steps.length;
  // A save without any step is cut too, at its beginning.
  const moments =
    when === 'after' ? [end] : Array.from({ length: end - from || 1 }, (_, index) => from + index);
  for (const moment of moments) {
    const all = disk.cut(moment);
    const images = all.filter(isWrong);
    if (images.length === 0) {
      report({ disk, cut: { moment, image: all[0]! }, allowed, isWrong: false });
      if (!onRight) continue;
    }
    const lengthOf = (file: number) => disk.lengthOf(file, moment);
    const past: Past = { before: disk.image(from), written: disk.image(moment), lengthOf, damaged };
    const steps = disk.steps.slice(from, moment);
    if (images.length === 0) {
      const example = all.find((each) => filesOf(each, past).isDamaged) ?? all[0]!;
      onRight?.({ ...recoverFrom(reader, example), ...filesOf(example, past), steps });
      continue;
    }
    const image = images.find((each) => !filesOf(each, past).isDamaged) ?? images[0]!;
    report({ disk, cut: { moment, image }, allowed, isWrong: true });
    const isFirstSave = past.before.names.size === 0;
    const clue = quietly(() => clueOn(reader, image, allowed, lengthOf, isFirstSave));
    return {
      ...loadFrom(reader, image, true),
      ...filesOf(image, past),
      steps,
      ...(clue && { clue }),
    };
  }
  return undefined;
};

/**
 * Calls the learner's `save`, and labels its console output with `name`. Returns whether `save` returned a promise,
 * which costs points only in 10.3.
 */
export const saveAs = (
  name: string,
  parts: Parts,
  disk: SimulatedDisk,
  state: string,
): { readonly isAsync: boolean } => {
  disk.note({ on: 'save', state });
  try {
    const result = named(name, () => functionsOf(parts).save(disk, state));
    const isAsync = result instanceof Promise;
    if (isAsync) result.catch(() => {});
    disk.note({ on: 'end', how: isAsync ? 'returns a promise' : 'returns' });
    return { isAsync };
  } catch (error) {
    disk.note({ on: 'end', how: 'throws' });
    throw error;
  }
};

/** The disk as it is when it has had time to write everything. */
export const settled = (disk: SimulatedDisk, options?: DiskOptions): SimulatedDisk =>
  createDisk({ ...options, image: disk.image(), past: disk.log() }).note({ on: 'settled' });

/** The disk on which a power cut after `moment` steps has left `options.image`. */
export const afterCut = (
  disk: SimulatedDisk,
  moment: number,
  options: DiskOptions,
): SimulatedDisk => createDisk({ ...options, past: disk.log(moment) }).note({ on: 'power cut' });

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

/** Describes what `load` gave. `names` has a description, such as "the old state", for each known string. */
export const foundWords = (
  { text, other }: Recovery,
  names: { readonly [text: string]: string },
): string => {
  if (text === undefined) return `load gives ${other}`;
  return `load gives ${Object.hasOwn(names, text) ? names[text] : shown(text)}`;
};
