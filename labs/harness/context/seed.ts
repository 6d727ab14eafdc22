/**
 * A learner's seeds. `seed.txt` in their folder has the seed of the questions that `answers.ts` answers, and the seed
 * of the random inputs follows from it. The file travels with the code, so the same folder gets the same points on
 * every machine.
 */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import { isOfClass } from './class-file.ts';

export const SEED_FILE = 'seed.txt';

const SENTENCE =
  'is the seed of the questions in answers.ts. Keep this file with your code: without it, another computer asks other questions.';

/**
 * The seed in that folder: the first word of the file, whatever an editor did to line ends, letters or
 * encoding. undefined: there is none.
 */
export const seedIn = (folder: string): string | undefined => {
  const path = join(folder, SEED_FILE);
  if (!existsSync(path)) return undefined;
  // Byte by byte: a byte-order mark has no letter, and the second bytes of UTF-16 are zeros.
  const text = readFileSync(path, 'latin1').replaceAll('\0', '');
  return /[0-9a-z]+/i.exec(text)?.[0].toLowerCase();
};

/**
 * Writes the seed where there is none, or says in one line that it cannot. The seed of a student in a class takes the
 * place of any other, which stays readable below.
 */
export const keepSeed = (folder: string, seed: string, note: (line: string) => void): void => {
  const before = seedIn(folder);
  if (before === seed || (before !== undefined && !isOfClass(seed))) return;
  const earlier =
    before === undefined ? '' : `The questions before these had the seed ${before}.\n`;
  try {
    writeFileSync(join(folder, SEED_FILE), `${seed} ${SENTENCE}\n${earlier}`);
  } catch (error) {
    note(`${SEED_FILE} cannot be written: ${messageOf(error)}`);
  }
};

const SEED_DIGITS = 6;

/** The seed of a lab's random inputs for a learner: the same code gets the same verdict every time. */
export const seedFor = (ownSeed: string, lab: Lab): string =>
  createHash('sha256').update(`${ownSeed} ${lab.name}`).digest('hex').slice(0, SEED_DIGITS);
