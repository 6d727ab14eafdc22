/** A teacher sees a student's failure again, from the submission as it was handed in. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { readGrade } from '#labs/harness/class/document.ts';
import { openGrading } from '#labs/harness/commands/asked.ts';
import { readRequest } from '#labs/harness/commands/request.ts';
import { sourceOf } from '#labs/harness/commands/verdict/open-grader.ts';
import { questionsSeed } from '#labs/harness/context/class-file.ts';
import type { Result } from '#labs/harness/grading/result.ts';
import { cleanUp, launch, MAIN, ROOT, temporary, type Ran } from '#test/support/command.ts';
import { below, programsOf, writeFiles, zipped } from '../class/classes.ts';
import { write } from '../class/clone.ts';
import { openContext } from './context.ts';

const LAB = findLab('07')!;
const CLASS = { schema: 'murmuration/class/1', class: 'a', seed: '1'.repeat(32) };
const AS = ['as', 'Ann Lee'];
const home = temporary();
const env = { MURMURATION_LABS: join(home, 'mine'), MURMURATION_STATE: join(home, 'state') };
const run = (...words: string[]): Promise<Ran> =>
  launch(process.execPath, [MAIN[0], ...words], { env, cwd: home }).ended;
const lab = (...words: string[]): Promise<Ran> => run('labs/cli.ts', ...words);

let marked: Result;
const tokenOf = (id: string): string => marked.checks.find((check) => check.id === id)!.token!;
const verdicts = ({ checks }: Result): unknown =>
  checks.map(({ verdict, token }) => [verdict, token]);

beforeAll(async () => {
  const [solution] = await programsOf(LAB);
  const { checks } = await LAB.checkpoint();
  const { symbol } = checks.find(({ id }) => id === '07.12')!.place;
  const files = { ...solution!.files, 'answers.ts': `export const ${symbol} = () => 0;` };
  const zip = await zipped(below(LAB.name, files));
  write(home, 'class.json', JSON.stringify(CLASS));
  write(home, 'in/Ann Lee.zip', zip);
  write(home, 'in/Ann Lee_7/work.zip', zip);
  writeFiles(join(home, 'in/a clone/labs/mine', LAB.name), files);
  writeFiles(join(home, 'out/students/Ann Lee', LAB.name), {
    ...files,
    'seed.txt': questionsSeed(CLASS, 'Ann Lee'),
  });
  const { out } = await run(
    'labs/harness/class/cli.ts',
    '07',
    'of',
    'in/Ann Lee.zip',
    ...AS,
    'json',
  );
  marked = readGrade(out)!.labs[0]!;
});
afterAll(cleanUp);

test.each([
  ['in/Ann Lee.zip', ': '],
  ['in/Ann Lee_7', ': '],
  ['in/a clone', `/labs/mine/${LAB.name}/`],
])('a wrong answer is replayed from %s', async (path, inside) => {
  const { code, out } = await lab('replay', tokenOf('07.12'), 'of', path, ...AS);
  expect(code).toBe(1);
  expect(out).not.toMatch(/has changed|not the code/);
  expect(out).toContain(`where     ${home}/${path}${inside}answers.ts:1`);
  expect(out).toContain(`next      npm run lab 07 of "${path}" as "Ann Lee"\n`);
});

test('a picture is drawn from a zip file', async () => {
  const { code } = await lab('07.5', 'of', 'in/Ann Lee.zip', 'html', 'to', 'run.html');
  expect(code).toBe(0);
  expect(readFileSync(join(home, 'run.html'), 'utf8')).toContain('<title>Lab 07, check 07.5');
});

test('a missing file counts as the stub, as it does for a mark', async () => {
  write(home, 'part/clock.ts', readFileSync(join(ROOT, 'solutions', LAB.name, 'clock.ts')));
  expect(await lab('07.1', 'of', 'part')).toMatchObject({
    code: 0,
    out: expect.stringContaining('log.ts of lab 07 was missing'),
  });
});

test('an archive that cannot be opened is named', async () => {
  write(home, 'in/bad.zip', 'PK');
  expect(await lab('07', 'of', 'in/bad.zip')).toMatchObject({
    code: 64,
    err: expect.stringContaining('bad.zip'),
  });
});

test.each(['in/Ann Lee.zip', `out/students/Ann Lee/${LAB.name}`])(
  '%s gets the sandbox',
  async (path) => {
    const context = openContext();
    const { subject } = await openGrading(
      LAB,
      readRequest(['07', 'of', join(home, path)]),
      context,
    );
    context.end();
    expect(sourceOf(subject)).toMatchObject({
      sandbox: { wrapper: expect.any(Array) },
    });
  },
);

test('kept files give the same verdict without a name, whatever class the kit is in', async () => {
  write(home, 'mine/class.json', JSON.stringify({ ...CLASS, seed: '2'.repeat(32) }));
  await lab('name', 'teacher');
  const of = ['of', 'out/students/Ann Lee', 'json'];
  expect(verdicts(JSON.parse((await lab('07', ...of)).out))).toEqual(verdicts(marked));
  expect(JSON.parse((await lab('replay', tokenOf('07.12'), ...of)).out)).toMatchObject({
    verdict: 'fail',
    sameCode: true,
  });
});
