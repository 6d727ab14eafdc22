/** The smallest lab, built in a clone from the blocks of `labs/README.md`. It is no layer. */
import { appendFileSync, cpSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { typeErrors } from '#test/released/type-errors.ts';
import { cleanUp, launch, ROOT, temporary, type Ran } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { cloneOf, write } from './harness/class/clone.ts';

const PAGE = textOf('labs/README.md');
const sectionOf = (heading) => PAGE.split(/^## /m).find((text) => text.startsWith(heading))!;
const filesUnder = (heading) => [
  ...sectionOf(heading).matchAll(/^`(\S+)`,.*:\n\n```\w+\n([^]*?)^```/gm),
];
const FILES = filesUnder('The smallest lab');
const ROW = /^```ts\n( +\{\n[^]*?)^```/m.exec(PAGE)![1]!;
const COMMANDS = /^```sh\n([^]*?)\n```/m.exec(PAGE)![1]!.split('\n');
const NAME = 'lab-14-counter';

const home = temporary();
const [kit, handout] = [join(home, 'kit'), join(home, 'counters')];
const type = (line: string, cwd = kit): Promise<Ran> => {
  const [program, ...words] = line.split(' ');
  return launch(program!, words, { cwd }).ended;
};
const lab = (words: string, cwd = kit): Promise<Ran> => type(`npm run -s lab ${words}`, cwd);
const addRow = (row: string): void =>
  write(kit, 'labs/catalog.ts', textOf('labs/catalog.ts').replace(/^(?=\];$(?![^]*^\];$))/m, row));
const copySolution = (to: string): void =>
  cpSync(join(kit, 'solutions', NAME), join(to, NAME), { recursive: true });

beforeAll(() => {
  cloneOf(kit, /^\.docs\//);
  symlinkSync(join(ROOT, 'node_modules'), join(kit, 'node_modules'));
  appendFileSync(join(kit, '.git/info/exclude'), 'node_modules\n');
  for (const [, file, text] of FILES) write(kit, file!, text!);
  addRow(ROW);
});
afterAll(cleanUp);

test('its files compile', () => {
  const sources = FILES.map(([, file]) => file!).filter((file) => file.endsWith('.ts'));
  expect(FILES).toHaveLength(6);
  expect(typeErrors(kit, [...sources, 'labs/catalog.ts'])).toEqual([]);
});

test('the commands of the page make a handout, in which a student gets the points', async () => {
  for (const line of COMMANDS) expect(await type(line)).toMatchObject({ code: 0, err: '' });
  symlinkSync(join(ROOT, 'node_modules'), join(handout, 'node_modules'));
  expect(await lab('14', handout)).toMatchObject({ code: 3 });
  copySolution(join(handout, 'labs/mine'));
  expect((await type('npm run -s grade 14', handout)).out).toContain('100 of 100 points');
});

test('a class is graded', async () => {
  copySolution(join(home, 'class/ann'));
  write(home, 'class/ben/counter.ts', 'export const value = () => 0;');
  const { code, out, err } = await type('npm run -s grade cohort ../class ../marks');
  expect({ code, err }).toEqual({ code: 0, err: '' });
  expect(out).toContain('100 of 100  ann');
  expect(out).toContain(' 0 of 100  ben');
});

test('with no adapter, no command offers a node or claims that one ran it', async () => {
  addRow(ROW.replace('phase: 4', 'phase: 1'));
  copySolution(join(kit, 'labs/mine'));
  write(
    kit,
    'class.json',
    JSON.stringify({
      schema: 'murmuration/class/1',
      class: 'a',
      seed: '0'.repeat(32),
      labs: ['14'],
    }),
  );
  for (const words of ['14 with mine', 'json']) {
    expect(await lab(words)).toMatchObject({ code: 0, out: expect.not.stringContaining('graft') });
  }
  for (const words of ['14 graft', 'capstone with counter']) {
    expect(await lab(words)).toEqual({
      code: 64,
      out: '',
      err: expect.stringContaining('is no layer'),
    });
  }
  expect(JSON.parse((await lab('capstone json')).out)).toMatchObject({ layers: [] });
  expect(JSON.parse((await lab('gate 1 json')).out)).toMatchObject({
    layers: [],
    labs: [{}, {}, { lab: '14', points: 100 }],
  });
});

test('with the two files for any protocol, it passes its reference and shrinks a wrong run', async () => {
  addRow(ROW);
  const files = filesUnder('A lab on any protocol');
  for (const [, file, text] of files) write(kit, file!, text!);
  expect(
    typeErrors(
      kit,
      files.map(([, file]) => file!),
    ),
  ).toEqual([]);
  expect(sectionOf('A lab on any protocol').split('\n').length).toBeLessThan(100);
  const reference = files[0]![2]!;
  write(home, 'right/counter.ts', reference);
  write(
    home,
    'wrong/counter.ts',
    reference.replace(/if \(!ids.*?\)\) /, '').replace('indexOf', 'lastIndexOf'),
  );
  expect(await lab('14 of ../right')).toMatchObject({ code: 0 });
  const { code, out } = await lab('14 of ../wrong');
  expect(code).toBe(1);
  expect(out).toMatch(/input +ask ann count, pass ann s1, lose s1 ann, calm\n/);
  expect(out).toContain('ann answers "count" with 2');
});
