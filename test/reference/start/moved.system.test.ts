/** The kit's folder after it was copied with its times of change, and after it was renamed. */
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { cp } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { cleanUp, launch, ROOT, temporary, within, type Ran } from '#test/support/command.ts';

const home = temporary();
afterAll(cleanUp);

/** What a command of the labs reads. */
const PARTS = ['package.json', 'package-lock.json', 'tsconfig.json', 'reference', 'labs'];
/** The first holds signs that mean something in a URL. */
const [FIRST, COPY, RENAMED] = ['Größe #1 50%41', 'a copy', 'a new name'];

const SCRIPT = '.state/built/labs.lab-07-gossip-sync.checkpoint/program.mjs';

const copy = (from: string, to: string): Promise<void> =>
  cp(from, to, { recursive: true, preserveTimestamps: true });

const lab = (folder: string, ...words: readonly string[]): Promise<Ran> => {
  const program = ['reference/start/start.mjs', 'labs/cli.ts', '07', ...words];
  const { ended } = launch(process.execPath, program, { cwd: join(home, folder) });
  return within(`lab 07 ${words.join(' ')} in ${folder}`, ended);
};

const clockOf = (folder: string): string =>
  join(home, folder, 'labs/mine/lab-07-gossip-sync/clock.ts');

/** The texts of all files in `.state`, by name. Node.js finds the entries of its compile cache by absolute paths. */
const stateOf = (folder: string): { readonly [file: string]: string } => {
  const state = join(home, folder, '.state');
  const names = readdirSync(state, { recursive: true, encoding: 'utf8' });
  const files = names.filter(
    (name) => !name.startsWith('compiled') && statSync(join(state, name)).isFile(),
  );
  return Object.fromEntries(files.map((name) => [name, readFileSync(join(state, name), 'utf8')]));
};

it('a command works on the folder in which it is typed', async () => {
  for (const part of PARTS) await copy(join(ROOT, part), join(home, FIRST, part));
  symlinkSync(join(ROOT, 'node_modules'), join(home, FIRST, 'node_modules'), 'junction');
  // The labs of this project may hold somebody's work.
  expect(await lab(FIRST, 'reset')).toMatchObject({ code: 0, err: '' });
  expect(await lab(FIRST)).toMatchObject({ code: 3, err: '' });
  const builtAtMs = statSync(join(home, FIRST, SCRIPT)).mtimeMs;

  await copy(join(home, FIRST), join(home, COPY));
  for (const folder of [FIRST, COPY]) appendFileSync(clockOf(folder), '// my work\n');
  expect((await lab(COPY, 'reset')).out).toContain('the stub is back');
  expect(readFileSync(clockOf(COPY), 'utf8')).not.toContain('// my work');
  expect(readFileSync(clockOf(FIRST), 'utf8')).toContain('// my work');

  renameSync(join(home, FIRST), join(home, RENAMED));
  expect(await lab(RENAMED)).toMatchObject({ code: 3, err: '' });
  expect(existsSync(join(home, FIRST))).toBe(false);

  const state = stateOf(RENAMED);
  expect(Object.keys(state)).toContain('labs.json');
  for (const text of Object.values(state)) expect(text).not.toContain(basename(home));
  expect(statSync(join(home, RENAMED, SCRIPT)).mtimeMs, 'the script is not built again').toBe(
    builtAtMs,
  );
});
