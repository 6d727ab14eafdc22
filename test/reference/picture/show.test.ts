/** Where the page of a run is written, and where it is not. */
import { chmodSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { checkPlace, showPage } from '#reference/picture/show.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { itOnUnix } from '#test/support/systems.ts';
import { sample } from './sample.ts';

afterAll(cleanUp);

const takes = [{ label: 'Run', recording: sample }];

const show = (folder: string, to: string): ReturnType<typeof showPage> =>
  showPage('run', takes, { to: join(folder, to), open: false });

it('writes the file that was named, and replaces an earlier page', async () => {
  const folder = temporary();
  const file = join(folder, 'run.html');
  expect(await show(folder, 'run.html')).toEqual({ file, replaced: false });
  const text = readFileSync(file, 'utf8');
  expect(text.length).toBeLessThan(400_000);
  writeFileSync(file, `${text}<!-- earlier -->`);
  expect(await show(folder, 'run.html')).toEqual({ file, replaced: true });
  expect(readFileSync(file, 'utf8')).toBe(text);
});

/** What writing the page throws, and what looking at its place throws. */
const errorsAt = (folder: string, to: string): Promise<unknown[]> =>
  Promise.all(
    [() => show(folder, to), async () => checkPlace(join(folder, to))].map((attempt) =>
      attempt().catch((error: unknown) => error),
    ),
  );

const bothSay = (reason: string): object[] => {
  const refusal = {
    code: 'usage',
    message: expect.stringContaining(`cannot be written: ${reason}`),
  };
  return [refusal, refusal];
};

it.each([
  ['nowhere/run.html', 'there is no such folder'],
  ['file/run.html', 'there is no such folder'],
  ['taken', 'it is a folder'],
])('says why it cannot write %s', async (to, reason) => {
  const folder = temporary();
  mkdirSync(join(folder, 'taken'));
  writeFileSync(join(folder, 'file'), '');
  expect(await errorsAt(folder, to)).toMatchObject(bothSay(reason));
  expect(existsSync(join(folder, 'nowhere'))).toBe(false);
});

// Windows reports an invalid name as a missing file.
itOnUnix('says that a name is too long', async () => {
  const to = `${'x'.repeat(300)}.html`;
  expect(await errorsAt(temporary(), to)).toMatchObject(bothSay('the name is too long'));
});

it('looks at a place and writes nothing there', async () => {
  const folder = temporary();
  checkPlace(join(folder, 'run.html'));
  expect(existsSync(join(folder, 'run.html'))).toBe(false);
  await show(folder, 'run.html');
  checkPlace(join(folder, 'run.html'));
});

itOnUnix('tells a user other than root where it may not write', async ({ skip }) => {
  skip(process.getuid?.() === 0, 'root may write everywhere');
  const folder = temporary();
  chmodSync(folder, 0o500);
  expect(await errorsAt(folder, 'run.html')).toMatchObject(bothSay('you may not write there'));
});
