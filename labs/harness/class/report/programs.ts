/**
 * Loads the programs that the teacher's report on copying compares: a student's files, and the stub and the correct
 * programs of a lab. Each file is split into pieces, which are its functions and statements.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { build, transform } from 'esbuild';
import { ROOT } from '#start/built.mjs';
import type { Lab } from '#labs/catalog.ts';
import { readText } from '../../grading/node/source-text.ts';
import { solutionOf, stubOf, wheatsOf } from '../../matrix/subjects.ts';
import { type Piece, piecesOf } from './structure.ts';

/** The pieces of a file in each form: as written, compiled to JavaScript, and minified. */
export type Forms = readonly (readonly Piece[])[];

/** The sources of a program. */
export interface Sources {
  readonly files: readonly Forms[];
  /** The files apart from answers and tests, which a student who copies the program might leave out. */
  readonly code: readonly Forms[];
}

/** A correct program of the kit. */
export interface KitProgram extends Sources {
  /** The name of the program in the report: `solution`, `reference` or `correct program "NAME"`. */
  readonly name: string;
}

const SOURCE = /\.[cm]?[jt]sx?$/;
const ANSWERS_OR_TEST = /^answers\.|\.(?:test|spec)\./;
/** Matches the files that every student may import, as paths relative to the root of the kit. */
const GIVEN = /^(?:labs\/(?:checkpoint|given|[^/]+\/given)\.ts$|reference\/contracts\/)/;

const isFolder = (place: string): boolean => existsSync(place) && statSync(place).isDirectory();

/** The sources in a folder and below it, in the same order on every system. */
const sourcesIn = (folder: string, without: readonly string[] = []): readonly string[] =>
  (isFolder(folder) ? readdirSync(folder, { withFileTypes: true }) : [])
    .filter(({ name }) => !without.includes(name))
    .sort((left, right) => (left.name < right.name ? -1 : 1))
    .flatMap((entry) => {
      const file = path.join(folder, entry.name);
      if (entry.isDirectory()) return sourcesIn(file);
      return SOURCE.test(file) ? [file] : [];
    });

const piecesOfFile = async (file: string): Promise<readonly Piece[]> => {
  try {
    return piecesOf(await readText(file));
  } catch {
    // The file is not text, or is nested too deeply for the parser. It does not load either, which the teacher is told.
    return [];
  }
};

const sourcesOf = async (
  paths: readonly string[],
  read: (file: string) => Promise<Forms>,
): Promise<Sources> => {
  const files = await Promise.all(paths.map(read));
  return {
    files,
    code: files.filter((_, index) => !ANSWERS_OR_TEST.test(path.basename(paths[index]!))),
  };
};

/** Every source in a folder and below it, only as written. */
export const sourcesBelow = (folder: string): Promise<Sources> =>
  sourcesOf(sourcesIn(folder), async (file) => [await piecesOfFile(file)]);

/** A file with a syntax error has only its written form. */
const formsOf = async (file: string): Promise<Forms> => {
  const text = await readText(file);
  const compiled = await Promise.allSettled(
    [{}, { minify: true }, { minify: true, format: 'esm' as const }].map((options) =>
      transform(text, { loader: 'ts', ...options }),
    ),
  );
  const texts = compiled.flatMap((each) => (each.status === 'fulfilled' ? [each.value.code] : []));
  return [text, ...texts].map(piecesOf);
};

/** The names of a file's exported functions, apart from `create`, which nearly every layer has. */
const functionsIn = (file: string): readonly string[] =>
  readFileSync(file, 'utf8').match(/(?<=^export const )(?!create\b)[a-z]\w*/gm) ?? [];

/** The files of the node's layers that have a function of the lab's stub. A student may paste one in its place. */
const layersFitting = (lab: Lab): readonly string[] => {
  const wanted = new Set(sourcesIn(stubOf(lab)).flatMap(functionsIn));
  return sourcesIn(path.join(ROOT, 'reference', 'layers')).filter((file) =>
    functionsIn(file).some((name) => wanted.has(name)),
  );
};

/**
 * The files of the reference and all that they import, and the layers that fit the lab. The catalogue often names only
 * a thin wrapper for a lab.
 */
const referenceOf = async (lab: Lab): Promise<readonly string[]> => {
  const named = Object.values(lab.reference).filter((file) => existsSync(path.join(ROOT, file)));
  // If the reference of a teacher's lab does not build, the named files are compared.
  const built = await build({
    absWorkingDir: ROOT,
    entryPoints: named.map((file) => `./${file}`),
    outdir: 'unwritten',
    write: false,
    bundle: true,
    metafile: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    logLevel: 'silent',
  }).catch(() => undefined);
  const files = new Set(named);
  for (const file of files) {
    for (const { path: next, external } of built?.metafile.inputs[file]?.imports ?? []) {
      if (!external && SOURCE.test(next) && !GIVEN.test(next)) files.add(next);
    }
  }
  return [...new Set([...[...files].map((file) => path.join(ROOT, file)), ...layersFitting(lab)])];
};

/**
 * The pieces of the stub and of the given helpers, in every form. A lab folder from the first release has a copy of
 * these helpers.
 */
export const stubPieces = async (lab: Lab): Promise<readonly Piece[]> => {
  const given = ['', lab.name].map((folder) => path.join(ROOT, 'labs', folder, 'given.ts'));
  const files = [...sourcesIn(stubOf(lab)), ...given.filter((file) => existsSync(file))];
  return (await Promise.all(files.map(formsOf))).flat(2);
};

/**
 * The solution, the reference and the wheats (other correct programs), with their helper files. A program that the lab
 * lacks has no files.
 */
export const kitPrograms = async (lab: Lab): Promise<readonly KitProgram[]> => {
  const solution = solutionOf(lab);
  const wheats = path.join(solution, 'wheats');
  const programs = [
    { name: 'solution', files: sourcesIn(solution, ['wheats', 'mutants']) },
    { name: 'reference', files: await referenceOf(lab) },
    ...wheatsOf(lab).map((name) => ({
      name: `correct program "${name}"`,
      files: sourcesIn(path.join(wheats, name)),
    })),
  ];
  return Promise.all(
    programs.map(async ({ name, files }) => ({
      name,
      ...(await sourcesOf(files, formsOf)),
    })),
  );
};
