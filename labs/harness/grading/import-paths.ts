/**
 * Maps an import in a lab to a file. The result depends only on the import's text, so it is the same in a clone, in a
 * course folder, and in the copy that a teacher grades.
 */
import { posix } from 'node:path';

/** The specifiers that a lab may import from the kit, and the files that they resolve to. */
const KIT_NAMES: readonly (readonly [name: RegExp, file: string])[] = [
  [/^#(checkpoint|given)$/, 'labs/$1.ts'],
  [/^#given\/([\w-]+)$/, 'labs/$1/given.ts'],
  [/^#contracts\/([\w-]+(?:\.\w+)?)$/, 'reference/contracts/$1'],
];

/** The kit's files by the relative paths that editors insert. Only a path's end counts, as the kit can be anywhere. */
const KIT_PATHS: typeof KIT_NAMES = [
  [/^(?:(?:\.\.\/)+|.*\/labs\/)(checkpoint|given|lab-[\w-]+\/given)\.ts$/, 'labs/$1.ts'],
  [/^.*\/reference\/contracts\/([\w-]+\.ts)$/, 'reference/contracts/$1'],
];

export interface ImportTarget {
  readonly home: 'lab' | 'kit';
  /** The path relative to the lab's folder or to the kit's root, with `/` between folders. */
  readonly file: string;
}

const inKit = (table: typeof KIT_NAMES, name: string): ImportTarget | undefined => {
  const row = table.find(([pattern]) => pattern.test(name));
  return row && { home: 'kit', file: name.replace(...row) };
};

/** Matches a path that leaves the lab's folder and enters a sibling folder. */
const SIBLING = /^\.\.\/(?:.*\/mine\/)?([^/]+)\/(.*)$/;

/**
 * Returns the file that an import refers to, or undefined if a lab may not import it.
 *
 * @param labName The name of the learner's folder for this lab.
 * @param importer The file that contains the import, relative to that folder.
 */
export const targetOf = (
  labName: string,
  importer: string,
  specifier: string,
): ImportTarget | undefined => {
  if (!/^\.{1,2}\//.test(specifier)) return inKit(KIT_NAMES, specifier);
  const file = posix.join(posix.dirname(importer), specifier.replaceAll('\\', '/')).normalize();
  if (!file.startsWith('..')) return { home: 'lab', file };
  const [, folder, inside = ''] = SIBLING.exec(file) ?? [];
  return folder === labName ? { home: 'lab', file: inside } : inKit(KIT_PATHS, file);
};

/** Returns the files that a path can mean, best first. TypeScript resolves `log.js` to `log.ts` even if both exist. */
export const candidatesOf = (file: string): readonly [typed: string, asWritten: string] => [
  file.replace(/(?<=\.[cm]?)js$/, 'ts'),
  file,
];

/** Returns the lab file that a path refers to. The few file names that a lab defines match in any letter case. */
export const labFileOf = (labFiles: readonly string[], file: string): string | undefined =>
  labFiles.find((each) => each.toLowerCase() === candidatesOf(file)[0].toLowerCase());
