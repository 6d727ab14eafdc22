/** Reads the metadata file in Gradescope's download of a class, which says who handed in each folder. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import { Fault, messageOf } from '#contracts/faults.ts';
import { readNamedText } from '#reference/terminal/read-input.ts';
import type { Sender } from './file-names.ts';

/** Gradescope's data about one folder. Several students may hand in together. */
export interface FromGradescope {
  readonly submitters: readonly Sender[];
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

/**
 * Makes the sender for one submitter.
 *
 * @param keys The e-mail address and the student number, as far as they are known.
 */
export const gradescopeSender = (
  name: string,
  keys: readonly (string | null | undefined)[],
): Sender => {
  const logins = keys.flatMap((key) => key || []);
  return { platform: 'Gradescope', account: logins[0] ?? name, label: name, name, logins };
};

const readEntry = (entry: z.infer<typeof metadata>[string]): FromGradescope => {
  const submitters = entry[':submitters'].map((each) =>
    gradescopeSender(each[':name'], [each[':email'], each[':sid']]),
  );
  const time = new Date(entry[':created_at'] ?? '');
  return Number.isNaN(time.getTime())
    ? { submitters }
    : { submitters, handedIn: time.toISOString() };
};

/** Reads Gradescope's data about the folders next to its metadata file. Throws Fault `usage` if the file is damaged. */
export const readGradescope = async (
  folder: string,
): Promise<ReadonlyMap<string, FromGradescope>> => {
  const file = path.join(folder, GRADESCOPE_FILE);
  if (!existsSync(file)) return new Map();
  try {
    const text = (await readNamedText(file, BYTES_MAX)).toString();
    const { parse } = await import('yaml');
    const entries = Object.entries(metadata.parse(parse(text)));
    return new Map(entries.map(([name, entry]) => [name, readEntry(entry)]));
  } catch (error) {
    const reason = messageOf(error).split('\n')[0];
    throw new Fault('usage', `${GRADESCOPE_FILE} cannot be read: ${reason}`, { cause: error });
  }
};
