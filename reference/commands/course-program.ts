/**
 * Loads code of `labs/` for a command that runs a learner's layers. It is loaded by its path, so that the other
 * commands do not need it.
 */
import { pathToFileURL } from 'node:url';

/** Imports the file, or its script in the package. `file` is a path from the root of the kit. */
export const importProgram = async <Exports>(file: string): Promise<Exports> => {
  const { wordsToRun } = await import('#start/built.mjs');
  const words = wordsToRun(file);
  return (await import(pathToFileURL(words.at(-1)!).href)) as Exports;
};
