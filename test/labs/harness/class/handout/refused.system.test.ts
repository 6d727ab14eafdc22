/** A teacher has added a lab and other files to the clone: which handouts are refused, and what the others leave out. */
import { existsSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { git, listed } from '#labs/harness/class/handout/git.ts';
import { kitFiles } from '#labs/harness/class/handout/kit-files.ts';
import { checkStarts } from '#labs/harness/class/handout/start-check.ts';
import { cleanUp, launch, ROOT, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { itSampled } from '#test/support/variants.ts';
import { cloneOf, make, write } from '../clone.ts';

afterAll(cleanUp);

const place = temporary();
const clone = join(place, 'clone');
const draft = temporary();
const LAB = 'labs/lab-90-own';
const CHECKPOINT = "export { checkpoint } from '../lab-02-frames/checkpoint.ts';\n";
const SOLUTION = textOf('solutions/lab-02-frames/frames.ts');

const ROW = `{
  ...LABS[1], number: '90', name: 'lab-90-own', chapter: 'modules/90-own.md', files: ['frames.ts'],
  reference: { 'frames.ts': '${LAB}/reference.ts' },
  checkpoint: async () => (await import('./lab-90-own/checkpoint.ts')).checkpoint,
}`;

const FILES = {
  'labs/catalog.ts': `${textOf('labs/catalog.ts')}\nLABS.push(${ROW});\n`,
  [`${LAB}/checkpoint.ts`]: `${CHECKPOINT}export const later = () => import('#${LAB}/later.ts');\n`,
  [`${LAB}/later.ts`]: 'export {};\n',
  [`${LAB}/reference.ts`]: SOLUTION,
  [`${LAB}/stub/frames.ts`]: "export * from './helper.ts';\n",
  [`${LAB}/stub/helper.ts`]: textOf('labs/lab-02-frames/stub/frames.ts'),
  'modules/90-own.md': '# Own\n',
};

const add = (files: { readonly [file: string]: string }): void => {
  for (const [file, text] of Object.entries(files)) write(clone, file, text);
  git(clone, 'add', '--force', ...Object.keys(files));
};

const forget = (path: string): void => void git(clone, 'rm', '-rf', '--cached', path);

beforeAll(() => {
  cloneOf(clone, /^test\/|^\.docs\/|^modules\/manual\/|\/mutants\//);
  symlinkSync(join(ROOT, 'node_modules'), join(clone, 'node_modules'), 'junction');
  for (const file of kitFiles(clone).files) write(draft, file, readFileSync(join(clone, file)));
});

beforeEach(() => {
  add(FILES);
  for (const [file, text] of Object.entries(FILES)) write(draft, file, text);
  rmSync(join(clone, 'class.json'), { force: true });
});

/** The message of a refusal that has left nothing behind. */
const refusal = async (): Promise<string> => {
  const error = await make(clone, 'classes/out').catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: 'usage' });
  expect(readdirSync(place)).toEqual(['clone']);
  expect(existsSync(join(clone, 'class.json'))).toBe(false);
  return (error as Error).message;
};

it('is refused if git does not know the lab', async () => {
  forget(LAB);
  expect(await refusal()).toMatch(new RegExp(`Type: git add ${LAB}$`));
});

/** Why `draft` would not start. The command makes such a copy each time, which takes longer than the check. */
const objection = async (): Promise<string> => {
  const copy = {
    kind: 'handout',
    root: clone,
    folder: draft,
    programs: ['labs/catalog.ts'],
  } as const;
  const error = await checkStarts(copy).catch((thrown: unknown) => thrown);
  expect(error).toMatchObject({ code: 'usage' });
  return (error as Error).message;
};

itSampled([`${LAB}/later.ts`, `${LAB}/stub`, `${LAB}/stub/helper.ts`, 'modules/90-own.md'])(
  'is refused if git does not know %s',
  async (path) => {
    forget(path);
    rmSync(join(draft, path), { recursive: true });
    expect(await objection()).toMatch(new RegExp(`Type: git add ${path}$`));
  },
);

itSampled([
  [
    "import '#solutions/lab-02-frames/frames.ts';",
    /checkpoint.ts:2 needs solutions\/\S+, which no handout has/,
  ],
  ["import './nowhere.ts';", /nowhere.ts, which does not exist/],
  ["import 'not-installed';", /Type: npm install not-installed$/],
  ['const = 1;', /checkpoint.ts:2: Expected identifier/],
  ["throw new Error('no hints');", /the checkpoint of lab 90 does not load: no hints/],
  [
    "import fs from 'node:fs'; fs.readFileSync(new URL('data.txt', import.meta.url));",
    /Type: git add \S+data.txt$/,
  ],
])('is refused if the checkpoint has the line %s', async (line, reason) => {
  write(clone, `${LAB}/data.txt`, '1');
  write(draft, `${LAB}/checkpoint.ts`, `${CHECKPOINT}${line}\n`);
  expect(await objection()).toMatch(reason);
});

it('is refused with a copy of a solution that no lab needs', async ({ onTestFinished }) => {
  add({ 'labs/tried/old.txt': SOLUTION.replaceAll('\n', '\r\n') });
  onTestFinished(() => forget('labs/tried'));
  expect(await refusal()).toMatch(
    /is a copy of solutions\/.*git rm --cached labs\/tried\/old.txt$/,
  );
});

it('starts with the new lab, and has no work, names, marks or archives of the teacher', async () => {
  const own = [
    'labs/mine/lab-02-frames/frames.ts',
    'labs/students.csv',
    'labs/submissions/ann/frames.ts',
    'marks/marks.csv',
    'modules/out/marks.csv',
    'modules/out/checks.csv',
    'modules/out/students/ann/index.html',
    'test/course.tgz',
    `${LAB}/frames.js.map`,
  ];
  add(Object.fromEntries(own.map((file) => [file, SOLUTION])));
  const out = join(temporary(), 'out');
  expect(await make(clone, out)).toContain('labs/students.csv');
  expect(own.filter((file) => existsSync(join(out, file)))).toEqual([]);
  expect(listed(out, '--', 'node_modules', '.state')).toEqual([]);
  expect(readFileSync(join(out, LAB, 'reference.ts'), 'utf8')).toBe(SOLUTION);
  symlinkSync(join(ROOT, 'node_modules'), join(out, 'node_modules'), 'junction');
  const words = ['run', '--silent', 'lab', 'help'];
  expect(await launch('npm', words, { cwd: out }).ended).toMatchObject({ code: 0 });
});

it('makes no autograder that could not start', async () => {
  const classFile = { schema: 'murmuration/class/1', class: 'icn', seed: 'a'.repeat(32) };
  write(clone, 'class.json', JSON.stringify(classFile));
  forget(LAB);
  const words = ['run', '--silent', 'grade', 'gradescope', '../autograder.zip'];
  const { code, err } = await launch('npm', words, { cwd: clone }).ended;
  expect(code).toBe(64);
  expect(err.replaceAll(/\s+/g, ' ')).toContain(`git add ${LAB}`);
  expect(readdirSync(place)).toEqual(['clone']);
});
