/**
 * Checks that a copy of the kit (a handout or an autograder) can start, before others get it. The check builds the
 * copy's programs, and loads each lab of its catalogue.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, realpathSync, symlinkSync, unlinkSync } from 'node:fs';
import { createRequire, isBuiltin } from 'node:module';
import { join, posix, relative, resolve, sep } from 'node:path';
import { build, type BuildFailure, type Message, type Metafile } from 'esbuild';
import { Fault } from '#contracts/faults.ts';
import { ROOT } from '#start/built.mjs';
import type { Lab } from '#labs/catalog.ts';
import { listed, typedPaths } from './git.ts';

export interface KitCopy {
  /** An autograder needs no pages. */
  readonly kind: 'handout' | 'autograder';
  /** The teacher's clone. */
  readonly root: string;
  /** The copy, without `node_modules`. */
  readonly folder: string;
  /** The programs that are started in the copy, as paths relative to its root. */
  readonly programs: readonly string[];
}

/** A file that the copy lacks, as a path relative to the root, and what needs it. */
interface Missing {
  readonly file: string;
  readonly neededBy: string;
}

interface Row extends Pick<Lab, 'number' | 'name' | 'files' | 'chapter' | 'reference'> {
  /** Whether the lab's checkpoint has a reference. Otherwise a handout may lack the files that the row names. */
  readonly needsReference: boolean;
}

/** The program of the grader's child process. It is started by its path, so no program imports it. */
const GRADING_CHILD = 'labs/harness/grading/node/child-host.ts';
const LOADING_MAX_MS = 120_000;
const AGAIN = 'Then type this command again';

const refusal = ({ kind }: KitCopy, reason: string): Fault =>
  new Fault('usage', `no ${kind} was made, because it would not start: ${reason}`);

const fromRoot = (root: string, file: string): string => relative(root, file).replaceAll(sep, '/');

/** Says why the copy lacks the first of these files, and what to do. */
const refusalFor = (copy: KitCopy, missing: readonly Missing[]): Fault => {
  const { root, kind } = copy;
  const { file, neededBy } = missing[0]!;
  const because = (rest: string): Fault => refusal(copy, `${neededBy} needs ${file}, ${rest}`);
  if (!existsSync(join(root, file))) {
    return because(`which does not exist. Write this file or correct its name. ${AGAIN}`);
  }
  const isUnknown = (path: string): boolean =>
    /^(?:labs\/(?!mine\/)|modules\/|reference\/)/.test(path) &&
    existsSync(join(root, path)) &&
    listed(root, '--', path).length === 0;
  if (!isUnknown(file)) {
    return because(
      `which no ${kind} has. Put the part that it needs into the lab's folder under labs/. ${AGAIN}`,
    );
  }
  const isIgnored =
    listed(root, '--others', '--ignored', '--exclude-standard', '--', file).length > 0;
  // The suggested `git add` names the highest untracked folder, so that a new lab is added as a whole.
  const widest = (path: string): string =>
    !isIgnored && isUnknown(posix.dirname(path)) ? widest(posix.dirname(path)) : path;
  const unknown = missing.map((each) => each.file).filter(isUnknown);
  return because(
    `which git does not know. Type: git add ${isIgnored ? '--force ' : ''}${typedPaths(unknown.map(widest))}`,
  );
};

/** The file of the clone that an unresolved import refers to. The list is empty for any other error. */
const missingIn = (root: string, { text, location }: Message): readonly Missing[] => {
  const [, name] = /^Could not resolve "(.*)"$/.exec(text) ?? [];
  if (name === undefined || !location) return [];
  const neededBy = `${location.file}:${location.line}`;
  const { resolve: find } = createRequire(join(root, location.file));
  for (const spelling of [name, `${name.replace(/\.js$/, '')}.ts`]) {
    try {
      return [{ file: fromRoot(root, find(spelling)), neededBy }];
    } catch {
      // The clone has no file of this spelling either.
    }
  }
  return [{ file: name, neededBy }];
};

/** Refuses an import of a package that is not in the lock file, because `npm ci` would not install it. */
const checkPackages = (copy: KitCopy, inputs: Metafile['inputs']): void => {
  const lock = readFileSync(join(copy.folder, 'package-lock.json'), 'utf8');
  const { name: own, packages } = JSON.parse(lock) as { name: string; packages: object };
  for (const [file, { imports }] of Object.entries(inputs)) {
    for (const { path, external } of imports) {
      const [name] = /^(?:@[^/]+\/)?\w[^/]*/.exec(path) ?? [];
      if (!external || name === undefined || name === own || isBuiltin(path)) continue;
      if (`node_modules/${name}` in packages) continue;
      throw refusal(
        copy,
        `${file} imports ${name}, which is not in package-lock.json. Type: npm install ${name}`,
      );
    }
  }
};

/** Builds these files of the copy. Returns them with all files that they import, statically or dynamically. */
const sourcesOf = async (copy: KitCopy, files: readonly string[]): Promise<readonly string[]> => {
  const { metafile } = await build({
    absWorkingDir: copy.folder,
    entryPoints: files.map((file, index) => ({ in: `./${file}`, out: String(index) })),
    outdir: 'unwritten',
    write: false,
    bundle: true,
    splitting: true,
    metafile: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    logLevel: 'silent',
  }).catch((error: unknown) => {
    const { errors = [] } = error as Partial<BuildFailure>;
    const missing = errors.flatMap((message) => missingIn(copy.root, message));
    if (missing.length > 0) throw refusalFor(copy, missing);
    const [first] = errors;
    if (!first?.location) throw error;
    const { file, line } = first.location;
    throw refusal(copy, `${file}:${line}: ${first.text}. Correct this line. ${AGAIN}`);
  });
  checkPackages(copy, metafile.inputs);
  return Object.keys(metafile.inputs);
};

/** A script that runs in the copy. It prints its result as the last line, because a lab may print while it loads. */
const PROBE = `
const end = (found) => process.stdout.write('\\n' + JSON.stringify(found), () => process.exit());
let loading = 'labs/catalog.ts';
try {
  const { allLabs } = await import('./labs/catalog.ts');
  const rows = [];
  for (const lab of allLabs()) {
    loading = 'the checkpoint of lab ' + lab.number;
    const checkpoint = await lab.checkpoint();
    if (!checkpoint) throw new Error('its file does not export it');
    rows.push({ ...lab, needsReference: Object.keys(checkpoint.reference ?? {}).length > 0 });
  }
  end({ rows });
} catch (error) {
  const file = error?.code === 'ENOENT' ? error.path : undefined;
  end({ loading, reason: String(error?.message ?? error), file });
}`;

type Probed =
  | { readonly rows: readonly Row[] }
  | { readonly loading: string; readonly reason: string; readonly file?: string };

/** Loads the labs of the copy with the packages of this kit, and returns their entries in the catalogue. */
const loadLabs = (copy: KitCopy): readonly Row[] => {
  const { folder } = copy;
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  const { stdout, stderr, status, error } = spawnSync(
    process.execPath,
    ['--input-type=module', '--eval', PROBE],
    { cwd: folder, encoding: 'utf8', timeout: LOADING_MAX_MS },
  );
  unlinkSync(join(folder, 'node_modules'));
  if (status !== 0 || !stdout.endsWith('}')) {
    throw refusal(
      copy,
      `its labs do not load: ${error?.message ?? stderr.trim()}. To see the cause, type: npm run grade`,
    );
  }
  const probed = JSON.parse(stdout.split('\n').at(-1)!) as Probed;
  if ('rows' in probed) return probed.rows;
  const { loading, reason, file } = probed;
  throw file === undefined
    ? refusal(copy, `${loading} does not load: ${reason}. Correct it. ${AGAIN}`)
    : refusalFor(copy, [{ file: fromRoot(folder, resolve(folder, file)), neededBy: loading }]);
};

/** The files of a lab that the commands read and do not import. */
const filesOf = ({ kind, root, folder }: KitCopy, row: Row): readonly string[] => {
  const { name, files, chapter, reference, needsReference } = row;
  const stub = files.map((file) => `labs/${name}/stub/${file}`);
  if (kind === 'autograder') return stub;
  const optional = [`labs/${name}/README.md`, `labs/${name}/given.ts`];
  return [
    ...stub,
    ...Object.values(reference).filter((file) => needsReference || existsSync(join(folder, file))),
    chapter,
    ...optional.filter((file) => existsSync(join(root, file))),
  ];
};

const checkPresent = (copy: KitCopy, needed: readonly Missing[]): void => {
  const missing = needed.filter(({ file }) => !existsSync(join(copy.folder, file)));
  if (missing.length > 0) throw refusalFor(copy, missing);
};

/**
 * Throws Fault `usage` with the cause and the next step if the copy could not start. The copy stays as it is.
 *
 * @returns the sources of its labs (checks, stubs, references, and what these import), as paths relative to the root
 */
export const checkStarts = async (named: KitCopy): Promise<ReadonlySet<string>> => {
  const copy = { ...named, root: realpathSync(named.root), folder: realpathSync(named.folder) };
  const programs = [...copy.programs, GRADING_CHILD];
  checkPresent(
    copy,
    [...programs, 'package-lock.json'].map((file) => ({ file, neededBy: 'the kit' })),
  );
  await sourcesOf(copy, programs);
  const needed = loadLabs(copy).flatMap((row) =>
    filesOf(copy, row).map((file) => ({ file, neededBy: `lab ${row.number}` })),
  );
  checkPresent(copy, needed);
  const sources = needed.map(({ file }) => file).filter((file) => file.endsWith('.ts'));
  return new Set(await sourcesOf(copy, ['labs/catalog.ts', ...sources]));
};
