/**
 * The simulated disk of lab 10 (snapshot): one directory, whose power can be cut after every call.
 * `reference/sim/power-cut.ts` computes the states that a power cut can leave.
 */
import {
  createView,
  EMPTY,
  imagesOf,
  type DiskImage,
  type FileOperation,
} from '#reference/sim/power-cut.ts';

export type { DiskImage } from '#reference/sim/power-cut.ts';

/**
 * One directory on a disk. A name is a string such as `state`, without a slash. Every call can throw, because a disk
 * can be full or broken.
 */
export interface Disk {
  /** The content of a file, or `undefined` if there is no file of this name. */
  read(name: string): Uint8Array | undefined;
  /**
   * Writes these bytes over the beginning of a file. If the file was longer, the rest of it stays. If there is no
   * file of this name, it is created.
   */
  write(name: string, bytes: Uint8Array): void;
  /** Makes the content of a file durable: a power cut does not change it. */
  sync(name: string): void;
  /** Gives a file another name. If a file has this name already, it is replaced. */
  rename(from: string, to: string): void;
  /** Makes all names in the directory durable. */
  syncFolder(): void;
}

/** A step or a refused call of a disk, or something that happens around it. `settled`: everything is written back. */
export type DiskEvent =
  | { readonly on: 'call'; readonly text: string; readonly bytes?: Uint8Array | undefined }
  | { readonly on: 'save'; readonly state: string }
  | { readonly on: 'end'; readonly how: 'returns' | 'returns a promise' | 'throws' }
  | { readonly on: 'load' | 'restart' | 'SIGKILL' | 'power cut' | 'settled' };

/** An event, its disk, and the number of steps that this disk has done after it. */
export interface LogEntry {
  readonly event: DiskEvent;
  readonly disk: SimulatedDisk;
  readonly count: number;
}

export interface SimulatedDisk extends Disk {
  /** Everything that has changed the disk or made it durable, in words such as `rename new state`. */
  readonly steps: readonly string[];
  /** Every call, reads and refused ones included, in the same words. */
  readonly calls: readonly string[];
  /** The disk as a program saw it after the first `count` steps; as it sees it now by default. */
  image(count?: number): DiskImage;
  /** Every disk that a power cut can leave after the first `count` steps; after all of them by default. */
  cut(count?: number): readonly DiskImage[];
  /** The number of bytes in the last write to a file within the first `count` steps. */
  lengthOf(file: number, count: number): number | undefined;
  /**
   * The disk that the next program gets if this one was ended after the first `count` steps, and the power stayed on.
   * Programs see every step, and nothing more is durable than before. The call `failing` fails for the next program.
   */
  handOver(count?: number, failing?: DiskOptions['failing']): SimulatedDisk;
  /** Adds an event to the log, and returns this disk. */
  note(event: DiskEvent): SimulatedDisk;
  /**
   * The events before step `count` + 1, including those of the disks that this one continues. By default, all events
   * are returned.
   */
  log(count?: number): readonly LogEntry[];
}

export interface DiskOptions {
  /** The initial state of the disk. The default is an empty folder. */
  readonly image?: DiskImage;
  /**
   * The number of the call that fails, counted from 0, or a function that decides for each call whether it fails. A
   * write that fails has written half of its bytes.
   */
  readonly failing?: number | ((call: string) => boolean);
  /** The operations that earlier programs have applied to `image`. */
  readonly earlier?: readonly FileOperation[];
  /** The log of the disk that this one continues. */
  readonly past?: readonly LogEntry[];
}

/**
 * The limits for name changes and for file contents that are not synced. Beyond them, the disk syncs the oldest data by
 * itself, as real disks do.
 */
const NAMES_MAX = 5;
const CONTENTS_MAX = 3;

const FOLDER = '/';
/** The suffix for the text of a call that the disk refused. */
const REFUSED = ': refused';
const pathOf = (name: string): string => {
  if (typeof name === 'string' && /^[^/\0]+$/.test(name) && !/^\.+$/.test(name)) return FOLDER + name;
  throw new Error(`${JSON.stringify(name)} is no name of a file in this folder`);
};

export const createDisk = (options: DiskOptions = {}): SimulatedDisk => {
  const { image: initial = EMPTY, failing, earlier = [], past = [] } = options;
  const view = createView(initial);
  const operations: FileOperation[] = [];
  const steps: string[] = [];
  const calls: string[] = [];
  const entries: LogEntry[] = [];
  let names = 0;
  const contents = new Set<number>();

  const apply = (operation: FileOperation): void => {
    operations.push(operation);
    view.apply(operation);
    if (operation.operation === 'sync folder') names = 0;
    if (operation.operation === 'create' || operation.operation === 'rename') names += 1;
    if (operation.operation === 'write') contents.add(operation.file);
    if (operation.operation === 'sync') contents.delete(operation.file);
    if (names > NAMES_MAX) apply({ operation: 'sync folder', folder: FOLDER });
    const [oldest] = contents;
    if (contents.size > CONTENTS_MAX) apply({ operation: 'sync', file: oldest! });
  };
  for (const operation of earlier) apply(operation);
  /** The number of operations after each step: to create a file and to write it is one step. */
  const ends = [operations.length];
  const done = (step: string, bytes?: Uint8Array): void => {
    steps.push(step);
    ends.push(operations.length);
    disk.note({ on: 'call', text: step, bytes });
  };
  /** Records a call, and returns whether the disk refuses it. */
  const isRefused = (call: string): boolean => {
    const number = calls.push(call) - 1;
    return typeof failing === 'function' ? failing(call) : number === failing;
  };
  const refuse = (code: string, words: string): never => {
    throw Object.assign(new Error(words), { code });
  };
  /** Refuses the newest call, which changes nothing and so is no step. */
  const refuseWhole = (words: string): never => {
    disk.note({ on: 'call', text: calls.at(-1)! + REFUSED });
    return refuse('EIO', words);
  };
  const fileAt = (name: string): number =>
    view.names.get(pathOf(name)) ?? refuse('ENOENT', `there is no file ${name}`);

  const disk: SimulatedDisk = {
    steps,
    calls,
    image(count = steps.length) {
      const then = createView(initial);
      for (const operation of operations.slice(0, ends[count])) then.apply(operation);
      return then;
    },
    cut: (count = steps.length) => imagesOf(initial, operations.slice(0, ends[count])),
    lengthOf(file, count) {
      const isWrite = (each: FileOperation) => each.operation === 'write' && each.file === file;
      const last = operations.slice(0, ends[count]).findLast(isWrite);
      return last?.operation === 'write' ? last.bytes.length : undefined;
    },
    handOver(count = steps.length, failing) {
      const earlier = operations.slice(0, ends[count]);
      return createDisk({ image: initial, earlier, past: disk.log(count), ...(failing !== undefined && { failing }) });
    },
    note(event) {
      entries.push({ event, disk, count: steps.length });
      return disk;
    },
    log: (count = steps.length) => [...past, ...entries.filter((entry) => entry.count <= count)],

    read(name) {
      const file = view.names.get(pathOf(name));
      if (isRefused(`read ${name}`)) refuseWhole(`the disk cannot read ${name}`);
      return file === undefined ? undefined : new Uint8Array(view.contents.get(file)!);
    },
    write(name, bytes) {
      if (!(bytes instanceof Uint8Array)) throw new TypeError('write takes bytes: a Uint8Array');
      const path = pathOf(name);
      const isFull = isRefused(`write ${name}`);
      const taken = new Uint8Array(isFull ? bytes.subarray(0, bytes.length >> 1) : bytes);
      let file = view.names.get(path);
      if (file === undefined) {
        file = view.nextFile();
        apply({ operation: 'create', path, file, mode: 0o600 });
      }
      apply({ operation: 'write', file, position: 0, bytes: taken });
      done(`write ${name}${isFull ? REFUSED : ''}`, isFull ? undefined : taken);
      if (isFull) refuse('ENOSPC', `the disk is full: half of ${name} is written`);
    },
    sync(name) {
      const file = fileAt(name);
      const isBroken = isRefused(`sync ${name}`);
      apply({ operation: isBroken ? 'failed sync' : 'sync', file });
      done(`sync ${name}${isBroken ? REFUSED : ''}`);
      if (isBroken) refuse('EIO', `the disk cannot sync ${name}`);
    },
    rename(from, to) {
      const file = fileAt(from);
      if (isRefused(`rename ${from} ${to}`)) refuseWhole(`the disk cannot rename ${from}`);
      apply({ operation: 'rename', from: pathOf(from), to: pathOf(to), file });
      done(`rename ${from} ${to}`);
    },
    syncFolder() {
      if (isRefused('sync folder')) refuseWhole('the disk cannot sync the folder');
      apply({ operation: 'sync folder', folder: FOLDER });
      done('sync folder');
    },
  };
  return disk;
};
