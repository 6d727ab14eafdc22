/**
 * Reads and writes `seed.txt` in a learner's folder. It has the seed of the questions that `answers.ts` answers, and
 * the seed of the random inputs follows from that. The file travels with the code, so the same folder gets the same
 * points on every machine.
 */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import { decodeText } from '#reference/host/text-encoding.ts';
import { isOfClass, SEED_FILE, seedInText, seedText } from './seed-rules.ts';

export { SEED_FILE, seedFor } from './seed-rules.ts';

/**
 * The seed in that folder: the first word of the file, whatever an editor did to line ends, letters or
 * encoding. undefined: there is none.
 */
export const seedIn = (folder: string): string | undefined => {
  const path = join(folder, SEED_FILE);
  return existsSync(path) ? seedInText(decodeText(readFileSync(path))) : undefined;
};

/**
 * Writes the seed if the folder has none, or notes in one line that it cannot. The seed of a student in a class
 * replaces any other, and the file then names the old seed in a further line.
 */
export const keepSeed = (folder: string, seed: string, note: (line: string) => void): void => {
  const before = seedIn(folder);
  if (before === seed || (before !== undefined && !isOfClass(seed))) return;
  const earlier =
    before === undefined ? '' : `The questions before these had the seed ${before}.\n`;
  try {
    writeFileSync(join(folder, SEED_FILE), seedText(seed) + earlier);
  } catch (error) {
    note(`${SEED_FILE} cannot be written: ${messageOf(error)}`);
  }
};
