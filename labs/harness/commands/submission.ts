/** `npm run lab 07 of PATH`: finds somebody else's code, in a lab folder or in a submission as it was handed in. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { printable } from '#reference/terminal/text.ts';
import type { Lab } from '#labs/catalog.ts';
import type { CommandContext } from '../context/context.ts';
import { filesIn, isSameFile } from '../context/folder.ts';
import { field } from '../context/layout.ts';
import { inFolder, isBelow, shown, subjectOf, type Subject } from '../context/places.ts';
import { diskFiles } from '../grading/node/files.ts';
import { findSandbox } from '../grading/node/sandbox.ts';
import { findExact } from '../grading/spelling.ts';
import type { LabAction } from './grammar.ts';

/** Whether the folder has all the code of a lab, and can be graded where it is. */
const isLabFolder = ({ files }: Lab, folder: string): boolean =>
  files.every((file) => file === 'answers.ts' || findExact(diskFiles, folder, file) !== undefined);

/** The folder in a submission that has these files of the copy; undefined if they are in an archive. */
const originOf = (place: string, copy: string, names: readonly string[]): string | undefined => {
  try {
    const files = new Set(filesIn(place));
    const folders = new Set([...files].map((file) => posix.dirname(file)));
    const isOrigin = (folder: string): boolean =>
      !/(?:^|\/)(?:\.state|stub|solutions)(?:\/|$)/.test(folder) &&
      names.every(
        (name) =>
          files.has(posix.join(folder, name)) && isSameFile(join(place, folder), copy, name),
      );
    const found = [...folders].find(isOrigin);
    return found === undefined ? undefined : join(place, found);
  } catch {
    // The submission is a single file, or a part of it cannot be read.
    return undefined;
  }
};

/** A copy of the files that `npm run grade` takes. Throws Fault `usage` for an archive without them. */
const copyOf = async (lab: Lab, of: string, { places, note }: CommandContext): Promise<Subject> => {
  const { takeSubmission } = await import('../class/submissions/submission.ts');
  const { temporaryFolder } = await import('../class/temporary-folder.ts');
  const place = resolve(places.here, of);
  const { submission, folderOf } = await takeSubmission([realpathSync(place)], temporaryFolder(), [
    lab,
  ]);
  const folder = folderOf(lab);
  const notes = submission.notes.map((text) => printable(text));
  if (folder === undefined && !statSync(place).isDirectory()) {
    throw new Fault('usage', `of: ${notes.join('; ')}`);
  }
  for (const line of notes.flatMap((text) => field('note', text))) note(line);
  if (folder === undefined) return subjectOf(places, lab, of);
  const names = Object.keys(submission.files).map((name) => posix.relative(lab.name, name));
  const origin = originOf(place, folder, names);
  const pathOf = (file: string): string =>
    printable(
      origin === undefined
        ? `${shown(places, place)}: ${file}`
        : `${shown(places, origin)}/${file}`,
    );
  return { ...inFolder(places, of === 'mine' ? './mine' : of, folder), pathOf, isCopy: true };
};

/** The code at a path, with the sandbox of this computer. Throws Fault `usage` if the path has no such code. */
export const subjectAt = async (
  lab: Lab,
  of: string,
  action: LabAction,
  context: CommandContext,
): Promise<Subject> => {
  const { places } = context;
  const place = resolve(places.here, of);
  const isSubmission =
    action !== 'watch' &&
    existsSync(place) &&
    !isLabFolder(lab, place) &&
    !isBelow(place, places.learners(lab));
  const subject = isSubmission ? await copyOf(lab, of, context) : subjectOf(places, lab, of);
  // `questions` runs no code.
  return action === 'questions' ? subject : { ...subject, sandbox: await findSandbox() };
};
