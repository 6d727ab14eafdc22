/** Builds the `node backup` command line that other commands suggest to the user. */
import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import { quoted } from '#reference/terminal/text.ts';

/**
 * The command that copies a data directory into the working folder. It names a new file, because `backup` may refuse
 * to replace one. Git ignores that name in a clone and in a course folder.
 */
export const backingUp = (directory: string): string => {
  const stem = /[\p{L}\p{N}][\p{L}\p{N}_-]*/u.exec(basename(directory))?.[0] ?? 'node';
  let file = `${stem}.backup`;
  for (let number = 2; existsSync(file); number++) file = `${stem}-${number}.backup`;
  return `npm run node backup ${quoted(file)} data ${quoted(directory)}`;
};
