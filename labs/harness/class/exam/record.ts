/**
 * Reads `exam.json`, the record of a paper exam: its seed, and which student has which sheet. Sheets may be printed
 * already, so a later run in the same folder only adds sheets.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import { readNamedText } from '#reference/terminal/read-input.ts';
import { normalName } from '../../context/class-file.ts';
import { EXAM_FILE, SCHEMA_1, SCHEMA_2 } from './files.ts';

const BYTES_MAX = 1_048_576;

const OWNER = z.object({
  /** The name in the class list. A variant, which is a sheet for no particular student, has none. */
  name: z.string().optional(),
  /** The name that is printed on the sheet. */
  student: z.string().optional(),
});

const RECORD = z.object({
  schema: z.enum([SCHEMA_1, SCHEMA_2]),
  seed: z.string().min(1),
  labs: z.array(z.string()).min(1),
  sheets: z.array(OWNER.extend({ code: z.string() })).min(1),
});

export type Owner = z.infer<typeof OWNER>;
export type ExamRecord = z.infer<typeof RECORD>;

/** The record in a folder; undefined if it has no exam. Throws Fault `usage` if the record is damaged or lost. */
export const readRecord = async (folder: string): Promise<ExamRecord | undefined> => {
  const file = join(folder, EXAM_FILE);
  if (!existsSync(file)) {
    const page = ['key.html', 'sheets.html'].find((name) => existsSync(join(folder, name)));
    if (page === undefined) return undefined;
    throw new Fault(
      'usage',
      `OUT has ${page}, but no ${EXAM_FILE} with its seed. Put that file back, or name a new folder`,
    );
  }
  const text = String(await readNamedText(file, BYTES_MAX));
  try {
    return RECORD.parse(JSON.parse(text));
  } catch (cause) {
    throw new Fault(
      'usage',
      `${file} is damaged, or its format is newer than ${SCHEMA_2}. Restore it, or name a new folder`,
      { cause },
    );
  }
};

/** Maps each student's name, and each variant's index among the variants, to that owner. */
const byIdentity = (owners: readonly Owner[]): ReadonlyMap<string | number, Owner> => {
  let variants = 0;
  return new Map(
    owners.map((owner) => [owner.name === undefined ? variants++ : normalName(owner.name), owner]),
  );
};

/** The owner of each sheet: earlier ones keep their places, and new ones follow. */
export const mergeOwners = (
  earlier: readonly Owner[],
  wanted: readonly Owner[],
): readonly Owner[] => [...new Map([...byIdentity(earlier), ...byIdentity(wanted)]).values()];
