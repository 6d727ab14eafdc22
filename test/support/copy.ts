/** Copies files and folders, on every system. */
import { cpSync, type CopySyncOptions } from 'node:fs';

/**
 * Copies a file, or a folder with all that is in it. Without a filter, some versions of Node.js 22 and 24 on Windows
 * copy nothing if a path has a letter such as ü: https://github.com/nodejs/node/issues/61878
 */
export const copyAll = (from: string, to: string, options: CopySyncOptions = {}): void =>
  cpSync(from, to, { recursive: true, filter: () => true, ...options });
