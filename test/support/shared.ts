/** Costly things that several test files need, such as the package or the site. */
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inject } from 'vitest';
import { until } from './command.ts';

/** Makes something once for all test files of a run, in a folder of that name. Its value must be JSON. */
export const shared = async <Value>(
  name: string,
  make: (folder: string) => Promise<Value>,
): Promise<Value> => {
  const folder = join(inject('runFolder'), name);
  const note = `${folder}.json`;
  // Only the first caller makes the folder, and gets its name back.
  if (mkdirSync(folder, { recursive: true }) !== undefined) {
    const made = await make(folder).then(
      (value) => ({ value }),
      (error) => ({ error: String(error) }),
    );
    writeFileSync(`${note}.new`, JSON.stringify(made));
    renameSync(`${note}.new`, note);
  }
  // The deadline is that of the test.
  await until(`the ${name}`, () => existsSync(note) || undefined, Infinity);
  const { value, error } = JSON.parse(readFileSync(note, 'utf8'));
  if (error) throw new Error(error);
  return value;
};
