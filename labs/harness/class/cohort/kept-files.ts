/**
 * Keeps a copy of the graded files in each student's folder of the class report. With this copy, `npm run lab`
 * reproduces the result.
 */
import { createHash } from 'node:crypto';
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { allLabs } from '#labs/catalog.ts';
import { keepSeed, SEED_FILE } from '../../context/seed.ts';
import type { Grade, Submission } from '../document.ts';
import { isStub } from '../submissions/stubs.ts';
import { seedAsked, type Terms } from './terms.ts';

const hashOf = (text: string | Buffer): string => createHash('sha256').update(text).digest('hex');

/**
 * Removes the copy that an earlier run made. Throws Fault `usage` if the teacher has changed a file of it.
 *
 * @param graded The files of that run's result, and those of each version in this run.
 */
export const removeKept = (folder: string, graded: readonly Submission['files'][]): void => {
  const known = new Set(graded.flatMap((files) => Object.values(files)));
  const labs = allLabs().filter(({ name }) => existsSync(path.join(folder, name)));
  for (const lab of labs) {
    const copy = path.join(folder, lab.name);
    const isKnown = (hash: string): boolean =>
      known.has(hash) || lab.files.some((file) => isStub(lab, file, hash));
    const changed = readdirSync(copy, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile() && ![SEED_FILE, '.DS_Store'].includes(entry.name))
      .map((entry) => path.join(entry.parentPath, entry.name))
      .find((file) => !isKnown(hashOf(readFileSync(file))));
    if (changed !== undefined) {
      throw new Fault(
        'usage',
        `${changed} is not as it was graded, and would be replaced: move it away, or delete it`,
      );
    }
    rmSync(copy, { recursive: true });
  }
};

/** Copies each lab that the folder lacks, with the seed of the questions that were asked. */
export const keepFiles = (folder: string, grade: Grade, terms: Terms): void => {
  for (const [place, lab] of terms.labs.entries()) {
    const [from, to] = [terms.folderOf(lab), path.join(folder, lab.name)];
    if (from === undefined || existsSync(to)) continue;
    cpSync(from, to, { recursive: true, filter: (file) => file !== path.join(from, SEED_FILE) });
    keepSeed(to, seedAsked(grade, terms, place)!, printWarning);
  }
};
