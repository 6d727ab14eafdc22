/** A kit whose files all have the line ends of Windows, as some unpackers, editors and shares write them. */
import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { cleanUp, launch, ROOT, within, type Ran } from '#test/support/command.ts';
import { copyKit } from './small-lab/kit.ts';

const TEXT = /\.(?:ts|[cm]js|json|md|txt|html|css)$/;
/** What tests need besides the commands. */
const FOR_TESTS = ['README.md', 'manual.md', 'vitest.config.ts', 'test/docs', 'test/support'];

let kit: string;
beforeAll(() => {
  kit = copyKit();
  for (const part of FOR_TESTS) cpSync(join(ROOT, part), join(kit, part), { recursive: true });
  for (const name of readdirSync(kit, { recursive: true, encoding: 'utf8' })) {
    if (name.startsWith('node_modules') || !TEXT.test(name)) continue;
    const path = join(kit, name);
    writeFileSync(path, readFileSync(path, 'utf8').replaceAll(/\r?\n/g, '\r\n'));
  }
});
afterAll(cleanUp);

const start = (cwd: string, ...words: readonly string[]): Promise<Ran> =>
  within(words.join(' '), launch(process.execPath, words, { cwd }).ended);

it('grades a lab as it does elsewhere, and names the same lines', async () => {
  const words = 'reference/start/start.mjs labs/cli.ts 02 of labs/lab-02-frames/stub seed x';
  const [converted, plain] = await Promise.all(
    [kit, ROOT].map((cwd) => start(cwd, ...words.split(' '))),
  );
  expect(converted!.out).toMatch(/where .*frames\.ts:\d+/);
  expect(converted).toEqual(plain);
});

it('passes tests that read its pages', async () => {
  const files = ['test/docs/diagrams.test.ts', 'test/docs/glossary.test.ts'];
  const { code, out, err } = await start(kit, 'node_modules/vitest/vitest.mjs', 'run', ...files);
  expect({ code, out, err }).toMatchObject({ code: 0, err: '' });
});
