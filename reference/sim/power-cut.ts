/**
 * Computes the states in which a power cut can leave a disk. The simulated file system (`files.ts`) and lab 10
 * (snapshots and crash consistency) use it.
 *
 * The fault model is that of Pillai and others, "All File Systems Are Not Created Equal" (OSDI 2014):
 *
 *   names      each creation, rename, link and removal since the last sync of the folder is on the disk
 *              or not, independently of the others; a rename is atomic
 *   bytes      a write that was not synced leaves nothing, a part, all, or as many zeros; one such part ends
 *              after the first byte that changes, so that a new number can stand before an old text
 *   synced     everything that was synced is on the disk
 *
 * After a sync that failed, the system may have dropped what was not written (Rebello and others, "Can Applications
 * Recover from fsync Failures?", 2020): a later sync that works does not bring it back.
 *
 * `imagesOf` lists all these states for a moment of a run, so a test can go through every one. The list doubles with
 * each unsynced name, so a program that rarely syncs must be tested in short runs.
 */
import assert from 'node:assert/strict';
import { dirname } from 'node:path';

/** What a disk holds: which name stands for which file, and what is in it. */
export interface DiskImage {
  readonly names: ReadonlyMap<string, number>;
  readonly contents: ReadonlyMap<number, Uint8Array>;
}

/** Something that changed the disk; `file` is the number of the file that it happened to. */
export type FileOperation =
  | {
      readonly operation: 'create';
      readonly path: string;
      readonly file: number;
      readonly mode: number;
    }
  | {
      readonly operation: 'write';
      readonly file: number;
      readonly position: number;
      readonly bytes: Uint8Array;
    }
  | { readonly operation: 'sync' | 'failed sync'; readonly file: number }
  | {
      readonly operation: 'rename' | 'link';
      readonly from: string;
      readonly to: string;
      readonly file: number;
    }
  | { readonly operation: 'remove'; readonly path: string; readonly file: number }
  | { readonly operation: 'sync folder'; readonly folder: string };

/** A disk on which nothing was ever written. */
export const EMPTY: DiskImage = { names: new Map(), contents: new Map() };
const NOTHING = new Uint8Array();
/** The limit for unsynced changes of names. 12 give 4 096 images, multiplied by the variants of the files' contents. */
const UNSYNCED_NAMES_MAX = 12;

/** Applies an operation to the table of names. */
const applyName = (names: Map<string, number>, operation: FileOperation): void => {
  switch (operation.operation) {
    case 'create':
      names.set(operation.path, operation.file);
      return;
    case 'link':
      names.set(operation.to, operation.file);
      return;
    case 'rename':
      if (names.get(operation.from) === operation.file) names.delete(operation.from);
      names.set(operation.to, operation.file);
      return;
    case 'remove':
      if (names.get(operation.path) === operation.file) names.delete(operation.path);
      return;
    case 'write':
    case 'sync':
    case 'failed sync':
    case 'sync folder':
  }
};

const overwritten = (before: Uint8Array, position: number, bytes: Uint8Array): Uint8Array => {
  const after = new Uint8Array(Math.max(before.length, position + bytes.length));
  after.set(before);
  after.set(bytes, position);
  return after;
};

/** The disk as programs see it while it has power: every operation takes effect at once. */
export const createView = (initial: DiskImage) => {
  const names = new Map(initial.names);
  const contents = new Map(initial.contents);
  return {
    names: names as ReadonlyMap<string, number>,
    contents: contents as ReadonlyMap<number, Uint8Array>,
    /** The number of a file that is created next. */
    nextFile: () => Math.max(0, ...contents.keys()) + 1,
    apply(operation: FileOperation): void {
      applyName(names, operation);
      if (operation.operation === 'create') contents.set(operation.file, NOTHING);
      if (operation.operation === 'write') {
        const { file, position, bytes } = operation;
        contents.set(file, overwritten(contents.get(file) ?? NOTHING, position, bytes));
      }
    },
  };
};

const folderOf = (operation: FileOperation): string | undefined => {
  if ('path' in operation) return dirname(operation.path);
  return 'to' in operation ? dirname(operation.to) : undefined;
};

/** All images that the disk may hold after these operations and a power cut. */
export const imagesOf = (initial: DiskImage, operations: readonly FileOperation[]): DiskImage[] => {
  const durable = new Map(initial.names);
  let unsynced: FileOperation[] = [];
  for (const operation of operations) {
    if (operation.operation === 'sync folder') {
      const isHere = (each: FileOperation): boolean => folderOf(each) === operation.folder;
      for (const each of unsynced.filter(isHere)) applyName(durable, each);
      unsynced = unsynced.filter((each) => !isHere(each));
    } else if (folderOf(operation) !== undefined) {
      unsynced.push(operation);
    }
  }
  assert(unsynced.length <= UNSYNCED_NAMES_MAX, `${unsynced.length} names without a sync`);

  const possible = new Map<number, readonly Uint8Array[]>();
  const contentsOf = (file: number): readonly Uint8Array[] =>
    possible.getOrInsertComputed(file, () => contentsAfter(initial, operations, file));
  const images: DiskImage[] = [];
  for (let choice = 0; choice < 2 ** unsynced.length; choice++) {
    const names = new Map(durable);
    unsynced.forEach((operation, index) => {
      if ((choice & (1 << index)) !== 0) applyName(names, operation);
    });
    let variants: Map<number, Uint8Array>[] = [new Map()];
    for (const file of new Set(names.values())) {
      variants = variants.flatMap((variant) =>
        contentsOf(file).map((bytes) => new Map(variant).set(file, bytes)),
      );
    }
    for (const contents of variants) images.push({ names, contents });
  }
  return images;
};

/** The possible contents of one file: the synced bytes, and of a later write nothing, a part, zeros or all. */
const contentsAfter = (
  initial: DiskImage,
  operations: readonly FileOperation[],
  file: number,
): Uint8Array[] => {
  /** The possible contents without the later writes. There is more than one only after a failed sync. */
  let settled = [initial.contents.get(file) ?? NOTHING];
  let writes: Written[] = [];
  const possible = (): Uint8Array[] => settled.flatMap((before) => partsOf(before, writes));
  for (const each of operations) {
    if (!('file' in each) || each.file !== file) continue;
    if (each.operation === 'write') writes.push(each);
    if (each.operation === 'sync') {
      settled = distinct(settled.map((before) => writes.reduce(write, before)));
    }
    if (each.operation === 'failed sync') settled = distinct(possible());
    if (each.operation === 'sync' || each.operation === 'failed sync') writes = [];
  }
  return possible();
};

type Written = { readonly position: number; readonly bytes: Uint8Array };

const write = (before: Uint8Array, { position, bytes }: Written): Uint8Array =>
  overwritten(before, position, bytes);

/** The contents that a file can have after writes without a sync. */
const partsOf = (before: Uint8Array, writes: readonly Written[]): Uint8Array[] => {
  let whole = before;
  const possible = [whole];
  for (const { position, bytes } of writes) {
    const changed = bytes.findIndex((byte, index) => byte !== whole[position + index]) + 1;
    for (const length of new Set([1, changed || 1, bytes.length >> 1, bytes.length - 1])) {
      possible.push(overwritten(whole, position, bytes.subarray(0, length)));
    }
    possible.push(overwritten(whole, position, new Uint8Array(bytes.length)));
    whole = overwritten(whole, position, bytes);
    possible.push(whole);
  }
  return possible;
};

const distinct = (all: readonly Uint8Array[]): Uint8Array[] => [
  ...new Map(all.map((bytes) => [Buffer.from(bytes).toString('latin1'), bytes])).values(),
];
