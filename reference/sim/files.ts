/**
 * A simulated file system for tests of crash consistency. Its disk can lose power at any moment. What is left then can
 * differ from what programs saw, and several results are possible.
 *
 * The fault model is that of `power-cut.ts`. `imagesAfter` lists all possible disk images for a moment of a run, so a
 * test can go through every one.
 *
 * `failAt` injects an I/O error. An operation that fails does nothing, except that a write may have written a part, and
 * that a sync may have lost what was written. If only the process dies (SIGKILL), the result is the image that has all
 * names and bytes.
 */
import assert from 'node:assert/strict';
import { dirname } from 'node:path';
import type { Files, NewFile, OldFile } from '#contracts/files.ts';
import { createView, EMPTY, imagesOf, type DiskImage, type FileOperation } from './power-cut.ts';

export type { DiskImage, FileOperation } from './power-cut.ts';

/** Every call of the contract, those that change nothing included. */
export type FileCall = keyof Files | keyof NewFile | keyof OldFile;

export interface SimulatedFilesOptions {
  /** The initial content of the disk. By default it is empty. */
  readonly image?: DiskImage;
  /** The most bytes that one write accepts. By default there is no limit. */
  readonly writeBytesMax?: number;
}

export interface SimulatedFiles extends Files {
  /** The operations that have changed the disk so far. */
  readonly operations: readonly FileOperation[];
  /** All calls so far, including those that failed. */
  readonly calls: readonly FileCall[];
  /** What programs see now. */
  image(): DiskImage;
  /** The possible images of the disk after a crash that comes right after the first `count` operations. */
  imagesAfter(count: number): readonly DiskImage[];
  /** Makes the call with this number fail with this code. A write first writes `taken` bytes, by default none. */
  failAt(call: number, code: string, taken?: number): void;
}

const NOTHING = new Uint8Array();

/** On Windows, `join` writes backslashes. This disk takes both separators on every system, and keeps slashes. */
const slashed = (path: string): string => path.replaceAll('\\', '/');

export const createFiles = (options: SimulatedFilesOptions = {}): SimulatedFiles => {
  const { image: initial = EMPTY, writeBytesMax = Number.MAX_SAFE_INTEGER } = options;
  const view = createView(initial);
  const { names, contents } = view;
  const operations: FileOperation[] = [];
  const calls: FileCall[] = [];
  const failures = new Map<number, { readonly code: string; readonly taken: number }>();

  const fail = (code: string, path: string): never => {
    throw Object.assign(new Error(`${code}: simulated, ${path}`), { code });
  };
  /** Records a call, and throws if `failAt` has chosen it. */
  const called = (call: FileCall, path: string): void => {
    const failure = failures.get(calls.push(call) - 1);
    if (failure) fail(failure.code, path);
  };
  const fileAt = (path: string): number => names.get(slashed(path)) ?? fail('ENOENT', path);
  const apply = (operation: FileOperation): void => {
    operations.push(operation);
    view.apply(operation);
  };

  const handle = (file: number, path: string): NewFile => ({
    async write(bytes, position) {
      const failure = failures.get(calls.length);
      const takenMax = Math.min(failure?.taken ?? bytes.length, writeBytesMax);
      const taken = new Uint8Array(bytes.subarray(0, takenMax)); // A real write copies the bytes too.
      if (taken.length > 0) apply({ operation: 'write', file, position, bytes: taken });
      called('write', path);
      return taken.length;
    },
    async sync() {
      try {
        called('sync', path);
      } catch (error) {
        apply({ operation: 'failed sync', file });
        throw error;
      }
      apply({ operation: 'sync', file });
    },
    async close() {
      called('close', path);
    },
  });

  return {
    operations,
    calls,
    image: () => ({ names: new Map(names), contents: new Map(contents) }),
    imagesAfter: (count) => imagesOf(initial, operations.slice(0, count)),
    failAt(call, code, taken = 0) {
      assert(call >= calls.length, `call ${call} is over: ${calls.length} were made`);
      failures.set(call, { code, taken });
    },

    async read(path, bytesMax) {
      called('read', path);
      const bytes = contents.get(fileAt(path)) ?? NOTHING;
      if (bytes.length > bytesMax) throw new Error(`it has ${bytes.length} bytes`);
      return new Uint8Array(bytes);
    },
    async list(folder) {
      called('list', folder);
      return [...names.keys()]
        .filter((path) => dirname(path) === slashed(folder))
        .map((path) => path.slice(folder.length + 1));
    },
    async create(path, mode) {
      called('create', path);
      if (names.has(slashed(path))) fail('EEXIST', path);
      const file = view.nextFile();
      apply({ operation: 'create', path: slashed(path), file, mode });
      return handle(file, path);
    },
    async reopen(path) {
      called('reopen', path);
      const file = fileAt(path);
      return {
        async writeDurably(bytes, position) {
          apply({ operation: 'write', file, position, bytes: new Uint8Array(bytes) });
          called('writeDurably', path);
          apply({ operation: 'sync', file });
        },
        close: async () => called('close', path),
      };
    },
    async stamp(path) {
      called('stamp', path);
      // This disk keeps no change times, so `changed` repeats the inode, also after a write. That is enough for
      // `host/acknowledged-file.ts`, which reads `changed` only from a file that is never written.
      return { inode: String(fileAt(path)), changed: String(fileAt(path)) };
    },
    async rename(from, to) {
      called('rename', from);
      apply({ operation: 'rename', from: slashed(from), to: slashed(to), file: fileAt(from) });
    },
    async link(from, to) {
      called('link', from);
      if (names.has(slashed(to))) fail('EEXIST', to);
      apply({ operation: 'link', from: slashed(from), to: slashed(to), file: fileAt(from) });
    },
    async remove(path) {
      called('remove', path);
      apply({ operation: 'remove', path: slashed(path), file: fileAt(path) });
    },
    async syncFolder(folder) {
      called('syncFolder', folder);
      apply({ operation: 'sync folder', folder: slashed(folder) });
    },
  };
};
