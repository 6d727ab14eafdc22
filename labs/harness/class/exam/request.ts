/**
 * Reads and validates the arguments of `npm run grade exam`, and combines them with the class list and with an earlier
 * exam in the same folder.
 */
import { randomBytes } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { Fault } from '#contracts/faults.ts';
import { allLabs, LABS, type Lab } from '#labs/catalog.ts';
import { wholeNumber, type ParsedArgs } from '#reference/terminal/words.ts';
import { normalName, readClassFile, type ClassFile } from '../../context/class-file.ts';
import { listed } from '../../context/layout.ts';
import type { Places } from '../../context/places.ts';
import { LIST_FILE, readClassList } from '../cohort/list.ts';
import { above } from '../handout/new-folder.ts';
import { labsNamed, labsOfClass } from '../labs.ts';
import { SHEETS_MAX } from './draw.ts';
import { EXAM_FILE, SCHEMA_2, type Schema } from './files.ts';
import { PAGES } from './questions/questions.ts';
import { mergeOwners, readRecord, type ExamRecord, type Owner } from './record.ts';

export interface ExamRequest {
  readonly out: string;
  readonly schema: Schema;
  readonly seed: string;
  readonly labs: readonly Lab[];
  readonly owners: readonly Owner[];
  /** Students who keep their earlier sheets, although the list no longer has them. */
  readonly unlisted: readonly string[];
  readonly earlier: ExamRecord | undefined;
}

const usage = (message: string): Fault => new Fault('usage', message);

/** A secret seed has 16 bytes in version 1, and 20 in version 2. */
const SEED_BYTES = 20;
const SEED_OF_VERSION_1 = /^[\da-f]{32}$/;

export const isSecret = (seed: string): boolean => /^[\da-f]{32,}$/.test(seed);

const withQuestions = (labs: readonly Lab[], schema: Schema): readonly Lab[] =>
  labs.filter(({ name }) => PAGES[schema].has(name));

export const numbersOf = (labs: readonly Lab[]): string => listed(labs.map(({ number }) => number));

export const labsForPaper = (): string => numbersOf(withQuestions(allLabs(), SCHEMA_2));

const isInKit = (folder: string): boolean =>
  existsSync(join(folder, 'labs', 'catalog.ts')) ||
  (dirname(folder) !== folder && isInKit(dirname(folder)));

const folderOf = (typed: string | undefined, here: string): string => {
  if (typed === undefined) throw usage('OUT: name a new folder: npm run grade exam ../midterm');
  const out = resolve(here, typed);
  const existing = above(out);
  if (isInKit(existing)) {
    throw usage(
      `OUT: ${typed} is in a clone or a handout, from where the key could reach students. Choose a folder next to it, such as ../midterm`,
    );
  }
  if (!statSync(existing).isDirectory()) throw usage(`OUT: ${existing} is a file`);
  return out;
};

const labsOf = (
  typed: string | undefined,
  classFile: ClassFile | undefined,
  schema: Schema,
): readonly Lab[] => {
  const labs =
    typed === undefined ? withQuestions(labsOfClass(classFile) ?? LABS, schema) : labsNamed(typed);
  const without = labs.find(({ name }) => !PAGES[schema].has(name));
  if (labs.length > 0 && !without) return labs;
  if (without && PAGES[SCHEMA_2].has(without.name)) {
    throw usage(
      `labs: this exam is from an earlier version of the kit, which had no questions on lab ${without.number}. Name a new folder`,
    );
  }
  const problem = without ? `lab ${without.number} has no` : 'none of your labs has';
  throw usage(
    `labs: ${problem} questions for paper. Choose among ${labsForPaper()}, as in: labs 05,07`,
  );
};

const wantedOwners = async (
  args: ParsedArgs,
  here: string,
  earlier: ExamRecord | undefined,
): Promise<readonly Owner[]> => {
  const { values } = args;
  const variants = Array.from(
    { length: wholeNumber(args, 'variants', 0, [1, SHEETS_MAX]) },
    () => ({}),
  );
  const list = resolve(here, values.get('list') ?? LIST_FILE);
  const isTyped = values.has('list');
  if (!isTyped && values.has('variants')) return variants;
  if (!isTyped && !existsSync(list)) {
    if (earlier) return [];
    throw usage(
      `this folder has no ${LIST_FILE}. Add "list FILE" for a sheet for each student, or "variants 4" for sheets without names`,
    );
  }
  const students = (await readClassList(list)).map(({ name, fullName = name }) => ({
    name,
    student: name.includes(fullName) ? name : `${fullName} (${name})`,
  }));
  const names = new Set(students.map(({ name }) => normalName(name)));
  if (isTyped || !earlier || earlier.sheets.some(({ name }) => name && names.has(normalName(name))))
    return [...students, ...variants];
  throw usage(
    `nobody in ${LIST_FILE} has a sheet in OUT. Add "list FILE" or "variants N" to say whom the exam is for`,
  );
};

/** The error for a run that would replace the answer key of sheets that may be printed already. */
export const anotherExam = (difference: string): Fault =>
  usage(`OUT has an exam ${difference}, and its key would be lost. Name a new folder`);

/** Throws Fault `usage`. */
export const readRequest = async (
  args: ParsedArgs,
  { root, here }: Pick<Places, 'root' | 'here'>,
): Promise<ExamRequest> => {
  const { values, rest } = args;
  const out = folderOf(rest[0], here);
  const earlier = await readRecord(out);
  const classFile = readClassFile(root);

  const seed =
    values.get('seed')?.trim() ?? earlier?.seed ?? randomBytes(SEED_BYTES).toString('hex');
  if (seed === '' || seed.toLowerCase() === classFile?.seed) {
    const problem = seed === '' ? 'it is empty' : 'students have this one in class.json';
    throw usage(`seed: ${problem}. Leave out "seed" to get a secret one`);
  }
  if (earlier && seed !== earlier.seed) throw anotherExam('with another seed');
  // New questions from such a seed would not fit the sheets that were printed.
  if (!earlier && SEED_OF_VERSION_1.test(seed)) {
    throw usage(
      `seed: 32 hex digits belong to an exam of an earlier version. To make it again, copy its ${EXAM_FILE} into OUT. For a new exam, leave out "seed"`,
    );
  }

  const schema = earlier?.schema ?? SCHEMA_2;
  const labs = labsOf(values.get('labs') ?? earlier?.labs.join(), classFile, schema);
  if (earlier && !isDeepStrictEqual(labs, labsNamed(...earlier.labs)))
    throw anotherExam('about other labs');

  const wanted = await wantedOwners(args, here, earlier);
  const owners = mergeOwners(earlier?.sheets ?? [], wanted);
  if (owners.length > SHEETS_MAX) {
    throw usage(
      `an exam has at most ${SHEETS_MAX} sheets, and this one needs ${owners.length}. For so many students, print copies of "variants 20"`,
    );
  }
  const hasList = wanted.some(({ name }) => name !== undefined);
  const unlisted = owners
    .filter((owner) => hasList && !wanted.includes(owner))
    .flatMap(({ name }) => name ?? []);
  return { out, schema, seed, labs, owners, unlisted, earlier };
};
