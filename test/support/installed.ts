/** npm as a stranger uses it: packs the kit, installs it in new projects, and starts its commands there. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { launch, ROOT, startable, temporary, within, type Ran } from './command.ts';
import { shared } from './shared.ts';
import { DEADLINE_MS } from './deadline.ts';

/** The name of the package, and of its command. */
export const KIT = 'murmuration-kit';

/** The deadline for a command that hangs. It is long because an installation from a git address compiles the kit. */
const NPM_MS = 2 * DEADLINE_MS;

/** What npm has fetched before it need not ask for again. */
const SETTINGS = {
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  npm_config_fund: 'false',
  npm_config_update_notifier: 'false',
};

type Environment = { readonly [name: string]: string };

/** Runs a command line to its end. */
export const typeIn = (
  cwd: string,
  line: readonly string[],
  env: Environment = {},
): Promise<Ran> => {
  const [program, ...words] = startable(line);
  const { ended } = launch(program!, words, { cwd, env: { ...SETTINGS, ...env } });
  return within(line.join(' '), ended, NPM_MS);
};

/** Runs a command line that must succeed, and gives what it printed. */
export const doneIn = async (
  cwd: string,
  line: readonly string[],
  env: Environment = {},
): Promise<string> => {
  const { code, out, err } = await typeIn(cwd, line, env);
  if (code !== 0) throw new Error(`${line.join(' ')} ended with ${code}:\n${out}${err}`);
  return out;
};

export const npm = (cwd: string, ...words: readonly string[]): Promise<Ran> =>
  typeIn(cwd, ['npm', ...words]);

export const npmDone = (cwd: string, ...words: readonly string[]): Promise<string> =>
  doneIn(cwd, ['npm', ...words]);

/** What `npm pack` made. */
export interface Tarball {
  readonly file: string;
  readonly bytes: number;
  /** Names of the packed files, from the root of the package. */
  readonly names: readonly string[];
}

const packInto = async (
  place: string,
  folder: string,
  ...more: readonly string[]
): Promise<Tarball> => {
  const out = await npmDone(folder, 'pack', '--json', '--pack-destination', place, ...more);
  // npm 12 prints an object, and earlier versions a list.
  const [packed] = Object.values<{
    readonly filename: string;
    readonly size: number;
    readonly files: readonly { readonly path: string }[];
  }>(JSON.parse(out.slice(out.search(/^[[{]/m))));
  const { filename, size, files } = packed!;
  return { file: join(place, filename), bytes: size, names: files.map(({ path }) => path) };
};

/** Packs a folder. */
export const pack = (folder: string, ...more: readonly string[]): Promise<Tarball> =>
  packInto(temporary(), folder, ...more);

/** This kit, packed once. Packing takes half a minute, and two at once would remove each other's `dist/`. */
export const packedKit = (): Promise<Tarball> =>
  shared('package', (folder) => packInto(folder, ROOT));

/** The address of a new repository that has what git would take of this folder now. */
export const repository = (): string => {
  const folder = temporary();
  const git = (cwd: string, ...words: readonly string[]): string =>
    execFileSync('git', words, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 });
  const names = git(
    ROOT,
    'ls-files',
    '-z',
    '--cached',
    '--others',
    '--exclude-standard',
    ':!labs/mine',
  ).split('\0');
  for (const name of names.filter((each) => each !== '' && existsSync(join(ROOT, each)))) {
    cpSync(join(ROOT, name), join(folder, name));
  }
  git(folder, 'init', '--quiet');
  git(folder, 'add', '.');
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@localhost'];
  git(folder, ...author, 'commit', '--quiet', '--message', 'The kit');
  return `git+${pathToFileURL(folder).href}`;
};

/** The texts of the files in a folder, by name; without what npm has installed there. */
export const textsIn = (folder: string): { readonly [name: string]: string } => {
  const filesIn = (place: string): string[] =>
    readdirSync(place, { withFileTypes: true }).flatMap((entry) => {
      const path = join(place, entry.name);
      if (entry.isFile()) return [path];
      return entry.isDirectory() && path !== join(folder, 'node_modules') ? filesIn(path) : [];
    });
  return Object.fromEntries(
    filesIn(folder).map((file) => [relative(folder, file), readFileSync(file, 'latin1')]),
  );
};

/** A new project with the kit. */
export interface Project {
  readonly folder: string;
  /** Where npm has put the kit. */
  readonly kit: string;
  /** `npx murmuration-kit ...` */
  run(...words: readonly string[]): Promise<Ran>;
}

const projectAt = (folder: string): Project => ({
  folder,
  kit: join(folder, 'node_modules', KIT),
  run: (...words) => npm(folder, 'exec', '--offline', '--', KIT, ...words),
});

/** Makes a project, and installs the kit there from a file or an address. */
export const install = async (from: string, parent = temporary()): Promise<Project> => {
  const folder = join(parent, 'my work, Größe 1');
  mkdirSync(folder);
  writeFileSync(join(folder, 'package.json'), '{ "private": true, "type": "module" }\n');
  await npmDone(folder, 'install', from);
  return projectAt(folder);
};

/** The folder of a project with the packed kit, installed once. No test changes it. */
const sharedProject = (): Promise<string> =>
  shared('project', async (parent) => (await install((await packedKit()).file, parent)).folder);

/** A new course folder of the packed kit, in which nothing is installed yet. */
export const newCourse = async (parent = temporary()): Promise<string> => {
  const course = join(parent, 'my course');
  await npmDone(await sharedProject(), 'exec', '--offline', '--', KIT, 'new', course);
  return course;
};

/** A copy of a folder with its packages. With so many files, `cp` is several times faster than Node.js. */
export const copyOf = async (folder: string, parent = temporary()): Promise<string> => {
  await doneIn(parent, ['cp', '-a', folder, '.']);
  return join(parent, basename(folder));
};

/** The caller's own copy of a project with the packed kit. */
export const installedProject = async (): Promise<Project> =>
  projectAt(await copyOf(await sharedProject()));

/** The caller's own copy of a new course folder after `npm install`. */
export const installedCourse = async (parent = temporary()): Promise<string> => {
  const installed = await shared('course', async (folder) => {
    const course = await newCourse(folder);
    await npmDone(course, 'install');
    return course;
  });
  return copyOf(installed, parent);
};

/** The same package with a higher version. */
export const nextVersion = (kit: string): Promise<Tarball> => {
  const next = temporary();
  cpSync(kit, next, { recursive: true });
  const file = join(next, 'package.json');
  const manifest = JSON.parse(readFileSync(file, 'utf8')) as { readonly version: string };
  writeFileSync(file, JSON.stringify({ ...manifest, version: '1.999.0' }));
  return pack(next, '--ignore-scripts');
};
