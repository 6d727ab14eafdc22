/**
 * Reads and validates `class.json`, the settings that the members of a class share. The questions in `answers.ts`
 * follow from its seed and a student's name, so a student and a teacher see the same ones on different computers.
 * `schedule.ts` reads its dates and weights.
 */
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type * as Zod from 'zod';
import { Fault, messageOf } from '#contracts/faults.ts';
import { NOT_UTF8, validText } from '#reference/host/text-encoding.ts';
import type { Penalty } from './schedule-text.ts';

export { isOfClass, normalName, questionsSeed } from './seed-rules.ts';

export interface ClassFile {
  readonly schema: 'murmuration/class/1';
  /** The name of the class: `icn-2027`. */
  readonly class: string;
  /** 32 hexadecimal digits. A new class gets a new seed, so answers of an earlier class are worth nothing. */
  readonly seed: string;
  /** When each lab without a date of its own is due: ISO 8601. */
  readonly due?: string;
  /** Numbers of the labs that count: `07`. Without them, all count. */
  readonly labs?: readonly string[];
  /** When single labs are due, by their numbers: ISO 8601. */
  readonly dates?: { readonly [lab: string]: string };
  /** The factors by which the points of single labs are multiplied. */
  readonly weights?: { readonly [lab: string]: number };
  readonly penalty?: Penalty;
  /** The zone of times that name none, such as those of Moodle's worksheet: `Europe/Berlin`. */
  readonly timeZone?: string;
}

export const CLASS_FILE = 'class.json';

const BYTES_MAX = 10_000;

export const WEIGHT_RANGE = [0.01, 100] as const;
export const PERCENT_RANGE = [0, 100] as const;

const isTimeZone = (name: string): boolean => {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).format() !== '';
  } catch {
    return false;
  }
};

/**
 * Makes the schema, which accepts unknown fields from later versions. Loading zod and making the first schema take
 * 60 ms, so both happen only if there is a class file. By its name alone, `require` would load a second copy of zod.
 */
const createSchema = () => {
  const z = createRequire(import.meta.url)(fileURLToPath(import.meta.resolve('zod'))) as typeof Zod;
  const numberIn = ([min, max]: readonly [number, number]) =>
    z.number(`expected a number from ${min} to ${max}, without quotation marks`).min(min).max(max);
  const time = z.iso.datetime({
    offset: true,
    error: 'expected a time with its zone, such as 2027-03-01T23:59:00+01:00',
  });
  const zoneError = 'expected the name of a time zone, such as "Europe/Berlin"';
  return z.object({
    schema: z.literal('murmuration/class/1', {
      error: 'expected "murmuration/class/1"; a newer kit may have written the file',
    }),
    class: z
      .string('expected the name of the class')
      .trim()
      .min(1, 'expected the name of the class')
      .max(100, 'expected at most 100 letters'),
    seed: z
      .string('expected 32 hexadecimal digits')
      .trim()
      .toLowerCase()
      .regex(/^[0-9a-f]{32}$/, 'expected 32 hexadecimal digits'),
    due: time.exactOptional(),
    labs: z
      .array(z.string(), 'expected numbers of labs, such as ["07"]')
      .nonempty()
      .exactOptional(),
    dates: z
      .record(z.string(), time, 'expected a time for each lab: { "07": TIME }')
      .exactOptional(),
    weights: z
      .record(z.string(), numberIn(WEIGHT_RANGE), 'expected a number for each lab: { "07": 2 }')
      .exactOptional(),
    penalty: z
      .object(
        {
          percentPerDay: numberIn(PERCENT_RANGE),
          percentMax: numberIn(PERCENT_RANGE).exactOptional(),
        },
        'expected an object such as { "percentPerDay": 10 }',
      )
      .exactOptional(),
    timeZone: z.string(zoneError).trim().refine(isTimeZone, zoneError).exactOptional(),
  });
};

const damaged = (file: string, reason: string): Fault =>
  new Fault('usage', `${file}: ${reason}. Correct it, or ask your teacher for a good copy`);

const parse = (file: string, text: string): unknown => {
  if (text.trim() === '') throw damaged(file, 'the file is empty');
  try {
    return JSON.parse(text);
  } catch (error) {
    const cause = /[“”„]/.test(text)
      ? 'a program has replaced the quotation marks " by “ or ”'
      : `expected JSON: ${messageOf(error)}`;
    throw damaged(file, cause);
  }
};

/** Gets each field that this kit does not know. It may be misspelled, or from a later version. */
type OnUnread = (field: string) => void;

const keysLost = (written: object = {}, read: object = {}): string[] =>
  Object.keys(written).filter((key) => !Object.hasOwn(read, key));

/** The class in the text of that file. Throws Fault `usage` with the cause if it is damaged. */
export const parseClassFile = (file: string, text: string, onUnread?: OnUnread): ClassFile => {
  const written = parse(file, text) as Partial<ClassFile>;
  const { data, error } = createSchema().safeParse(written);
  if (data) {
    for (const key of keysLost(written, data)) onUnread?.(key);
    for (const key of keysLost(written.penalty, data.penalty)) onUnread?.(`penalty.${key}`);
    return data;
  }
  const [issue] = error.issues;
  const field = issue!.path.join('.');
  throw damaged(file, field === '' ? 'expected an object' : `${field}: ${issue!.message}`);
};

/**
 * Finds the name under which the class file was saved. It may be in any letter case, and may end in the `.txt` that
 * Windows adds and hides.
 */
const fileIn = (folder: string): string | undefined => {
  if (!existsSync(folder)) return undefined;
  const names = readdirSync(folder).filter((name) => /^class\.json(?:\.txt)?$/i.test(name));
  return names.includes(CLASS_FILE) ? CLASS_FILE : names[0];
};

/** The class file in that folder; undefined if there is none. Throws Fault `usage` with the cause if it is damaged. */
export const readClassFile = (folder: string, onUnread?: OnUnread): ClassFile | undefined => {
  const file = fileIn(folder);
  if (file === undefined) return undefined;
  const path = join(folder, file);
  const status = statSync(path, { throwIfNoEntry: false });
  if (!status?.isFile()) throw damaged(file, 'expected a file');
  if (status.size > BYTES_MAX) {
    throw damaged(file, `it has ${status.size} bytes; a class file has at most ${BYTES_MAX}`);
  }
  const text = validText(readFileSync(path));
  if (text === undefined) throw damaged(file, NOT_UTF8);
  return parseClassFile(file, text, onUnread);
};

/** The seed for answers whose questions are unknown. Any value will do, as long as it is always the same. */
export const NO_SEED = 'nobody';

/** The first class file in these folders; undefined if there is none. Throws Fault `usage` if it is damaged. */
export const classFileIn = (
  folders: readonly string[],
  onUnread?: OnUnread,
): ClassFile | undefined => {
  for (const folder of folders) {
    const found = readClassFile(folder, onUnread);
    if (found) return found;
  }
  return undefined;
};

/** Like `classFileIn`, but a damaged file counts as none. */
export const soundClassFileIn = (folders: readonly string[]): ClassFile | undefined => {
  try {
    return classFileIn(folders);
  } catch (error) {
    if (error instanceof Fault) return undefined;
    throw error;
  }
};
