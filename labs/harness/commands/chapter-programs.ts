/**
 * Copies the example programs of the chapters into the learner's `modules/run/`, and keeps the copies running after an
 * upgrade. A clone already has the programs there.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fitted } from '#reference/terminal/fitted.ts';
import { copyFiles } from '../context/folder.ts';
import { shown, type Places } from '../context/places.ts';
import { updateImports } from './moved-imports.ts';

const PROGRAMS = 'modules/run';

/**
 * Whether programs and editors can find the kit from this folder. The `package.json` of a course folder or a clone maps
 * imports with `#` to the kit's files.
 */
const findsKit = (folder: string): boolean => {
  const manifest = join(folder, 'package.json');
  return existsSync(manifest) && /"#(?:\*|checkpoint)"\s*:/.test(readFileSync(manifest, 'utf8'));
};

const namesIn = (folder: string): readonly string[] =>
  existsSync(folder) ? readdirSync(folder) : [];

/** Adds the programs that are missing. In the others, it changes only imports of moved files. `note` is told both. */
export const addPrograms = (places: Places, note: (line: string) => void): void => {
  const { root, course, state } = places;
  if (!findsKit(course)) {
    // The advice is printed only until a command has made the state folder, which the first one usually does.
    if (!existsSync(state)) {
      note('To have the kit in your editor too, make a course folder:');
      note('npx murmuration-kit new my-course');
    }
    return;
  }
  const [from, to] = [join(root, PROGRAMS), join(course, PROGRAMS)];
  updateImports(places, to, note);
  const there = namesIn(to);
  const missing = namesIn(from).filter((name) => !there.includes(name));
  if (missing.length === 0) return;
  const folder = shown(places, to);
  try {
    copyFiles(from, to, missing);
    const news =
      there.length === 0
        ? `${folder} created with the example programs of the chapters, for you to run and change`
        : `added to ${folder}: ${missing.join(', ')}`;
    for (const line of fitted([news])) note(line);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // EEXIST means that another command has just added the programs.
    if (code !== 'EEXIST') note(`${folder} cannot have the programs of the chapters (${code})`);
  }
};
