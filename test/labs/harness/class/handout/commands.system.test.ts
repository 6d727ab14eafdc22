/** A handout as students use it: its commands work, and grading there and in the teacher's kit gives equal bytes. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import ts from '@typescript/typescript6';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { allLabs } from '#labs/catalog.ts';
import { listed } from '#labs/harness/class/handout/git.ts';
import { kitFiles } from '#labs/harness/class/handout/kit-files.ts';
import { createMatcher, fingerprintsOf } from '#labs/harness/class/report/overlap.ts';
import { kitPrograms, stubPieces } from '#labs/harness/class/report/programs.ts';
import { piecesOf } from '#labs/harness/class/report/structure.ts';
import { cleanUp, launch, ROOT, temporary, type Ran } from '#test/support/command.ts';
import { cloneOf, make } from '#test/labs/harness/class/clone.ts';

afterAll(cleanUp);

const place = temporary();
const [clone, students, work] = ['clone', 'icn-2027', 'work'].map((name) => join(place, name)) as [
  string,
  string,
  string,
];
beforeAll(async () => {
  cloneOf(clone, /^test\/labs\/feedback\//);
  await make(clone, 'icn-2027', 'labs', '02,07');
  for (const kit of [clone, students]) {
    symlinkSync(join(ROOT, 'node_modules'), join(kit, 'node_modules'), 'junction');
  }
  cpSync(join(ROOT, 'solutions/lab-07-gossip-sync'), work, { recursive: true });
});

/** The deadline is that of the test: some commands take minutes. */
const npm = (kit: string, ...words: readonly string[]): Promise<Ran> =>
  launch('npm', ['run', '--silent', ...words], { cwd: kit }).ended;

it('grades a folder like the kit of the teacher, byte by byte', async () => {
  const words = ['lab', '07', 'of', work, 'as', 'anna.kovacs', 'json'];
  const [teacher, student] = [await npm(clone, ...words), await npm(students, ...words)];
  expect(JSON.parse(student.out)).toMatchObject({ lab: '07', points: 100 });
  expect(student).toEqual(teacher);
});

it('shows the map of the course', async () => {
  expect(await npm(students, 'lab')).toMatchObject({ code: 0 });
});

// The sources are copies, so their types can only break by a file that is missing.
it('has every file that its sources import', () => {
  const { config } = ts.readConfigFile(join(students, 'tsconfig.json'), ts.sys.readFile);
  const { options } = ts.parseJsonConfigFileContent(config, ts.sys, students);
  const sources = kitFiles(clone).files.filter((file) => /\.(?:tsx?|[cm]js)$/.test(file));
  const missing = sources.flatMap((file) =>
    ts
      .preProcessFile(readFileSync(join(students, file), 'utf8'))
      .importedFiles.map(({ fileName }) => fileName)
      .filter((name) => /^[#.].*\.(?:tsx?|[cm]js)$/.test(name))
      .filter(
        (name) => !ts.resolveModuleName(name, join(students, file), options, ts.sys).resolvedModule,
      )
      .map((name) => `${file} imports ${name}`),
  );
  expect(missing).toEqual([]);
});

it('has no program of solutions/ in any file: as written, compiled, or on a page', async () => {
  const files = listed(students);
  // The handout must have no archive, source map or other kind of file that this test cannot read.
  const readable = /\.(?:tsx?|[cm]js|md|json|css|ya?ml|txt|svg|webp)$|^\.\w+$|^LICENSE$/;
  expect(files.filter((file) => !readable.test(file))).toEqual([]);
  const programs = (await Promise.all(allLabs().map(kitPrograms))).flat();
  const matchOf = createMatcher(
    programs.filter(({ name }) => name !== 'reference'),
    fingerprintsOf((await Promise.all(allLabs().map(stubPieces))).flat()),
  );
  const isCopy = (file: string): boolean => {
    const text = readFileSync(file, 'utf8');
    const fences = [...text.matchAll(/^```[jt]s\n([^]*?)^```/gm)].map(([, code = '']) => code);
    const pieces = (file.endsWith('.md') ? fences : [text]).flatMap(piecesOf);
    return matchOf(pieces) !== undefined;
  };
  expect(isCopy(join(work, 'log.ts'))).toBe(true);
  const texts = files.filter((file) => /\.(?:tsx?|[cm]js|md|txt)$/.test(file));
  // The checks need the reference, and the solution of lab 11 is nearly the same as this file of it.
  expect(texts.filter((file) => isCopy(join(students, file)))).toEqual([
    'reference/layers/discovery/table.ts',
  ]);
});

// The other files are copies of those that `npm run check` has checked.
it('has formatted the files that it has written or changed', async () => {
  const isCopy = (file: string) =>
    existsSync(join(clone, file)) &&
    readFileSync(join(clone, file)).equals(readFileSync(join(students, file)));
  const written = readdirSync(students, { recursive: true, encoding: 'utf8' })
    .filter((file) => !/^(?:node_modules|\.git|\.state)\b/.test(file))
    .filter((file) => statSync(join(students, file)).isFile() && !isCopy(file));
  expect(written).toContain('package.json');
  const words = [
    'node_modules/prettier/bin/prettier.cjs',
    '--check',
    '--ignore-unknown',
    ...written,
  ];
  expect(await launch(process.execPath, words, { cwd: students }).ended).toMatchObject({ code: 0 });
});

// This test finds a missing file without a second run of `npm test`.
it('has no test that names a file which students do not have', () => {
  const tests = kitFiles(clone).files.filter((file) => /^test\/.*\.ts$/.test(file));
  expect(tests).toContain('test/reference/layers/frames/frames.test.ts');
  const missing = tests.flatMap((test) =>
    [...readFileSync(join(students, test), 'utf8').matchAll(/'([\w.-]+\/[\w./-]+)'/g)]
      .flatMap(([, path = '']) => [path, join(dirname(test), path)])
      .filter((path) => existsSync(join(clone, path)) && !existsSync(join(students, path)))
      .map((path) => `${test} names ${path}`),
  );
  expect(missing).toEqual([]);
});

it.each([
  ['06-three-pasts.ts', '06-persistence-and-ledger.md'],
  ['11-price.ts', '11-snapshots-and-restart.md'],
])('modules/run/%s prints there what its chapter shows', async (program, chapter) => {
  const words = ['--import', 'tsx', `modules/run/${program}`];
  const { code, out } = await launch(process.execPath, words, { cwd: students }).ended;
  const withoutTimes = (text: string): string => text.replaceAll(/[\d.]+ ms/g, 'ms');
  expect(code).toBe(0);
  expect(withoutTimes(readFileSync(join(students, 'modules', chapter), 'utf8'))).toContain(
    ['```text', withoutTimes(out).trimEnd(), '```'].join('\n'),
  );
});

it('promises no solution', async () => {
  const gaveUp = await npm(students, 'lab', '07', 'give-up');
  expect(gaveUp.out).toContain('this kit came without the solutions');
});

it('grades on Gradescope, whose folders lie like these', async () => {
  const folder = join(place, 'autograder');
  mkdirSync(folder);
  writeFileSync(join(clone, 'students.csv'), 'name;also\nanna.kovacs;anna@example.org\n');
  const zip = join(place, 'autograder.zip');
  expect(await npm(clone, 'grade', 'gradescope', zip, 'labs', '07')).toMatchObject({ code: 0 });
  expect(await launch('unzip', ['-q', zip, '-d', join(folder, 'source')]).ended).toMatchObject({
    code: 0,
  });
  cpSync(join(folder, 'source/run_autograder'), join(folder, 'run_autograder'));
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'source/kit/node_modules'), 'junction');
  cpSync(work, join(folder, 'submission/lab-07-gossip-sync'), { recursive: true });
  const users = [
    { email: 'ben@example.org', id: 2, name: 'Ben' },
    { email: 'Anna@example.org', id: 1, name: 'Anna' },
  ];
  const metadata = { created_at: '2027-03-01T12:00:00.365935+01:00', users };
  writeFileSync(join(folder, 'submission_metadata.json'), JSON.stringify(metadata));
  expect(await launch(join(folder, 'run_autograder'), []).ended).toMatchObject({ code: 0 });
  const results: unknown = JSON.parse(readFileSync(join(folder, 'results/results.json'), 'utf8'));
  expect(results).toMatchObject({
    score: 100,
    output: expect.stringContaining('anna.kovacs') as unknown,
  });
});
