/**
 * Classes of students who hand in the correct and wrong programs of the repository, as folders, zip files and git clones.
 * Everything is the same each time.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { ZipFile } from 'yazl';
import type { Lab } from '#labs/catalog.ts';
import {
  mutantsOf,
  solutionOf,
  stubOf,
  wheatsOf,
  withWheat,
} from '#labs/harness/matrix/subjects.ts';

/** Texts by their names: `clock.ts`, or `labs/mine/lab-07-gossip-sync/clock.ts`. */
export type Files = { readonly [file: string]: string };

/** A program of one lab, and what it is: `solution`, `stub`, or the name of a wheat or a mutant. */
export interface Program {
  readonly name: string;
  readonly files: Files;
}

/** The modules of a program; a wheat may have some of its own. */
const filesIn = (folder: string): Files => {
  const names = readdirSync(folder).filter((name) => name.endsWith('.ts'));
  return Object.fromEntries(names.map((name) => [name, readFileSync(join(folder, name), 'utf8')]));
};

/** Solution, stub, wheats and mutants of a lab, in this order. */
export const programsOf = async (lab: Lab): Promise<readonly Program[]> => {
  const solution = filesIn(solutionOf(lab));
  const programs: Program[] = [
    { name: 'solution', files: solution },
    { name: 'stub', files: filesIn(stubOf(lab)) },
  ];
  for (const name of wheatsOf(lab)) {
    const files = await withWheat(lab, name, (folder) => Promise.resolve(filesIn(folder)));
    programs.push({ name, files });
  }
  for (const { name, edits } of await mutantsOf(lab)) {
    const files = { ...solution };
    for (const { file, find, replace } of edits) {
      files[file] = files[file]!.split(find).join(replace);
    }
    programs.push({ name, files });
  }
  return programs;
};

/** The same files in that folder. */
export const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, text]) => [`${folder}/${name}`, text]));

export const writeFiles = (folder: string, files: Files): void => {
  mkdirSync(folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
};

/** Every file in a folder of marks with its text, apart from the time at which a run read a repository. */
export const marksFilesIn = (folder: string): string[][] =>
  readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((file) => [
      file.slice(folder.length),
      readFileSync(file, 'utf8').replaceAll(/"time": ".*",(?=\s+"labs")/g, ''),
    ]);

/** @param special files with options of their own: a link has a mode */
export const zipped = (
  files: Files,
  special: { readonly [file: string]: readonly [text: string, options: { mode?: number }] } = {},
): Promise<Buffer> => {
  const zip = new ZipFile();
  const ordinary = Object.entries(files).map(([name, text]) => [name, [text, {}]] as const);
  for (const [name, [text, options]] of [...ordinary, ...Object.entries(special)]) {
    zip.addBuffer(Buffer.from(text), name, { mtime: new Date(0), ...options });
  }
  zip.end();
  return buffer(zip.outputStream);
};

/** Runs git as a student does at that time. */
export const gitAt = (time: string, folder: string, ...words: string[]): string => {
  const { PATH, SystemRoot } = process.env;
  const who = { NAME: 'A student', EMAIL: 'student@example.org', DATE: time };
  const identity = Object.entries(who).flatMap(([name, value]) => [
    [`GIT_AUTHOR_${name}`, value],
    [`GIT_COMMITTER_${name}`, value],
  ]);
  const env = {
    PATH,
    SystemRoot,
    GIT_CONFIG_NOSYSTEM: '1',
    GIT_CONFIG_GLOBAL: join(folder, 'no-settings'),
    ...Object.fromEntries(identity),
  };
  return execFileSync('git', words, { cwd: folder, env, encoding: 'utf8', stdio: 'pipe' }).trim();
};

/** Commits these files at that time, in a new repository if the folder has none. */
export const commit = (folder: string, files: Files, time: string): void => {
  writeFiles(folder, files);
  if (!existsSync(join(folder, '.git'))) gitAt(time, folder, 'init');
  for (const words of ['add .', 'commit -m work']) gitAt(time, folder, ...words.split(' '));
};

/** How a submission comes to the teacher. */
type Wrap = (folder: string, name: string, files: Files) => Promise<void> | void;

const WRAPS: readonly Wrap[] = [
  (folder, name, files) => writeFiles(join(folder, name), files),
  async (folder, name, files) =>
    writeFileSync(join(folder, `${name}.zip`), await zipped(below('my course', files))),
  (folder, name, files) =>
    commit(join(folder, name), below('labs/mine', files), '2026-03-01T09:30:00Z'),
  // Moodle exports a class in this form.
  async (folder, name, files) => {
    const exported = join(folder, `${name}_1234_assignsubmission_file_`);
    mkdirSync(exported);
    writeFileSync(join(exported, 'work.zip'), await zipped(files));
  },
];

const FIRST = ['Anna', 'Ben', 'Cleo', 'Dávid', 'Emma', 'Ferenc', 'Gréta', 'Hugo'];
const LAST = ['Kovács', 'Müller', 'Nowak', 'Öztürk', 'Smith'];

/** Forty names. */
export const NAMES = LAST.flatMap((last) => FIRST.map((first) => `${first} ${last}`));

/** A student, and the program that this student handed in for each lab; none at all for the last one. */
export interface Member {
  readonly name: string;
  readonly programs: { readonly [lab: string]: string };
}

export const CLASS = {
  schema: 'murmuration/class/1',
  class: 'test-2027',
  seed: '00112233445566778899aabbccddeeff',
  due: '2026-03-01T09:00:00Z',
} as const;

/**
 * Writes `submissions/`, `students.csv` and `class.json` into an empty folder.
 *
 * @param size at most forty students
 */
export const makeClass = async (
  folder: string,
  labs: readonly Lab[],
  size = NAMES.length,
): Promise<readonly Member[]> => {
  const submissions = join(folder, 'submissions');
  mkdirSync(submissions);
  const programs = new Map<Lab, readonly Program[]>();
  for (const lab of labs) programs.set(lab, await programsOf(lab));
  const members: Member[] = [];
  for (const [place, name] of NAMES.slice(0, size).entries()) {
    if (place === size - 1) {
      members.push({ name, programs: {} });
      continue;
    }
    const chosen = labs.map((lab) => {
      const all = programs.get(lab)!;
      return [lab, all[place % all.length]!] as const;
    });
    const files = chosen.map(([lab, program]) => below(lab.name, program.files));
    await WRAPS[place % WRAPS.length]!(submissions, name, Object.assign({}, ...files) as Files);
    const names = chosen.map(([lab, program]) => [lab.number, program.name]);
    members.push({ name, programs: Object.fromEntries(names) as Member['programs'] });
  }
  const rows = members.map(({ name }) => `${name}\n`);
  writeFileSync(join(folder, 'students.csv'), `name\n${rows.join('')}`);
  writeFileSync(join(folder, 'class.json'), JSON.stringify(CLASS));
  return members;
};
