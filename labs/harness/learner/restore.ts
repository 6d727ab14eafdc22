/**
 * Fills in the missing files of a learner's lab folder. They come from the place where the kit's first release kept the
 * learner's work, or else from the stub.
 */
import { existsSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import { isWorkLeft, moveWork } from '../context/earlier.ts';
import { copyFiles, filesIn, isSameFile, isStubIn, removeFiles } from '../context/folder.ts';
import { EXAMPLE_TEST, isTestFile } from '../context/own-tests.ts';
import { shown, type Places } from '../context/places.ts';
import { SEED_FILE } from '../context/seed.ts';
import { diskFiles } from '../grading/node/files.ts';
import { SCHEDULES_FILE } from '../world/schedules-file.ts';
import { findExact, findSpelled } from '../grading/spelling.ts';
import { missingTools } from '../context/tools.ts';

/** Files besides tests that a reset leaves alone: the seed of the questions, and the learner's own schedules. */
export const STAYS: readonly string[] = [SEED_FILE, SCHEDULES_FILE];

/** The files that a reset replaces. */
export const replaceable = (folder: string): string[] =>
  filesIn(folder).filter((name) => !STAYS.includes(name) && !isTestFile(name));

/** Whether the learner has written nothing: each file is the stub's. `isStub` may accept earlier stubs too. */
export const isUntouched = ({ learners, stub }: Places, lab: Lab, isStub = isSameFile): boolean =>
  replaceable(learners(lab)).every((name) => isStub(learners(lab), stub(lab), name));

/** Moves work that was begun with the first release to the learner's folder. Returns a line about it, if any. */
export const takeOver = (places: Places, lab: Lab): string | undefined => {
  if (!isWorkLeft(places, lab) || !isUntouched(places, lab, isStubIn)) return undefined;
  const folder = places.learners(lab);
  removeFiles(folder, replaceable(folder));
  return moveWork(places, lab);
};

/** The example test imports vitest. In a project without that package, an editor would show it as an error. */
export const offersExample = ({ stub }: Places, lab: Lab): boolean =>
  existsSync(join(stub(lab), EXAMPLE_TEST)) && missingTools(['vitest']) === undefined;

/** Whether there is an example test to give, and the learner has no file of that name. */
export const lacksExample = (places: Places, lab: Lab): boolean =>
  offersExample(places, lab) && !existsSync(join(places.learners(lab), EXAMPLE_TEST));

/**
 * Renames a file such as `Clock.ts` to `clock.ts`, the name under which a teacher grades it. Returns a line about it,
 * if any.
 */
const fixLetterCase = (places: Places, lab: Lab): string | undefined => {
  const folder = places.learners(lab);
  const renamed: string[] = [];
  for (const name of lab.files) {
    const found = findSpelled(diskFiles, folder, name);
    if (found === undefined || findExact(diskFiles, folder, name) !== undefined) continue;
    renameSync(found, join(folder, name));
    renamed.push(`${basename(found)} to ${name}`);
  }
  return renamed.length > 0 ? `${shown(places, folder)}: renamed ${renamed.join(', ')}` : undefined;
};

/** Copies the stub's version of each file that the learner lacks. Returns a line about it, if anything was changed. */
export const restoreMissing = (places: Places, lab: Lab): string | undefined => {
  const folder = places.learners(lab);
  const moved = takeOver(places, lab) ?? fixLetterCase(places, lab);
  const missing = lab.files.filter((name) => !existsSync(join(folder, name)));
  if (missing.length === 0) return moved;
  const all = missing.length === lab.files.length;
  if (all && lacksExample(places, lab)) missing.push(EXAMPLE_TEST);
  copyFiles(places.stub(lab), folder, missing);
  if (moved !== undefined) return moved;
  return all
    ? `${shown(places, folder)} created with the starter files: ${missing.join(', ')}`
    : `${shown(places, folder)} had no ${missing.join(', ')}: restored from the stub`;
};
