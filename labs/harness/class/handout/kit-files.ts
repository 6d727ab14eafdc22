/** Selects the files of the kit that go into a handout for students, or into an autograder. */
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { isOfExam } from '../exam/files.ts';
import { listed } from './git.ts';
import { protocolsAmong } from './protocols.ts';

/**
 * The parts of a clone that students get. Everything else at its top stays with the teacher: solutions, class lists,
 * marks.
 */
const PARTS = [
  '.devcontainer/devcontainer.json',
  '.docs',
  '.gitattributes',
  '.gitignore',
  '.npmrc',
  '.oxlintrc.json',
  '.package',
  '.prettierignore',
  '.vscode/launch.json',
  'LICENSE',
  'README.md',
  'labs',
  'manual.md',
  'modules',
  'package-lock.json',
  'package.json',
  'reference',
  'test',
  'tsconfig.json',
  'vitest.config.ts',
];

/** The folder with the teacher's own work on the labs, which git may track. */
export const MINE = 'labs/mine/';

/**
 * The files in `PARTS` that students do not get. They need the solutions or another file of this list, show wrong
 * programs or working protocols, or are for teachers.
 */
const WITHOUT = [
  '.docs/pictures/',
  '.package/try-install.mjs',
  'labs/README.md',
  'labs/harness/README.md',
  'labs/harness/class/cohort/',
  'labs/harness/class/exam/',
  'labs/harness/class/handout/',
  'labs/harness/class/report/',
  'labs/harness/matrix/',
  MINE,
  'modules/lectures/',
  'modules/manual/benchmarks.md',
  'modules/manual/development.md',
  'modules/teaching.md',
  'test/architecture/',
  'test/bench/',
  'test/docs/',
  'test/labs/',
  'test/package/',
  'test/reference/faults.test.ts',
  'test/reference/hostile.test.ts',
  'test/released/',
  'test/solutions/',
  'test/support/mixed.ts',
  'test/support/processes.ts',
  'test/support/protocols/',
  'test/support/released-commands.ts',
  'test/support/released.ts',
  'test/support/vitest/renew.config.ts',
];

/** Matches the slow tests, which are left out. Students get the tests of `npm test`. */
const SLOW_TEST = /\.(?:system|long)\.test\.ts$/;

/** Whether a handout has this file. The path is relative to the root of the kit. */
export const isForStudents = (path: string): boolean =>
  PARTS.some((part) => `${path}/`.startsWith(`${part}/`)) &&
  !SLOW_TEST.test(path) &&
  !WITHOUT.some((left) => (left.endsWith('/') ? path.startsWith(left) : path === left));

/**
 * Matches files that are private in any folder: the class list, decisions, submissions and results, and also archives
 * and source maps, which can hold any file.
 */
const PRIVATE =
  /\/(?:(?:students|marks|decisions)\.(?:csv|xlsx|ods)|grade\.json)$|(?<!^labs\/harness\/class)\/submissions\/|\.(?:zip|tgz|tar|tar\.\w+|7z|rar|[cm]?js\.map)$/i;

/** Matches the files that `grade cohort` writes, relative to its output folder. */
const OF_REPORT =
  /^(?:[^/]+\.csv$|(?:index|mistakes)\.html$|history\.json$|(?:students|punctual)\/)/;

/** Those of these files that stay with the teacher, although they lie among the files of the kit. */
const privateAmong = (files: readonly string[]): readonly string[] => {
  const reports = files.flatMap((file) => /^.*\/(?=marks\.csv$)/.exec(file) ?? []);
  const isOfReport = (file: string): boolean =>
    reports.some((folder) => file.startsWith(folder) && OF_REPORT.test(file.slice(folder.length)));
  return files.filter((file) => PRIVATE.test(file) || isOfReport(file));
};

/** Returns the files among `files` that a teacher has copied from an exam. */
const examsAmong = (root: string, files: readonly string[]): readonly string[] =>
  files.filter(
    (file) => statSync(join(root, file)).isFile() && isOfExam(readFileSync(join(root, file))),
  );

const isOfChapter = (file: string): boolean => /^modules\/run\/[^/]+\.ts$/.test(file);

export interface KitFiles {
  /** Paths from the root of the kit, with `/`. */
  readonly files: readonly string[];
  /** Files that git does not track, which may be notes or a new lab. They are left out. */
  readonly unknown: readonly string[];
  /** Files that git tracks and that may hold names, marks or solutions. They are left out. */
  readonly withheld: readonly string[];
  /** Files that git tracks and that hold the seed, sheets or key of an exam. They are left out. */
  readonly exams: readonly string[];
  /** References of labs on a protocol that students get, because a check or a chapter's program imports them. */
  readonly protocols: readonly string[];
}

/**
 * The files below these paths that git tracks and that exist in the working tree, committed or not. So others get the
 * same files that the teacher has tried.
 *
 * Throws Fault `usage` if git does not track the files of this kit.
 */
const knownFiles = (root: string, parts: readonly string[]): readonly string[] => {
  const files = listed(root, '--', ...parts).filter((path) => existsSync(join(root, path)));
  if (files.includes('package.json')) return files;
  throw new Fault(
    'usage',
    'git does not know the files of this kit, so nobody can tell them from yours. Type "git init", then "git add .", and try again',
  );
};

/**
 * The files that students get, and those that are left out. Throws Fault `usage` if git does not track the files of
 * this kit, or if a checkpoint would give a protocol away.
 */
export const kitFiles = (root: string): KitFiles => {
  const known = knownFiles(root, PARTS).filter(isForStudents);
  const withheld = privateAmong(known);
  const exams = examsAmong(root, known);
  const { unused, used } = protocolsAmong(root, known, known.filter(isOfChapter));
  const leftOut = new Set([...withheld, ...exams, ...unused]);
  return {
    files: known.filter((file) => !leftOut.has(file)),
    unknown: listed(root, '--others', '--exclude-standard', '--', ...PARTS).filter(isForStudents),
    withheld,
    exams,
    protocols: used,
  };
};

/** The programs that students start: the commands, and the programs of the chapters among these files. */
export const programsAmong = (files: readonly string[]): readonly string[] => [
  'labs/cli.ts',
  'labs/harness/class/cli.ts',
  'reference/main.ts',
  ...files.filter(isOfChapter),
];

/** What a program needs to grade submissions. */
const GRADER = ['labs', 'reference', 'package-lock.json', 'package.json', 'tsconfig.json'];

/** The files of an autograder: no solutions, tests, pages, workbench or marks. Throws Fault `usage` like `kitFiles`. */
export const graderFiles = (root: string): readonly string[] => {
  const known = knownFiles(root, GRADER);
  const withheld = [...privateAmong(known), ...examsAmong(root, known)];
  return known.filter(
    (path) =>
      !path.endsWith('.md') &&
      !path.startsWith(MINE) &&
      !path.startsWith('labs/workbench/') &&
      !withheld.includes(path),
  );
};
