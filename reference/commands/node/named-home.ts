/**
 * Finds the data directory (the `Home`) that the user named in a `node` command. Released versions resolved its path
 * from the project's root, wherever a command was typed. So a directory there is used if the working folder has none.
 */
import { existsSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { directoryNamed, homeAt, type Home } from '#reference/daemon/home/home.ts';
import { quoted } from '#reference/terminal/text.ts';
import { fromRoot } from '#start/working-folder.mjs';
import { printError } from '#reference/terminal/print.ts';

/** With these commands, the user may mean to make a new data directory. */
const MAKERS = ['init', 'join'];

/** The data directory for a command. Prints a line on standard error if it uses the one in the project's root. */
export const homeNamed = (command: string, asked: string | undefined): Home => {
  const home = homeAt(asked);
  // `restore` makes a new directory, and overwrites none.
  if (command === 'restore' || [home.keyPath, home.restoringPath].some(existsSync)) return home;
  const typed = directoryNamed(asked);
  const key = fromRoot(join(typed, 'key.json'));
  if (key === undefined) return home;
  const found = dirname(key);
  const name = quoted(relative('.', found));
  printError(`This folder has no ${typed}. Using the one in the project's root: data ${name}`);
  if (MAKERS.includes(command)) {
    printError(`For a new one in this folder: data ${quoted(home.directory)}`);
  }
  return homeAt(found);
};
