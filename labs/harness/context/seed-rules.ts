/**
 * Derives and recognises the seeds of a learner's questions and random inputs, and defines the text of `seed.txt`. This
 * file does no I/O, because a browser needs it too.
 */
import { createHash, createHmac } from 'node:crypto';
import type { Lab } from '#labs/catalog.ts';

/** The number of digits in a student's seed. A seed that a learner's computer draws has 12. */
const CLASS_SEED_DIGITS = 16;

/** Whether a seed of questions follows from a class and a name. */
export const isOfClass = (ownSeed: string): boolean =>
  ownSeed.length === CLASS_SEED_DIGITS && /^[0-9a-f]+$/.test(ownSeed);

/**
 * Normalises a name for comparison, so that the encoding of accents, letter case and extra spaces make no difference.
 */
export const normalName = (name: string): string =>
  name.normalize('NFKC').trim().replaceAll(/\s+/g, ' ').toLowerCase();

/** The seed of a student's questions. */
export const questionsSeed = ({ seed }: { readonly seed: string }, name: string): string =>
  createHmac('sha256', seed)
    .update(JSON.stringify(['murmuration/questions/1', normalName(name)]))
    .digest('hex')
    .slice(0, CLASS_SEED_DIGITS);

const SEED_DIGITS = 6;

/** The seed of a lab's random inputs for a learner: the same code gets the same verdict every time. */
export const seedFor = (ownSeed: string, lab: Pick<Lab, 'name'>): string =>
  createHash('sha256').update(`${ownSeed} ${lab.name}`).digest('hex').slice(0, SEED_DIGITS);

export const SEED_FILE = 'seed.txt';

/** Returns the text of `seed.txt`. */
export const seedText = (seed: string): string =>
  `${seed} is the seed of the questions in answers.ts. Keep this file with your code: without it, another computer asks other questions.\n`;

/** Returns the first word of `seed.txt`, if it has one. */
export const seedInText = (text: string): string | undefined =>
  /[0-9a-z]+/i.exec(text)?.[0].toLowerCase();
