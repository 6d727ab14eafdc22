/** Every example of the page of the library prints what the page says. */
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { build } from 'esbuild';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { ROOT, scriptOptions } from '#start/bundle.mjs';
import { launch, within } from '#test/support/command.ts';
import { examples } from './examples.ts';

// Scripts find the packages that they import from a folder of the project.
mkdirSync(path.join(ROOT, '.state'), { recursive: true });
const folder = mkdtempSync(path.join(ROOT, '.state/examples-'));
afterAll(() => rmSync(folder, { recursive: true }));

beforeAll(async () => {
  for (const { name, code } of examples) writeFileSync(path.join(folder, `${name}.ts`), code);
  await build({
    ...scriptOptions(folder, '../..'),
    entryPoints: examples.map(({ name }) => path.join(folder, `${name}.ts`)),
    // In a clone, `murmuration-kit/clocks` is `reference/library/clocks.ts`.
    alias: { 'murmuration-kit': path.join(ROOT, 'reference/library') },
    write: true,
  });
});

it('the example of linearizability judges the file that it is given, if it can read it', async () => {
  const judge = (log: string) => {
    writeFileSync(path.join(folder, 'own.log'), log);
    return promisify(execFile)(process.execPath, ['linearizability.mjs', 'own.log'], {
      cwd: folder,
    });
  };
  const log = '\uFEFF0\t:invoke\t:write\t1\r\n\r\n0  :ok  :write  1\r\n';
  expect((await judge(log)).stdout).toBe('linearizable\n');
  await expect(judge(`${log}1 :invoke :append 2`)).rejects.toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('Line 4 of the log'),
  });
});

it.each(examples)('the example of $name', async ({ name, output, exitCode }) => {
  const { ended } = launch(process.execPath, [`${name}.mjs`], { cwd: folder });
  expect(await within(name, ended)).toEqual({ code: exitCode, out: output, err: '' });
});
