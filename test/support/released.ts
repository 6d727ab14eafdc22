/**
 * Released programs: nodes as they run at other people's places, to run beside today's. Each lies as an
 * archive in `test/released/` and is unpacked and built at its first use; that takes about a second.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { NodeLayers } from '#contracts/layers.ts';
import type { readSettings } from '#reference/config.ts';
import type { createNode } from '#reference/node/node.ts';
import { ROOT, type built, type wordsToRun } from '#start/built.mjs';
import { unpack } from '#test/released/archive.ts';

/** Where the archives are, a folder for each version. */
export const RELEASED = join(ROOT, 'test/released');

/** Every released version, the oldest first. None is ever removed. */
export const VERSIONS = ['5a07bab', 'ca7307d', '9d15d83', '80a13833', 'a9b2fc60'] as const;
export type Version = (typeof VERSIONS)[number];

/** The first release knows no added currency, private topic, backup or resume point. It is no npm package. */
export const FIRST_RELEASE = VERSIONS[0];

/** The releases whose stewards order their decisions. Stewards of the first two vote directly. */
export const ORDERING_RELEASES = VERSIONS.slice(2);

/**
 * The files in the folder of each release, besides those that all have, such as `program.tar.br`.
 * `files.test.ts` compares this table with the folders.
 */
export const FILES = {
  '5a07bab': ['homes.tgz', 'answers.json', 'exports.json', 'learner.tgz'],
  ca7307d: [
    'homes.tgz',
    'answers.json',
    'exports.json',
    'imports.json',
    'course.tgz',
    'library-programs.tgz',
    'teacher-labs.tgz',
    'run.json.gz',
  ],
  '9d15d83': ['homes.tar.br'],
  '80a13833': ['homes.tgz', 'exports.json', 'course.tgz', 'class.tgz', 'checker.tgz'],
  a9b2fc60: ['homes.tgz', 'answers.json', 'exports.json', 'class.tgz'],
} as const satisfies { readonly [Each in Version]: readonly string[] };
export type StoredFile = (typeof FILES)[Version][number];

/** The releases whose folder has this file, the oldest first. */
export const releasesWith = (file: StoredFile): readonly Version[] =>
  VERSIONS.filter((version) => FILES[version].some((name) => name === file));

/** The values of a table for this version and all earlier ones. */
export const upTo = <Value>(
  version: Version,
  table: { readonly [Each in Version]: readonly Value[] },
): readonly Value[] =>
  VERSIONS.slice(0, VERSIONS.indexOf(version) + 1).flatMap((each) => table[each]);

/** A JSON file in the folder of a version. */
export const storedJson = <Value>(version: Version, name: string): Value =>
  JSON.parse(readFileSync(join(RELEASED, version, name), 'utf8')) as Value;

/** Where a release has its modules: paths in its own archive, which stay when today's files move. */
interface Layout {
  /** They export `createNode`, `referenceLayers` and `readSettings`. */
  readonly node: readonly string[];
  /** They export what `Commands` of `released-commands.ts` has. */
  readonly commands: readonly string[];
  /** It exports the `methods` of the control server. */
  readonly methods: string;
  /** It has the routes of the control server. */
  readonly routes: string;
}

export const layoutOf = (version: Version): Layout => storedJson(version, 'layout.json');

/** A released node, with the types of the current program. Whatever was added since the release is missing. */
export interface ReleasedProgram {
  /** Runs on its own layers, whatever `layers` it is given. */
  readonly createNode: typeof createNode;
  readonly layers: NodeLayers;
  readonly readSettings: typeof readSettings;
}

const digestOf = (...parts: readonly (string | Uint8Array)[]): string => {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest('hex').slice(0, 12);
};

/** The sources of a released program. Safe while other processes ask too: one of the folders gets the name. */
export const releasedFolder = (version: Version): string => {
  const archive = join(RELEASED, version, 'program.tar.br');
  // What is built knows its place, so a project that was moved or copied unpacks again.
  const key = digestOf(readFileSync(archive), ROOT);
  const parent = join(ROOT, '.state/released');
  const folder = join(parent, `${version}-${key}`);
  if (existsSync(folder)) return folder;
  mkdirSync(parent, { recursive: true });
  const fresh = mkdtempSync(`${folder}.`);
  unpack(archive, fresh);
  try {
    renameSync(fresh, folder);
  } catch (error) {
    rmSync(fresh, { recursive: true });
    if (!existsSync(folder)) throw error;
  }
  return folder;
};

/** The released program's own way to build itself; packages come from today's `node_modules`. */
const builderOf = (version: Version) =>
  import(
    pathToFileURL(join(releasedFolder(version), 'reference/start/built.mjs')).href
  ) as Promise<{
    readonly built: typeof built;
    readonly wordsToRun: typeof wordsToRun;
  }>;

/** All that these files of a released program export. The paths begin at the root of its archive. */
export const releasedModule = async <Module>(
  version: Version,
  files: readonly string[],
): Promise<Module> => {
  const { built } = await builderOf(version);
  const contents = files.map((file) => `export * from './${file}';`).join('\n');
  // With `import`, vitest would translate the built script again, which takes seconds.
  return createRequire(import.meta.url)(await built(digestOf(contents), contents)) as Module;
};

/** A released node, for use in this process. */
export const releasedProgram = async (version: Version): Promise<ReleasedProgram> => {
  const { referenceLayers: layers, ...program } = await releasedModule<
    Omit<ReleasedProgram, 'layers'> & { readonly referenceLayers: NodeLayers }
  >(version, layoutOf(version).node);
  return {
    ...program,
    layers,
    createNode: (options) => program.createNode({ ...options, layers }),
  };
};

/** The words after which `node` runs a released command line: `node start ...` comes next. */
export const releasedWords = async (version: Version): Promise<readonly string[]> =>
  (await builderOf(version)).wordsToRun('reference/main.ts');
