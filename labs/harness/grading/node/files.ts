/** Implements the grader's file access in Node.js, by reading from the disk. */
import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { decodeText } from '#reference/host/text-encoding.ts';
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
  readTextOrEmpty(file) {
    try {
      return decodeText(readFileSync(file));
    } catch {
      return '';
    }
  },
  urlOf: (file) => pathToFileURL(file).href,
};
