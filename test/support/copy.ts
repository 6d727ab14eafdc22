/** Copies files and folders. */
import { cpSync, type CopySyncOptions } from 'node:fs';

/** Copies a file, or a folder with all that is in it. */
export const copyAll = (from: string, to: string, options: CopySyncOptions = {}): void =>
  cpSync(from, to, { recursive: true, ...options });
