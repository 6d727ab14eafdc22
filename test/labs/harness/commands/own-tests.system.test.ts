/** `npm run lab NN test` with the real vitest, and the example tests that come with the stubs. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, it } from 'vitest';
import type { JsonTestResults } from 'vitest/reporters';
import { allLabs } from '#labs/catalog.ts';
import { EXAMPLE_TEST } from '#labs/harness/context/own-tests.ts';
import { wordsToRun } from '#start/built.mjs';
import { cleanUp, launch, ROOT, temporary, within, type Started } from '#test/support/command.ts';

afterAll(cleanUp);

it('has examples that each solution passes, and each stub fails', async () => {
  const labs = [
    ...allLabs().map(({ name }) => ({ name, kit: ROOT })),
    { name: 'lab-90-who-lacks', kit: join(ROOT, 'test/labs/small-lab') },
  ];
  const home = temporary();
  const expected: { [file: string]: string } = {};
  for (const { name, kit } of labs) {
    const stub = join(kit, 'labs', name, 'stub');
    cpSync(stub, join(home, 'stub', name), { recursive: true });
    cpSync(join(kit, 'solutions', name), join(home, 'solution', name), { recursive: true });
    cpSync(join(stub, EXAMPLE_TEST), join(home, 'solution', name, EXAMPLE_TEST));
    expected[join('stub', name, EXAMPLE_TEST)] = 'failed';
    expected[join('solution', name, EXAMPLE_TEST)] = 'passed';
  }
  const program = wordsToRun('labs/harness/commands/own-tests/child.ts');
  // One thread for all files saves most of the time.
  const words = [...program, '--no-isolate', '--reporter=json', '--outputFile=report.json'];
  await within('vitest', launch(process.execPath, words, { cwd: home }).ended);
  const report = JSON.parse(readFileSync(join(home, 'report.json'), 'utf8')) as JsonTestResults;
  const found = report.testResults.map(({ name, status }) => [relative(home, name), status]);
  expect(Object.fromEntries(found)).toEqual(expected);
});

const folder = join(temporary(), 'my work (1)');

const start = (...words: readonly string[]): Started => {
  const cli = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts'];
  return launch(process.execPath, [...cli, '01', 'test', 'of', folder, ...words]);
};

/** Writes the only test of the folder. */
const write = (body: string, timeoutMs = 60_000): void =>
  writeFileSync(
    join(folder, 'own.test.ts'),
    `import { expect, test } from 'vitest';
    import { todo } from '#checkpoint';
    test('mine', () => { ${body} }, ${timeoutMs});`,
  );

it('says that a folder has no test', async () => {
  mkdirSync(folder);
  const { code, out } = await within('the end', start().ended);
  expect({ code, out }).toEqual({ code: 3, out: expect.stringContaining('NAME.test.ts') });
});

it('runs the usual names of test files, and writes no colours into a pipe', async () => {
  const home = temporary();
  const names = ['a.spec.ts', 'b.test.js', 'c.spec.mjs', 'd.test.mts'];
  for (const name of names) {
    writeFileSync(
      join(home, name),
      "import { expect, test } from 'vitest'; test('no', () => expect([1]).toEqual([2]));",
    );
  }
  const words = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', '01', 'test', 'of', home];
  const env = { NO_COLOR: undefined, TERM: 'xterm' };
  const { code, out } = await within('the end', launch(process.execPath, words, { env }).ended);
  expect(names.filter((name) => !out.includes(`${name} > no`))).toEqual([]);
  expect(out).not.toContain('\u001B');
  expect(code).toBe(1);
});

it('ends an endless loop, and names its test', async () => {
  write('for (;;);', 100);
  const { code, out } = await within('the end', start().ended);
  expect(out).toContain('lab 01  FAIL: the test "mine" was still running after 0.1 s\n');
  expect(out).toMatch(/ next {6}npm run lab 01 test of ".*my work \(1\)" watch\n$/);
  expect(code).toBe(1);
});

it('fails a test whose promise never settles, and goes on with the real timers', async () => {
  writeFileSync(
    join(folder, 'own.test.ts'),
    `import * as timers from 'node:timers';
    import { expect, test } from 'vitest';
    test('waits', () => new Promise(() => {}), 100);
    test('next', () => {
      expect(setTimeout).toBe(timers.setTimeout);
      expect(performance.now).toBe(Performance.prototype.now);
    });`,
  );
  const { code, out } = await within('the end', start().ended);
  expect(out).toContain('Test timed out in 100ms');
  expect(out).toContain('✓ next');
  expect(code).toBe(1);
});

it.each([
  ['a hook', "beforeAll(suspend, 500); test('mine', () => {});", 600],
  ['a test', "test('mine', suspend, 500);", 1_700],
])('does not count the time in which %s is suspended', async (_, statements, suspendedMs) => {
  writeFileSync(
    join(folder, 'own.test.ts'),
    `import { writeSync } from 'node:fs';
    import { setTimeout as sleep } from 'node:timers/promises';
    import { beforeAll, test } from 'vitest';
    const suspend = () => {
      writeSync(1, 'process ' + process.pid + ' stops');
      process.kill(process.pid, 'SIGSTOP');
      return sleep(20);
    };
    ${statements}`,
  );
  const { said, ended } = start();
  const pid = Number((await said(/process (\d+) stops/))[1]);
  await sleep(suspendedMs);
  // The signal is repeated until the process is gone, because a busy computer may suspend it late.
  using _signals = setInterval(
    () => void Promise.try(() => process.kill(pid, 'SIGCONT')).catch(() => {}),
    20,
  );
  expect(await within('the end', ended)).toMatchObject({ code: 0 });
});

it('tells a todo from a failure and from a pass, at every save', async () => {
  write("todo('01.6');");
  const { child, said, ended } = start('watch');
  await said(/lab 01 {2}not written yet: .* of task 01\.6\n/);
  write('expect(1 + 1).toBe(3);');
  await said(/expected 2 to be 3[^]*lab 01 {2}FAIL/);
  write('expect(1 + 1).toBe(2);');
  await said(/lab 01 {2}no test fails\n/);
  child.kill();
  expect((await within('the end', ended)).err).toBe('');
});
