/**
 * The actions of `npm run lab` that change a learner's files: adding missing files, `reset` and `undo`.
 *
 * Nothing is ever destroyed. Before a file is replaced, the whole folder is copied to a new folder in the attic, which
 * is the backup area in the state folder. A learner's tests are never replaced or removed.
 */
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { makeStateFolder } from '#reference/host/state-folder.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { isWorkLeft, moveLeft } from '../context/earlier.ts';
import { copyFiles, filesIn, removeFiles } from '../context/folder.ts';
import { counted, hanging, nextLine } from '../context/layout.ts';
import { EXAMPLE_TEST, isTestFile } from '../context/own-tests.ts';
import { shown, type Places } from '../context/places.ts';
import { keepSeed, seedIn } from '../context/seed.ts';
import type { LabProgress } from '../context/state.ts';
import {
  isUntouched,
  lacksExample,
  offersExample,
  replaceable,
  restoreMissing,
  STAYS,
  takeOver,
} from '../learner/restore.ts';

/** Makes the files for the answers to these questions. A learner may answer and commit them before any grading. */
export const keepQuestions = (
  lab: Lab,
  ownSeed: string,
  { places, note }: CommandContext,
): void => {
  try {
    if (!existsSync(places.learners(lab))) note(restoreMissing(places, lab)!);
  } catch {
    // The questions can still be shown if the folder cannot be written.
    return;
  }
  if (seedIn(places.learners(lab)) === undefined) keepSeed(places.learners(lab), ownSeed, note);
};

/**
 * Adds the example test to a folder that was begun without it. It does so once, so an example that the learner deletes
 * stays away. A new folder gets it from `restoreMissing`.
 */
export const addExample = (lab: Lab, { places, state, note }: CommandContext): void => {
  const [stub, folder] = [places.stub(lab), places.learners(lab)];
  if (state.progress(lab.name).gotExample || !offersExample(places, lab)) return;
  const isBegun = existsSync(folder) || isWorkLeft(places, lab);
  if (isBegun && lacksExample(places, lab)) {
    try {
      copyFiles(stub, folder, [EXAMPLE_TEST]);
    } catch {
      // A folder that cannot be written is still graded.
      return;
    }
    const text = `added ${EXAMPLE_TEST} to your files. To run it: npm run lab ${lab.number} test`;
    for (const line of hanging('', text)) note(line);
  }
  state.update(lab.name, { gotExample: true });
};

/** Copies the learner's files to a new folder of the attic, and returns that folder's number. */
const store = ({ state, learners }: Places, lab: Lab): number => {
  makeStateFolder(state);
  const attic = join(state, 'attic', lab.name);
  mkdirSync(attic, { recursive: true });
  const taken = readdirSync(attic).map(Number).filter(Number.isSafeInteger);
  const number = Math.max(0, ...taken) + 1;
  const folder = join(attic, String(number));
  // This fails if another command has taken the same number in the meantime.
  mkdirSync(folder);
  copyFiles(learners(lab), folder, filesIn(learners(lab)));
  return number;
};

/**
 * Replaces the learner's files with those of `from`, and keeps the files that a reset leaves alone. Returns the names
 * of the copied files.
 */
const replace = ({ learners }: Places, lab: Lab, from: string): readonly string[] => {
  const folder = learners(lab);
  const tests = filesIn(folder).filter(isTestFile);
  const names = filesIn(from).filter((name) => !tests.includes(name));
  removeFiles(folder, [...replaceable(folder), ...STAYS.filter((name) => names.includes(name))]);
  copyFiles(from, folder, names);
  return names;
};

const atticOf = ({ state }: Places, lab: Lab, number: number): string =>
  join(state, 'attic', lab.name, String(number));

/**
 * Swaps the result of the last grading with the one that was set aside. A result belongs to the files that were graded,
 * so it goes to the attic with them, and comes back with them.
 */
const swapped = ({
  verdicts = {},
  points = 0,
  passed = false,
  code,
  files,
  edition,
  earlier,
  aside = {},
}: LabProgress): LabProgress => ({
  verdicts: {},
  points: 0,
  passed: false,
  problem: '',
  files: undefined,
  edition: undefined,
  earlier: undefined,
  lastGrading: undefined,
  ...aside,
  aside: { verdicts, points, passed, files, edition, earlier, ...(code !== undefined && { code }) },
});

/** Puts the stub back, after copying the learner's files to the attic. */
export const reset = (lab: Lab, { places, state, say }: CommandContext): number => {
  const restored = restoreMissing(places, lab);
  if (restored !== undefined) say(restored);
  if (isUntouched(places, lab)) {
    say(
      `your files of lab ${lab.number} are unchanged from the stub: nothing to reset`,
      nextLine(`npm run lab ${lab.number}`),
    );
    return 0;
  }
  const number = store(places, lab);
  const progress = state.progress(lab.name);
  state.update(lab.name, { attic: number, ...swapped({ ...progress, aside: {} }) });
  replace(places, lab, places.stub(lab));
  say(
    `your files of lab ${lab.number} are kept in ${shown(places, atticOf(places, lab, number))}; the stub is back`,
    `to get them back: npm run lab ${lab.number} undo`,
    nextLine(`npm run lab ${lab.number}`),
  );
  return 0;
};

/** Brings back what the last reset or undo replaced, and keeps what is replaced now. */
export const undo = (lab: Lab, { places, state, say }: CommandContext): number => {
  const taken = takeOver(places, lab);
  if (taken !== undefined) say(taken);
  const progress = state.progress(lab.name);
  const { attic } = progress;
  if (attic === undefined || !existsSync(atticOf(places, lab, attic))) {
    throw new Fault('usage', `there is nothing to undo in lab ${lab.number}: no reset yet`);
  }
  // Missing files are restored first, so that the next undo has something to bring back.
  restoreMissing(places, lab);
  const number = store(places, lab);
  state.update(lab.name, { attic: number, ...swapped(progress) });
  const back = replace(places, lab, atticOf(places, lab, attic));
  const moved = moveLeft(places, lab);
  say(
    `${counted(back.length, 'file')} of lab ${lab.number} brought back; what was there is kept in ${shown(places, atticOf(places, lab, number))}`,
    ...(moved === undefined ? [] : [moved]),
    'a second undo reverses this one',
    nextLine(`npm run lab ${lab.number}`),
  );
  return 0;
};
