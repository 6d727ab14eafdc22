/**
 * Parses the arguments of `npm run grade cohort`: where the submissions are, who is in the class, and which labs count.
 */
import { existsSync, readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import type { Lab } from '#labs/catalog.ts';
import { envelope, wantsJson } from '#reference/terminal/envelope.ts';
import { typedPath } from '#reference/terminal/path.ts';
import { type ParsedArgs, type OptionSpec, readWords } from '#reference/terminal/words.ts';
import { hasMarkingRules, haveSameRules } from '../../context/schedule.ts';
import { type ClassFile, classFileIn, soundClassFileIn } from '#labs/harness/context/class-file.ts';
import { labsNamed, labsOfClass, withLabNumbers } from '../labs.ts';
import { DECISIONS_FILE } from './decisions.ts';
import type { Download } from './entrants.ts';
import { readHistory } from './history.ts';
import { labsOfFolder, teamsOfFolder } from './last-run.ts';
import { type Platform, PLATFORMS } from './upload/layouts.ts';
import { LIST_FILE, readClassList } from './list.ts';
import { downloadIn, unpackDownload } from './unpack.ts';

export const optionSpec: OptionSpec = {
  labs: {
    value: 'NUMBERS',
    summary: 'such as 07,08; these count before their dates too',
    byDefault: 'those of an earlier run in OUT, or of the class, or all that somebody worked on',
  },
  list: {
    value: 'FILE',
    summary:
      'the class list: the export of your platform, or a table with the columns "name" and "also"',
    byDefault: `${LIST_FILE} in or next to SUBMISSIONS`,
  },
  class: {
    value: 'DIR',
    summary: 'the folder with class.json',
    byDefault: 'SUBMISSIONS, the folder around it, or the kit',
  },
  semicolon: {
    summary: 'tables with ";" between the columns: for German, French and other spreadsheets',
  },
  json: { summary: 'the marks as JSON' },
  envelope,
  help: { summary: 'these lines' },
};

export interface CohortRequest extends Download {
  readonly out: string;
  /** Whether the teacher named the labs, in this run or in an earlier one. They then count before their dates too. */
  readonly areLabsNamed: boolean;
  /** The platform that gets a table of the marks. */
  readonly platform: Platform | undefined;
  /** The columns of the class list that have no effect. */
  readonly unreadColumns: readonly string[];
  /** The fields of the class file that have no effect. */
  readonly unreadFields: readonly string[];
  /** Tables of decisions outside of `out`. Nothing says which assignment they are about. */
  readonly misplacedTables: readonly string[];
  readonly withSemicolon: boolean;
  readonly json: boolean;
}

const usage = (message: string): Fault => new Fault('usage', message);

const isFolder = (place: string): boolean =>
  statSync(place, { throwIfNoEntry: false })?.isDirectory() === true;

const submissionsAt = (place: string, typed: string): string => {
  if (existsSync(place)) return place;
  throw usage(`there is no folder ${typed}, and no such zip file`);
};

/**
 * Checks the folder for the marks. If it has the folder `students`, an earlier run has made it, and this run continues
 * there.
 */
const outAt = (place: string, typed: string, submissions: string): string => {
  const way = path.relative(submissions, place);
  if (way === '' || !(way.startsWith('..') || path.isAbsolute(way))) {
    throw usage(`${typed} is inside the folder of the submissions: name a folder somewhere else`);
  }
  if (!existsSync(place)) return place;
  if (!isFolder(place)) throw usage(`${typed} is a file: name a new folder`);
  const hasOthers = readdirSync(place).some((name) => name !== DECISIONS_FILE);
  if (hasOthers && !isFolder(path.join(place, 'students'))) {
    throw usage(`${typed} holds other files: name a new folder, or that of an earlier run`);
  }
  return place;
};

/** The class list that was named, or found. */
const listAt = async (named: string | undefined, places: readonly string[]) => {
  const files = places.map((place) => path.join(place, LIST_FILE));
  const file = named ?? files.find((each) => existsSync(each));
  const unreadColumns: string[] = [];
  const list =
    file === undefined
      ? undefined
      : await readClassList(file, (column) => unreadColumns.push(column));
  return { list, unreadColumns };
};

/**
 * Finds the platform among the words. It counts only after OUT, because a teacher's folder may be called `moodle` too.
 */
const platformIn = (words: readonly string[]): Platform | undefined => {
  const platforms = Object.fromEntries(PLATFORMS.map((name) => [name, { summary: '' }]));
  const { values } = readWords(words, { ...optionSpec, ...platforms }, 0);
  return PLATFORMS.find((name) => values.has(name));
};

/**
 * Throws Fault `usage` if two copies of a class file differ in their marking rules. Deadlines move during a term, so
 * either copy may be the old one.
 */
const refuseTwoVersions = (
  found: ClassFile,
  own: ClassFile | undefined,
  labs: readonly Lab[] | undefined,
): void => {
  if (own?.seed !== found.seed) return;
  const haveOtherRules = [own, found].some(hasMarkingRules) && !haveSameRules(own, found, labs);
  const haveOtherZones = own.timeZone && found.timeZone && own.timeZone !== found.timeZone;
  if (!haveOtherRules && !haveOtherZones) return;
  throw usage(
    'the class.json with the submissions and the one in the kit differ in dates, time zone, weights or the penalty. Replace the old one, or name the folder of the right one with the words: class DIR',
  );
};

/** Unpacks the download, and reads the class list and the class file too. Throws Fault `usage`. */
export const readRequest = async (
  { values, rest }: ParsedArgs,
  { here, course }: { readonly here: string; readonly course: string },
): Promise<CohortRequest> => {
  const platform = platformIn(rest.slice(2));
  const [from, to] = rest.map((word) => typedPath(word));
  if (from === undefined || to === undefined) {
    throw usage(
      'name the zip file or folder of the submissions, and a new folder: npm run grade cohort SUBMISSIONS OUT',
    );
  }
  const submissions = submissionsAt(path.resolve(here, from), from);
  const out = outAt(path.resolve(here, to), to, submissions);
  const folder = isFolder(submissions)
    ? await downloadIn(submissions)
    : await unpackDownload(submissions, from);
  const around = [folder.path, submissions, path.dirname(submissions)].filter(isFolder);
  const [labs, list, classIn] = ['labs', 'list', 'class'].map((word) => values.get(word));
  const classFolder = classIn === undefined ? undefined : path.resolve(here, classIn);
  if (classFolder !== undefined && !isFolder(classFolder)) {
    throw usage(`class: expected the folder with class.json, got ${classIn}`);
  }
  const unreadFields: string[] = [];
  const classFile = classFileIn(
    classFolder === undefined ? [...around, course] : [classFolder],
    (name) => unreadFields.push(name),
  );
  if (classFolder !== undefined && !classFile) {
    throw usage(`class: there is no class.json in ${classIn}`);
  }
  const kept = labs === undefined ? await labsOfFolder(out) : undefined;
  const counting = labs === undefined ? (kept ?? labsOfClass(classFile)) : labsNamed(labs);
  if (classFile && classFolder === undefined)
    refuseTwoVersions(classFile, soundClassFileIn([course]), counting);
  return {
    submissions,
    folder,
    out,
    labs: counting,
    areLabsKept: kept !== undefined,
    areLabsNamed: labs !== undefined || readHistory(out)?.areLabsNamed === true,
    werePartners: await teamsOfFolder(out),
    ...(await listAt(list && path.resolve(here, list), around)),
    misplacedTables: [...new Set([submissions, path.dirname(submissions), here])]
      .filter((place) => place !== out)
      .map((place) => path.relative(here, path.join(place, DECISIONS_FILE)))
      .filter((file) => existsSync(path.resolve(here, file))),
    classFile: classFile && withLabNumbers(classFile),
    unreadFields,
    platform,
    withSemicolon: values.has('semicolon'),
    json: wantsJson({ values, rest }),
  };
};
