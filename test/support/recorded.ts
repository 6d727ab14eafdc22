/** Files that tests make from the code, in whole or in part. `npm run renew` writes them again. */
import { existsSync, writeFileSync } from 'node:fs';
import { dirname, relative } from 'node:path';
import { expect, inject } from 'vitest';
import { textOf } from './text.ts';

/**
 * Expects that a file has this text. With `--update`, it first writes a file that differs. Unlike a file snapshot of
 * vitest it writes at once, so several tests can each renew their part of a page.
 *
 * @param path from the root of the project
 * @param steady removes what may differ from run to run
 */
export const expectRecorded = (path: string, text: string, steady = (all: string) => all): void => {
  const file = new URL(`../../${path}`, import.meta.url);
  const recorded = () => (existsSync(file) ? steady(textOf(path)) : undefined);
  if (inject('isRenewing') && recorded() !== steady(text)) writeFileSync(file, text);
  // Other tests of this folder may make their records from this one.
  const folder = relative('.', dirname(expect.getState().testPath!)).replaceAll('\\', '/');
  expect(
    steady(text),
    `${path} differs from what the code gives. If the code is right, type "npm run renew ${folder}"`,
  ).toBe(recorded());
};
