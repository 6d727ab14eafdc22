/**
 * Implements the `Disk` of lab 10 (snapshot) as one folder of the real file system. The lab's adapter uses it in a real
 * node.
 */
import { closeSync, constants, fsyncSync, mkdirSync, openSync, readFileSync, writeSync } from 'node:fs';
import path from 'node:path';
import { platform } from 'node:process';
import { renameSync } from '#start/busy-files.mjs';
import type { Disk } from './given.ts';

/** Does something with an open file, and closes it. */
const withOpen = (file: string, flags: number, act: (opened: number) => void): void => {
  const opened = openSync(file, flags, 0o600);
  try {
    act(opened);
  } finally {
    closeSync(opened);
  }
};

const writeAll = (opened: number, bytes: Uint8Array, from: number, to: number): void => {
  for (let place = from; place < to;) place += writeSync(opened, bytes, place, to - place, place);
};

const syncNames = (folder: string): void => {
  if (platform === 'win32') return; // Windows cannot open a folder, and NTFS journals changes of names.
  withOpen(folder, constants.O_RDONLY, fsyncSync);
};

/**
 * Opens a folder as a `Disk`, and creates it if it is missing. `changing` is called for each call that changes
 * something: before a sync or a rename, and in the middle of a write.
 */
export const openFolder = (folder: string, changing: (call: string) => void): Disk => {
  if (mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined) {
    syncNames(path.dirname(folder));
  }
  const at = (name: string): string => {
    if (path.basename(name) === name && !/^\.*$/.test(name)) return path.join(folder, name);
    throw new Error(`${JSON.stringify(name)} is no name of a file in this folder`);
  };
  return {
    read(name) {
      try {
        return new Uint8Array(readFileSync(at(name)));
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
        throw error;
      }
    },
    write(name, bytes) {
      const half = bytes.length >> 1;
      withOpen(at(name), constants.O_WRONLY | constants.O_CREAT, (opened) => {
        writeAll(opened, bytes, 0, half);
        changing(`write ${name}`);
        writeAll(opened, bytes, half, bytes.length);
      });
    },
    sync(name) {
      changing(`sync ${name}`);
      withOpen(at(name), constants.O_RDWR, fsyncSync);
    },
    rename(from, to) {
      changing(`rename ${from} ${to}`);
      renameSync(at(from), at(to));
    },
    syncFolder() {
      changing('sync folder');
      syncNames(folder);
    },
  };
};
