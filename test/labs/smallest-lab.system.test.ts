/** The smallest lab, built in a clone from the blocks of `labs/README.md`. It is no layer. */
import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { inflateRawSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { kitFiles } from '#labs/harness/class/handout/kit-files.ts';
import { leftOutLines } from '#labs/harness/class/handout/lines.ts';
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
const PROTOCOL = filesUnder('A lab on any protocol');
const ROW = /^```ts\n( +\{\n[^]*?)^```/m.exec(PAGE)![1]!;
const COMMANDS = /^```sh\n([^]*?)\n```/m.exec(PAGE)![1]!.split('\n');
const NAME = 'lab-14-counter';
const REFERENCE = `labs/${NAME}/reference.ts`;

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

test('with the two files for any protocol, it passes its solution and shrinks a wrong run', async () => {
  addRow(ROW.replace(/reference: .*/, 'reference: {},'));
  rmSync(join(kit, REFERENCE));
  const files = PROTOCOL;
  for (const [, file, text] of files) write(kit, file!, text!);
  expect(
    typeErrors(
      kit,
      files.map(([, file]) => file!),
    ),
  ).toEqual([]);
  expect(sectionOf('A lab on any protocol').split('\n').length).toBeLessThan(100);
  const solution = files[0]![2]!;
  write(
    home,
    'wrong/counter.ts',
    solution.replace(/if \(!ids.*?\)\) /, '').replace('indexOf', 'lastIndexOf'),
  );
  expect(await lab('14 of solution')).toMatchObject({ code: 0 });
  const { code, out } = await lab('14 of ../wrong');
  expect(code).toBe(1);
  expect(out).toMatch(/input +ask ann count, pass ann s1, lose s1 ann, calm\n/);
  expect(out).toContain('ann answers "count" with 2');
});

/** Gives the lab on a protocol a reference, which its row names, and changes its checkpoint. */
const addReference = (change: (checkpoint: string) => string): void => {
  const [solution, checkpoint] = PROTOCOL.map(([, , text]) => text!);
  addRow(ROW);
  write(kit, REFERENCE, solution!);
  write(kit, `labs/${NAME}/checkpoint.ts`, change(checkpoint!));
};
const importing = (checkpoint: string): string =>
  `import { client, server } from './reference.ts';\n${checkpoint}`.replace(
    'reference: {}',
    'reference: { counter: { client, server } }',
  );

test('a checkpoint that imports a reference which no check uses is graded, but not handed out', async () => {
  addReference(importing);
  expect(await lab('14 of solution')).toMatchObject({ code: 0 });
  expect(() => kitFiles(kit)).toThrow(`In labs/${NAME}/checkpoint.ts, write "reference: {},"`);
});

test.each([
  ['a check', (text) => text.replace('const once', 'const other = [server];\nconst once')],
  ['versus', (text) => text.replace('notCovered', 'versus, notCovered')],
])('a reference that %s uses stays, and the teacher is told', (_, use) => {
  addReference((text) => use(importing(text)));
  const found = kitFiles(kit);
  expect(found.files).toContain(REFERENCE);
  expect(leftOutLines(found).join()).toContain(REFERENCE);
});

test('a later handout removes a reference that only the row names, and the lab works there', async () => {
  addReference((text) => text);
  rmSync(join(kit, 'class.json'));
  expect(existsSync(join(handout, REFERENCE))).toBe(true);
  expect(await type(COMMANDS.at(-1)!)).toMatchObject({ code: 0, err: '' });
  expect(existsSync(join(handout, REFERENCE))).toBe(false);
  expect(await lab('14 of reference', handout)).toMatchObject({
    code: 64,
    err: expect.stringContaining('came without the reference'),
  });
  const labelsIn = async (cwd: string) => {
    expect(await lab('14 of ../wrong html to ../page.html', cwd)).toMatchObject({ code: 1 });
    const [, data] = /id="takes">([^<]*)/.exec(readFileSync(join(home, 'page.html'), 'utf8'))!;
    const takes = JSON.parse(inflateRawSync(Buffer.from(data!, 'base64')).toString());
    return takes.map(({ label }) => label);
  };
  expect(await labelsIn(handout)).toEqual(['../wrong']);
  expect(await labelsIn(kit)).toEqual(['../wrong', 'The reference']);
});
