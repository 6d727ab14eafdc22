/** `npm run lab watch` in a real terminal of 80 by 24, which the program `script` provides. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { afterAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { cloneOf } from '#test/labs/harness/class/clone.ts';
import { cleanUp, launch, ROOT, temporary, until } from '#test/support/command.ts';
import { installedCourse } from '#test/support/installed.ts';
import { itSampled } from '#test/support/variants.ts';

afterAll(cleanUp);

const HOME = '\u001B[H';
const LEAVE = '\u001B[?25h\u001B[?1049l';

const openWatch = (cwd: string, words: string, env = {}) => {
  const line = `stty cols 80 rows 24; stty -g; npm run -s lab ${words}; echo "exit $?"; stty -g`;
  // With CI set, no browser opens.
  const { child, ended } = launch('script', ['-qec', line, '/dev/null'], {
    cwd,
    env: { TERM: 'xterm', SHELL: '/bin/sh', CI: 'true', ...env },
  });
  let out = '';
  child.stdout!.on('data', (text) => (out += text));
  const screen = () => stripVTControlCharacters(out.split(HOME).at(-1)!).replaceAll('\r', '');
  /** Waits for a whole screen with this text, on which nothing runs. */
  const sees = async (text: RegExp) => {
    const isReady = () => text.test(screen()) && /watching your files\n[^]*q quit$/.test(screen());
    const seen = await until(
      () => `${text} in\n${screen()}`,
      () => (isReady() ? screen() : undefined),
    );
    expect(seen.split('\n')).toHaveLength(24);
    expect(seen).not.toMatch(/npm run|.{81}/);
    return seen;
  };
  return {
    sees,
    press(keys: string, text: RegExp) {
      child.stdin!.write(keys);
      return sees(text);
    },
    /** Returns what the shell shows afterwards, and expects the terminal as it was. */
    async end(key: string) {
      child.stdin!.write(key);
      await ended;
      const lines = out.trim().split('\r\n');
      expect(lines.at(-1)).toBe(lines[0]);
      return out.split(LEAVE)[1];
    },
  };
};

const solve = (mine: string, number: string, only?: string) => {
  const { name, files } = findLab(number)!;
  for (const file of only ? [only] : files) {
    cpSync(join(ROOT, 'solutions', name, file), join(mine, name, file));
  }
};
const edit = (file: string, from: string, to: string) =>
  writeFileSync(file, readFileSync(file, 'utf8').replace(from, to));

const withPackages = (folder: string, from: string) => {
  symlinkSync(join(from, 'node_modules'), join(folder, 'node_modules'));
  return folder;
};
const clone = async () => {
  const folder = temporary();
  cloneOf(folder, /^test\/(?!support)|\/mutants\//);
  return withPackages(folder, ROOT);
};

itSampled(
  [
    ['a clone', 'labs/mine', clone],
    ['a course folder', '.', () => installedCourse()],
  ],
  ([kind]) => kind === 'a course folder',
)(
  'leads through the warm-up and two labs in %s, and git carries them elsewhere',
  async (_, place, make) => {
    const folder = await make();
    const mine = join(folder, place);
    const watch = openWatch(folder, 'watch');
    await watch.sees(/cleo never hears the rumor[^]*press r to read what to write[^]*0\/3 checks/);
    await watch.press('r', /Step 1: Retry[^]*setTimer/);
    solve(mine, '00');
    await watch.sees(/PASS[^]*:lab 07[^]*n for lab 01[^]*0\/13 labs/);
    await watch.press('n', /01\.1 not written yet[^]*0\/9 checks/);
    await watch.press('r', /# Lab 01[^]*-- 1-21 of/);
    await watch.press(' ', /-- 22-42 of/);
    const sorted = 'JSON.stringify(value, Object.keys(value).sort())';
    edit(join(mine, 'lab-01-content-address/content.ts'), "todo('01.1')", sorted);
    await watch.sees(/01\.2 FAIL[^]*\[#xxxx\.{4}\]/);
    for (const hint of [/hint 1\/2/, /hint 2\/2/, /hint 1\/3/]) await watch.press('h', hint);
    await watch.press('t', /other nodes give/);
    await watch.press('n', /Lab 01 is not finished/);
    solve(mine, '01', 'content.ts');
    await watch.sees(/press c to see the question/);
    await watch.press('c', /answer +\S*answers\.ts/);
    solve(mine, '01');
    await watch.sees(/PASS[^]*n for lab 02[^]*1\/13 labs/);
    await watch.press('n', /02\.1 not written yet/);
    await watch.press(':lab 02 give-up\r', /recorded as given up[^]*:lab 02 diff/);
    solve(mine, '02');
    await watch.sees(/PASS[^]*2\/13 labs/);
    expect(await watch.end('q')).toMatch(/npm run lab 02 watch\s+exit 0/);

    const run = (cwd: string, program: string, ...words: string[]) =>
      launch(program, words, { cwd }).ended;
    const own = join(place, 'lab-01-content-address/example.test.ts');
    expect((await run(folder, 'npx', 'vitest', 'run', own)).out).toMatch(/3 passed/);

    const other = temporary();
    const git = (...words: string[]) => execFileSync('git', words, { cwd: folder });
    git('init', '--quiet');
    writeFileSync(join(folder, '.git/info/exclude'), 'node_modules\n');
    git('add', '--all');
    git('-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '-qm', 'Two labs');
    git('clone', '--quiet', '.', other);
    withPackages(other, folder);
    const type = async (cwd: string, ...words: string[]) =>
      (await run(cwd, 'npm', 'run', '-s', ...words)).out;
    expect(await type(other, 'lab')).toMatch(
      /(?:0[12] .*not graded here .*\s+){2}[^]*next +npm run grade\n$/,
    );
    await type(other, 'grade');
    expect(await type(other, 'lab')).toMatch(/(?:0[12] .*passed, 100 points .*\s+){2}/);
    expect(await type(other, 'lab', '02', 'case')).toBe(await type(folder, 'lab', '02', 'case'));
  },
);

it('draws a picture, shows a type error, goes to a typed lab, and ends at Ctrl-C', async () => {
  const home = temporary();
  const env = { MURMURATION_LABS: home, MURMURATION_STATE: join(home, 'state') };
  const { name, files } = findLab('03')!;
  solve(home, '03');
  edit(join(home, name, files[0]!), '', 'export const count: 1 = 2;\n');
  const watch = openWatch(ROOT, '03 watch', env);
  await watch.sees(/type error/);
  const [page] = /\S+\.html/.exec(await watch.press('p', /page +\S+\.html/))!;
  expect(existsSync(join(ROOT, page))).toBe(true);
  const inSecondTerminal = ['run', '-s', 'lab', '02', 'hint'];
  await launch('npm', inSecondTerminal, { env }).ended;
  await watch.press(':case\r', /03\.9/);
  await watch.press(':01 --watch\r', /01\.1 not written yet/);
  expect(await watch.end('\u0003')).toMatch(/exit 130/);
});
