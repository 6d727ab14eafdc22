/**
 * Finds the files of a student's submission that were not graded, but may hold work that a lab lacks. Each becomes a
 * doubt: a warning to the teacher that the points may be wrong.
 */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { ROOT } from '#start/built.mjs';
import type { Lab } from '#labs/catalog.ts';
import { type File, shown, unreadable } from './contents.ts';
import { expectedLabs, labByPath, labByText, nameOf, namesBefore, textOf } from './layout.ts';
import { hashOf } from '#labs/harness/context/released-stubs.ts';
import { isStub } from './stubs.ts';
import type { Version } from './versions.ts';

const CODE = /\.[cm]?[jt]sx?(?:\.txt)?$/i;
/** Tests, settings, and files that the kit writes. */
const NO_WORK =
  /\.(?:test|spec|config|d)\b[^.]*\.[cm]?[jt]s|^(?:given\.ts|questions\.ts|seed\b.*\.txt|grade\.\w+)$|^\./i;
/** Where a student may write by mistake in a whole kit: in a stub, next to it, or in `solutions/`. */
const NEAR_STUB = /(?:^|\/)(?:labs|solutions|test)\/(?:[^/]+\/)?(?:stub\/)?[^/]+$/;
/** The number of files that are read. After that, the lab of a file is guessed only from its path. */
const READ_MAX = 200;

const stemOf = (name: string): string => path.posix.parse(name).name.toLowerCase();

/** Whether a file resembles a name, as `frames.js`, `my_frames.ts` and a folder `frames.ts` resemble `frames.ts`. */
const resembles = (file: File, name: string): boolean =>
  `/${file.path}`.includes(`/${name}/`) ||
  stemOf(nameOf(file))
    .split(/[^a-z]+/)
    .includes(stemOf(name));

/** A file that belongs to no version of a lab. */
export interface Unplaced {
  readonly file: File;
  /** The lab that its text, its name or its folder points to. */
  readonly lab: Lab | undefined;
}

export const unplacedIn = async (
  own: readonly File[],
  versions: readonly Version[],
  counting: readonly Lab[],
): Promise<readonly Unplaced[]> => {
  const placed = new Set(versions.flatMap(({ files, helpers }) => [...files, ...helpers]));
  const unplaced: Unplaced[] = [];
  let read = 0;
  for (const file of own) {
    if (placed.has(file) || NO_WORK.test(nameOf(file))) continue;
    const isRead = CODE.test(file.path) && ++read <= READ_MAX;
    const alike = expectedLabs(counting).filter(
      (lab) => isRead && lab.files.some((name) => resembles(file, name)),
    );
    const byText = isRead ? await labByText(file, counting) : undefined;
    unplaced.push({
      file,
      lab: byText ?? labByPath(file, counting) ?? (alike.length === 1 ? alike[0] : undefined),
    });
  }
  return unplaced;
};

/** The names, without extension, of the modules that a version imports from its folder, and does not have there. */
const lostImportsOf = ({ handedIn, added }: Version): ReadonlySet<string> => {
  const found = [...handedIn.keys(), ...added.keys()].map(stemOf);
  const imports = [...handedIn.values()].flatMap((text) => [
    ...text.matchAll(/^(?:import|export|\})[^'"\n]*(?:from|(?<=import)) ?['"](\.\/[^'"\n]+)['"]/gm),
  ]);
  return new Set(
    imports.map(([, way]) => stemOf(way!.normalize('NFC'))).filter((stem) => !found.includes(stem)),
  );
};

/**
 * Whether a file's name may have been decoded wrongly. An archive does not name its code page, so a name from a Russian
 * or Chinese Windows is read with other letters.
 */
const mayBeMisread = (file: File, lost: Iterable<string> = []): boolean =>
  CODE.test(file.path) &&
  /\P{ASCII}|\?|#U/u.test(nameOf(file)) &&
  [...lost].some((stem) => /\P{ASCII}/u.test(stem) && stem !== stemOf(nameOf(file)));

/** A sentence for each unplaced file that may change the points of a lab. A complete lab has none. */
export const doubtsAbout = (
  lab: Lab,
  graded: Version | undefined,
  unplaced: readonly Unplaced[],
): readonly string[] => {
  const unwritten = lab.files.filter((name) => !graded?.written.includes(name));
  const isUntouched = unwritten.length === lab.files.length;
  const isPartial = !graded || graded.added.size > 0;
  const hasNoCode = lab.files.every((name) => name === 'answers.ts' || !graded?.handedIn.has(name));
  const lost = graded && lostImportsOf(graded);
  const mayCount = ({ file, lab: meant }: Unplaced): boolean => {
    const isCode = CODE.test(file.path);
    const isMeant = meant?.name === lab.name;
    if (isCode && namesBefore(nameOf(file)).some((name) => lost?.has(stemOf(name)))) return true;
    if (mayBeMisread(file, lost)) return true;
    const isBeside = graded && file.path === graded.folder + nameOf(file);
    const isAlike = unwritten.some((name) => resembles(file, name));
    // A teacher's "lab 1" may be the kit's lab 02.
    if (meant && !isMeant && !(isBeside && meant === labByPath(graded.files[0]!, [lab])))
      return false;
    if (isAlike) return true;
    if (file.refusal !== undefined) return isPartial || isUntouched;
    if (isCode) return isPartial || (isUntouched && (isMeant || isBeside === true));
    return hasNoCode && (isMeant || (!!graded && file.path.startsWith(graded.folder)));
  };
  return unplaced.filter(mayCount).map(({ file }) => {
    if (file.refusal !== undefined) return unreadable(file, file.refusal);
    const advice = mayBeMisread(file, lost)
      ? 'its name may be in another encoding than UTF-8, so give it the name that the lab imports'
      : 'if it is part of a lab, give it the name and folder that the lab expects';
    return `${shown(file.path)} was not graded: ${advice}`;
  });
};

/** A sentence for each file of a lab that lies among the kit's files, and is not what the kit has there. */
export const doubtsInKit = async (lab: Lab, ofKit: readonly File[]): Promise<readonly string[]> => {
  const doubts: string[] = [];
  for (const file of ofKit.filter((each) => lab.files.includes(nameOf(each))).slice(0, READ_MAX)) {
    const inKit = NEAR_STUB.exec(file.path)?.[0];
    if (inKit === undefined || file.refusal !== undefined) continue;
    if (
      ((await labByText(file, [lab])) ?? labByPath({ ...file, path: inKit }, [lab]))?.name !==
      lab.name
    )
      continue;
    const text = await textOf(file);
    const original = path.join(ROOT, inKit);
    const isOriginal =
      existsSync(original) && text === readFileSync(original, 'utf8').replaceAll('\r\n', '\n');
    if (isOriginal || isStub(lab, nameOf(file), hashOf(text ?? ''))) continue;
    doubts.push(
      `${shown(file.path)} was not graded: if the student wrote it, move it to labs/mine/${lab.name}`,
    );
  }
  return doubts;
};
