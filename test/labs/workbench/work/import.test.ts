/** Which of the chosen files the workbench takes as work on which lab. */
import { expect, it } from 'vitest';
import { afterImport, findWork } from '#labs/workbench/work/import.ts';

const LABS = [
  { number: '01', name: 'lab-01-one', stub: { 'content.ts': '', 'answers.ts': '' } },
  { number: '07', name: 'lab-07-seven', stub: { 'clock.ts': '', 'log.ts': '', 'answers.ts': '' } },
];

const find = (files: Record<string, string | Buffer>) =>
  findWork(
    Object.entries(files).map(([path, text]) => ({
      path,
      bytes: text.length,
      read: async () => Buffer.from(text),
    })),
    LABS,
    LABS[1],
  );
const findPaths = (paths: string) =>
  find(Object.fromEntries(paths.split(' ').map((path) => [path, 'x'])));

it.each([
  [
    'c/lab-01-one/content.ts c/lab-07-seven/log.ts c/lab-07-seven/lib/x.ts c/package.json',
    '01 content.ts; 07 log.ts,lib/x.ts',
  ],
  [
    'c/lab-07-seven/log.ts c/node_modules/kit/solutions/lab-01-one/content.ts c/.state/lab-07-seven/log.ts',
    '07 log.ts',
  ],
  [
    'k/labs/catalog.ts k/solutions/lab-01-one/content.ts k/labs/mine/lab-07-seven/log.ts',
    '07 log.ts',
  ],
  [
    'a.zip/LAB-07-Seven/Log.TS a.zip/__MACOSX/lab-07-seven/log.ts a.zip/LAB-07-Seven/../x.ts',
    '07 log.ts',
  ],
  ['content.ts answers.ts', '01 content.ts,answers.ts'],
  ['answers.ts helper.ts', '07 answers.ts,helper.ts'],
  [
    'c/lab-01-one/content.ts c/lab-01-one/clock.ts c/lab7/log.ts',
    '01 content.ts,clock.ts; 07 log.ts',
  ],
])('finds in %s: %s', async (paths, expected) => {
  const found = await findPaths(paths);
  expect(
    found.map(({ lab, files }) => `${lab.number} ${Object.keys(files).join()}`).join('; '),
  ).toBe(expected);
});

it.each([
  ['essay.pdf', 'files named clock.ts, log.ts'],
  ['k/labs/catalog.ts k/solutions/lab-01-one/content.ts', 'No work'],
  ['a/lab-07-seven/log.ts b/lab-07-seven/log.ts', 'twice, in a/lab-07-seven/ and in b/'],
  ['log.ts Log.ts', 'log.ts twice'],
  ['log.ts content.ts answers.ts', 'two labs'],
])('does not guess in %s', async (paths, words) => {
  await expect(findPaths(paths)).rejects.toThrow(words);
});

it('takes a lab at its limit, and refuses one above it', async () => {
  expect(await find({ 'log.ts': 'x'.repeat(1e6) })).toHaveLength(1);
  await expect(find({ 'log.ts': 'x'.repeat(1e6 + 1) })).rejects.toThrow('1000 kB');
});

it.each(['utf8', 'utf16le'] as const)('reads what Notepad saves as %s', async (encoding) => {
  const saved = (text) => Buffer.from(`\uFEFF${text}\r\n`, encoding);
  const found = await find({
    'log.ts': saved('// é'),
    'Seed.txt': saved('AB12 is the seed'),
    'x.png': '',
  });
  expect(found).toMatchObject([
    { files: { 'log.ts': '// é\n' }, seed: 'ab12', skipped: ['x.png'] },
  ]);
});

it('names an older encoding, and changes no letter', async () => {
  await expect(find({ 'log.ts': Buffer.from('// René', 'latin1') })).rejects.toThrow(
    'Save it as UTF-8',
  );
});

it('replaces files by their names, and removes none', async () => {
  const present = {
    files: { 'content.ts': 'old', 'answers.ts': 'old', 'helper.ts': 'old' },
    seed: 'old',
  };
  const after = async (paths) => afterImport(present, (await findPaths(paths))[0]);
  expect(await after('content.ts')).toEqual({
    files: { ...present.files, 'content.ts': 'x' },
    seed: 'old',
  });
  expect(await after('content.ts answers.ts seed.txt')).toEqual({
    files: { 'content.ts': 'x', 'answers.ts': 'x', 'helper.ts': 'old' },
    seed: 'x',
  });
});
