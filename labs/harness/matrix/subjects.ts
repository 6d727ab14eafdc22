/**
 * Finds the programs of a lab that `npm run matrix` grades: stub, solution, reference, wheats and mutants.
 *
 * A wheat is a correct program that is built differently from the solution. Its folder holds only the files that
 * differ, and these import the others from the solution's folder: `../../log.ts`.
 */
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Lab } from '#labs/catalog.ts';
import type { Mutant, Mutants } from './mutant.ts';
import { ROOT } from '#start/built.mjs';

/** Where the solution of a lab is. */
export const solutionOf = ({ name }: Lab): string => path.join(ROOT, 'solutions', name);

/** Where the stub of a lab is. */
export const stubOf = ({ name }: Lab): string => path.join(ROOT, 'labs', name, 'stub');

/** Loads the file of mutants of a lab. A teacher's lab may have none. */
export const loadMutants = async ({ name }: Lab): Promise<Mutants> => {
  const file = path.join(ROOT, 'solutions', name, 'mutants/mutants.ts');
  return existsSync(file) ? ((await import(pathToFileURL(file).href)) as Mutants) : { mutants: [] };
};

/** The mutants of a lab, in the order in which their checks come. */
export const mutantsOf = async (lab: Lab): Promise<readonly Mutant[]> =>
  (await loadMutants(lab)).mutants;

const wheatsFolder = (lab: Lab): string => path.join(solutionOf(lab), 'wheats');

/** The names of the wheats of a lab. */
export const wheatsOf = (lab: Lab): readonly string[] =>
  existsSync(wheatsFolder(lab)) ? readdirSync(wheatsFolder(lab)).sort() : [];

/** The files that a wheat has in its own folder. */
export const filesOfWheat = (lab: Lab, wheat: string): readonly string[] =>
  readdirSync(path.join(wheatsFolder(lab), wheat));

/** Assembles a wheat in a temporary folder, calls `use` with that folder, and deletes it afterwards. */
export const withWheat = async <Value>(
  lab: Lab,
  wheat: string,
  use: (folder: string) => Promise<Value>,
): Promise<Value> => {
  // The real path is needed, because a temporary folder may be reached through a symbolic link.
  const folder = realpathSync(mkdtempSync(path.join(tmpdir(), 'wheat-')));
  try {
    for (const file of lab.files) {
      cpSync(path.join(solutionOf(lab), file), path.join(folder, file));
    }
    for (const file of filesOfWheat(lab, wheat)) {
      const text = readFileSync(path.join(wheatsFolder(lab), wheat, file), 'utf8');
      // The assembled files are all in one folder, as a learner's are.
      writeFileSync(path.join(folder, file), text.replaceAll("from '../../", "from './"));
    }
    return await use(folder);
  } finally {
    rmSync(folder, { recursive: true });
  }
};
