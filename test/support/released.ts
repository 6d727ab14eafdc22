/**
 * The releases: what each of them has stored, and the program of the newest, to run beside today's. That program lies
 * as an archive in `test/released/`. It is unpacked and built at its first use, which takes about a second.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gunzipSync } from 'node:zlib';
import type { NodeLayers } from '#contracts/layers.ts';
import type { createNode } from '#reference/node/node.ts';
import { ROOT, type built } from '#start/built.mjs';
import { unpack } from '#test/released/archive.ts';

/** Where the archives are, a folder for each version. */
export const RELEASED = join(ROOT, 'test/released');

/** Every version whose stored data must open, the oldest first. None is ever removed. */
export const VERSIONS = [
  '5a07bab',
  'ca7307d',
  '9d15d83',
  '80a13833',
  'a9b2fc60',
  'e7ad1ffc',
] as const;
export type Version = (typeof VERSIONS)[number];

/** The one release whose programs, scripts and peers must go on working. */
export const RELEASE: Version = 'e7ad1ffc';

/**
 * The files in the folder of each version, besides those that all have, such as `stubs.tar.br`.
 * `files.test.ts` compares this table with the folders.
 */
export const FILES = {
  '5a07bab': ['homes.tgz', 'learner.tgz'],
  ca7307d: ['homes.tgz', 'course.tgz', 'run.json.gz', 'direct-votes.tgz', 'direct-votes.json.gz'],
  '9d15d83': ['homes.tar.br', 'alice.backup'],
  '80a13833': ['homes.tgz', 'course.tgz', 'class.tgz'],
  a9b2fc60: ['homes.tgz', 'class.tgz'],
  e7ad1ffc: ['homes.tar.br', 'course.tgz', 'class.tgz', 'cursor.json'],
} as const satisfies { readonly [Each in Version]: readonly string[] };
export type StoredFile = (typeof FILES)[Version][number];

/** The versions whose folder has this file, the oldest first. */
export const releasesWith = (file: StoredFile): readonly Version[] =>
  VERSIONS.filter((version) => FILES[version].some((name) => name === file));

/** A `.json` or `.json.gz` file in the folder of a version. */
export const storedJson = <Value>(version: Version, name: string): Value => {
  const bytes = readFileSync(join(RELEASED, version, name));
  return JSON.parse(String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes)) as Value;
};

const digestOf = (...parts: readonly (string | Uint8Array)[]): string => {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(part);
  return hash.digest('hex').slice(0, 12);
};

/** The sources of the released program. Safe while other processes ask too: one of the folders gets the name. */
export const releasedFolder = (): string => {
  const archive = join(RELEASED, RELEASE, 'program.tar.br');
  // What is built knows its place, so a project that was moved or copied unpacks again.
  const key = digestOf(readFileSync(archive), ROOT);
  const parent = join(ROOT, '.state/released');
  const folder = join(parent, `${RELEASE}-${key}`);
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
const releasedBuilder = () =>
  import(pathToFileURL(join(releasedFolder(), 'reference/start/built.mjs')).href) as Promise<{
    readonly built: typeof built;
    readonly wordsToRun: (file: string) => Promise<readonly string[]>;
  }>;

/** All that these files of the released program export. The paths are those in its `reference/`, and not today's. */
export const releasedModule = async <Module>(...files: readonly string[]): Promise<Module> => {
  const { built } = await releasedBuilder();
  const contents = files.map((file) => `export * from './reference/${file}';`).join('\n');
  // With `import`, vitest would translate the built script again, which takes seconds.
  return createRequire(import.meta.url)(await built(digestOf(contents), contents)) as Module;
};

/** The released node, for use in this process. It runs on its own layers, whatever `layers` it is given. */
export const releasedProgram = async () => {
  const program = await releasedModule<{
    readonly createNode: typeof createNode;
    readonly referenceLayers: NodeLayers;
  }>('node/node.ts', 'layers/layers.ts');
  const layers = program.referenceLayers;
  const create: typeof createNode = (options) => program.createNode({ ...options, layers });
  return { layers, createNode: create };
};

/** The words after which `node` runs the released command line: `node start ...` comes next. */
export const releasedWords = async (): Promise<readonly string[]> =>
  (await releasedBuilder()).wordsToRun('reference/main.ts');
