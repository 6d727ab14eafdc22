/** An `answers.ts` that cannot be loaded costs the questions, and the code keeps its points. */
import { cpSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { grade } from '#labs/harness/grading/grade.ts';
import { nodeHost } from '#labs/harness/grading/node/host.ts';
import { bundleOf, isBundled } from '#labs/harness/grading/others.ts';
import { hasBrokenAnswers } from '#labs/harness/grading/result.ts';
import { launch, MAIN, ROOT, temporary } from '#test/support/command.ts';
import { checkOf, gradeFiles, lab, makeFolder, RIGHT, targetOf, TERMS } from './fixture/lab.ts';

it.each([
  ['\nexport const total = [1 2];', /^answers.ts:2 has a syntax error: Expected/],
  ['\nthrow new Error("no");', /^answers.ts:2 throws Error: no/],
  ['throw 1;', /^answers.ts cannot be loaded: 1 was thrown/],
  ['\nfor (;;);', /^answers.ts(:2)? cannot be loaded: .* still running/],
  ["import 'node:fs';", /^answers.ts:1 imports node:fs: a lab can import only/],
  ["import './helper.ts';", /^answers.ts cannot be loaded: helper.ts:1 has a syntax error/],
  [
    "import { count } from './words.ts';\ncount(1);",
    /^answers.ts:2 cannot be loaded: words.ts:5 throws/,
  ],
  ['e\0x\0', /^answers.ts:1 cannot be read: it is not in UTF-8/],
])('%j costs only the question', async (text, reason) => {
  const result = await gradeFiles({ 'answers.ts': text, 'helper.ts': '(' });
  expect([result.problem, result.points]).toEqual([undefined, 10]);
  expect(checkOf(result, '01.3').reason).toMatch(reason);
  expect(result.checks.map(hasBrokenAnswers)).toEqual([false, false, true]);
});

it('does not follow a link out of the folder', async () => {
  const folder = makeFolder();
  rmSync(join(folder, 'answers.ts'));
  symlinkSync(join(makeFolder(), 'answers.ts'), join(folder, 'answers.ts'));
  const result = await grade({ ...targetOf(folder), ...TERMS });
  expect([result.points, checkOf(result, '01.3').reason]).toEqual([
    10,
    'answers.ts is a link out of the folder',
  ]);
});

it('reports the code if that is broken too', async () => {
  const result = await gradeFiles({ 'answers.ts': '(', 'sum.ts': `${RIGHT['sum.ts']}(` });
  expect(result).toMatchObject({ points: 0, problem: { where: { file: 'sum.ts' } } });
});

it('lets answers use the code', async () => {
  const answers = "import { add } from './sum.ts';\nexport const total = add(1, 1);";
  expect((await gradeFiles({ 'answers.ts': answers })).points).toBe(12);
});

it('runs nothing of the answers in a check of the code', async () => {
  const result = await gradeFiles({ 'answers.ts': `console.log('search');${RIGHT['answers.ts']}` });
  expect(result.checks.map(({ printed }) => printed)).toEqual([undefined, undefined, 'search\n']);
});

it('bundles a layer without the answers', async () => {
  expect(
    isBundled(await bundleOf(nodeHost, { lab, folder: makeFolder({ 'answers.ts': '(' }) })),
  ).toBe(true);
});

it('tells the owner of an old stub about the parentheses, and the teacher about the line', async () => {
  const home = temporary();
  const env = { MURMURATION_LABS: join(home, 'in/oda'), MURMURATION_STATE: join(home, 'state') };
  const run = async (...words: string[]): Promise<string> =>
    (await launch(process.execPath, [MAIN[0], ...words], { env, cwd: home }).ended).out;
  const folder = join(env.MURMURATION_LABS, 'lab-01-content-address');
  cpSync(join(ROOT, 'solutions/lab-01-content-address/content.ts'), join(folder, 'content.ts'));
  const stub = "import { todo } from '#checkpoint';\nexport const explain = () => todo('01.9');";
  writeFileSync(join(folder, 'answers.ts'), stub);
  expect(await run('labs/cli.ts', '01.9')).toContain('parentheses');
  expect(await run('labs/cli.ts', '01', 'case')).toContain('parentheses');

  writeFileSync(join(folder, 'answers.ts'), stub.replace("todo('01.9')", "{ 'a': [] }"));
  await run('labs/harness/class/cli.ts', 'cohort', join(home, 'in'), join(home, 'out'));
  expect(readFileSync(join(home, 'out/marks.csv'), 'utf8')).toMatch(
    /oda,,84,.*lab 01: answers.ts:2 has a syntax error: .*parentheses/,
  );
});
