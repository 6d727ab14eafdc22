/** Where the files of each lab are in a submission, however its folders are arranged. */
import path from 'node:path';
import type { Lab } from '#labs/catalog.ts';

/** Every lab has it, so it does not tell which lab a folder belongs to. */
const ANSWERS = 'answers.ts';

/** The folders of the kit in a whole copy of it. Labs were once written next to the files of lab 07. */
const OF_KIT =
  /^(?:modules|reference|solutions|test)\/|^labs\/(?!mine\/|lab-07-gossip-sync\/(?:clock|log|gossip|answers)\.ts$)/;
const KIT_ROOT = /^(|.*\/)labs\/catalog\.ts$/;

/** Whether a file came with the kit, and so was not written by a learner. */
export const kitFilter = (paths: readonly string[]): ((file: string) => boolean) => {
  const roots = paths.flatMap((file) => KIT_ROOT.exec(file)?.[1] ?? []);
  return (file) =>
    roots.some((root) => file.startsWith(root) && OF_KIT.test(file.slice(root.length)));
};

export const isSameName = (left: string, right: string): boolean =>
  left.toLowerCase() === right.toLowerCase();

/** The folder from the root of a submission: '' for the root itself. */
const folderOf = (file: string): string => (file.includes('/') ? path.posix.dirname(file) : '');

/**
 * Smaller is better: first the learner's folder of a whole kit, then folders with the name of the lab, then near ones.
 */
const rankOf = ({ name }: Lab, folder: string): string => {
  const isMine = /(?:^|\/)labs\/mine\//.test(folder);
  const isNamed = isSameName(path.posix.basename(folder), name);
  const depth = folder === '' ? 0 : folder.split('/').length;
  return `${isMine ? 0 : 1}${isNamed ? 0 : 1}${String(depth).padStart(4, '0')}${folder}`;
};

/**
 * The folders with files of a lab. The first one is graded.
 *
 * @param files those that a learner may have written
 */
export const foldersOf = (lab: Lab, files: readonly string[]): readonly string[] => {
  const isOfLab = (file: string): boolean => {
    const name = path.posix.basename(file);
    const isAnswers = isSameName(name, ANSWERS);
    if (isAnswers) return isSameName(path.posix.basename(folderOf(file)), lab.name);
    return lab.files.some((each) => isSameName(each, name));
  };
  const folders = [...new Set(files.filter(isOfLab).map(folderOf))];
  return folders
    .map((folder) => ({ folder, rank: rankOf(lab, folder) }))
    .sort((left, right) => (left.rank < right.rank ? -1 : 1))
    .map(({ folder }) => folder);
};
