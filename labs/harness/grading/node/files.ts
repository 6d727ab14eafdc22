/** Implements the grader's file access in Node.js, by reading from the disk. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { ROOT } from '#start/built.mjs';
import type { HostFiles } from '../host.ts';
import { readText } from './source-text.ts';

export const diskFiles: HostFiles = {
  root: ROOT,
  exists: existsSync,
  isFile: (path) => statSync(path, { throwIfNoEntry: false })?.isFile() === true,
  list(folder) {
    try {
      return readdirSync(folder);
    } catch {
      return [];
    }
  },
  realPath: (path) => realpathSync(path),
  readText,
  readAscii(file) {
    try {
      // In UTF-16, every second byte of an ASCII word is zero.
      return readFileSync(file, 'latin1').replaceAll('\0', '');
    } catch {
      return '';
    }
  },
  urlOf: (file) => pathToFileURL(file).href,
};
