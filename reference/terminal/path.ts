/**
 * Interprets the paths that users type on the command line: expands `~`, and detects Windows paths on other systems.
 */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { Fault } from '#contracts/faults.ts';

/** Whether this usage text has a placeholder for a path. */
export const mayBePath = (usage: string): boolean => /\b(?:DIR|FILE|PATH)\b/.test(usage);

/** Matches Windows paths: `.\alice`, `C:\data`, and `C:data`, which is what a shell on Linux makes of `C:\data`. */
const OF_WINDOWS = /^[A-Za-z]:(?!\/\/)|\\/;

/**
 * A typed path for this system. A leading `~` is the home directory: shells leave it as it is between quotes, and on
 * Windows always. Throws Fault `usage` for a path of Windows on another system, where it would name one odd file.
 */
export const typedPath = (typed: string, platform = process.platform): string => {
  if (/^~(?:[/\\]|$)/.test(typed)) return `${homedir()}${typed.slice(1)}`;
  if (platform === 'win32' || !OF_WINDOWS.test(typed) || existsSync(typed)) return typed;
  const meant = typed.replaceAll('\\', '/');
  const hint = /^[A-Za-z]:/.test(typed)
    ? 'use a path such as ./data or /home/me/data'
    : `type ${meant}`;
  throw new Fault(
    'usage',
    `${typed} is a path of Windows, and this system has "/" between folders: ${hint}`,
  );
};
