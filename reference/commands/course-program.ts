/**
 * Loads code of `labs/` for a command that runs a learner's layers. That code is built as a separate program, so that
 * the other commands neither build nor need it.
 */
import { pathToFileURL } from 'node:url';

/** Builds the file if that is needed, and imports it. `file` is a path from the root of the kit. */
export const importProgram = async <Exports>(file: string): Promise<Exports> => {
  const { wordsToRun } = await import('#start/built.mjs');
  const words = await wordsToRun(file);
  if (words[0] === '--import') await import(words[1]!);
  return (await import(pathToFileURL(words.at(-1)!).href)) as Exports;
};
