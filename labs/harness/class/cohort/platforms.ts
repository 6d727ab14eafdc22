/** What learning platforms write around the names of students when a teacher downloads a class. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';
import { Fault, messageOf } from '#contracts/faults.ts';
import { readNamedText } from '#reference/operations/read-input.ts';

/**
 * `Anna Kovács_12345_assignsubmission_file_` is a folder of Moodle, `kovacsanna_LATE_123_456_lab07.zip` a file of
 * Canvas.
 */
const DECORATED = [/^(.+?)_\d+_assignsubmission_.*$/, /^(.+?)(?:_LATE)?_\d+_\d+_.+$/];

/** The name of a submission without what Moodle and Canvas add. */
export const undecorated = (name: string): string =>
  DECORATED.map((pattern) => pattern.exec(name)?.[1]).find((each) => each !== undefined) ?? name;

/**
 * What all names begin with, up to a hyphen: GitHub's clones are called `lab-annakovacs`. '' for fewer than three
 * names.
 */
export const sharedStart = (names: readonly string[]): string => {
  const [first = ''] = names;
  const starts = [...first.matchAll(/-/g)].map(({ index }) => first.slice(0, index + 1));
  const isShared = (start: string): boolean => names.every((name) => name.startsWith(start));
  return (names.length >= 3 && starts.findLast(isShared)) || '';
};

/** What Gradescope knows of a folder. Several students may hand in together. */
export interface FromGradescope {
  readonly submitters: readonly { readonly name: string; readonly also: readonly string[] }[];
  readonly handedIn?: string;
}

export const GRADESCOPE_FILE = 'submission_metadata.yml';
const BYTES_MAX = 50_000_000;

const id = z.coerce.string().nullish();
const metadata = z.record(
  z.string(),
  z.object({
    ':submitters': z.array(z.object({ ':name': z.string(), ':email': id, ':sid': id })),
    ':created_at': z.string().nullish(),
  }),
);

const readEntry = (entry: z.infer<typeof metadata>[string]): FromGradescope => {
  const submitters = entry[':submitters'].map((each) => ({
    name: each[':name'],
    also: [each[':email'], each[':sid']].filter((other) => typeof other === 'string'),
  }));
  const time = new Date(entry[':created_at'] ?? '');
  return Number.isNaN(time.getTime())
    ? { submitters }
    : { submitters, handedIn: time.toISOString() };
};

/** Gradescope's notes about the folders beside its file. Throws Fault `usage` if the file is damaged. */
export const readGradescope = async (
  folder: string,
): Promise<ReadonlyMap<string, FromGradescope>> => {
  const file = path.join(folder, GRADESCOPE_FILE);
  if (!existsSync(file)) return new Map();
  try {
    const text = (await readNamedText(file, BYTES_MAX)).toString();
    const entries = Object.entries(metadata.parse(parse(text)));
    return new Map(entries.map(([name, entry]) => [name, readEntry(entry)]));
  } catch (error) {
    const reason = messageOf(error).split('\n')[0];
    throw new Fault('usage', `${GRADESCOPE_FILE} cannot be read: ${reason}`, { cause: error });
  }
};
