/**
 * Checks the way from a platform's download to the table that it imports: every mark is the student's own, or is empty
 * with a reason.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, describe, expect, test } from 'vitest';
import { readGrade } from '#labs/harness/class/document.ts';
import { questionsSeed } from '#labs/harness/context/class-file.ts';
import { cleanUp, launch, ROOT, temporary } from '#test/support/command.ts';
import { VARIANT } from '#test/support/variants.ts';
import { below, CLASS, type Files, programsOf, writeFiles } from '../classes.ts';
import { FORTY, LAB, makeForty } from './forty.ts';

afterAll(cleanUp);

const run = (program: string, ...words: string[]) =>
  launch(process.execPath, [join(ROOT, 'reference/start/start.mjs'), program, ...words]).ended;
const cohort = (folder: string, ...words: string[]) =>
  run(
    'labs/harness/class/cli.ts',
    'cohort',
    join(folder, 'submissions'),
    join(folder, 'out'),
    ...words,
  );
const tableIn = (folder: string, file: string) =>
  parse<{ [column: string]: string }>(readFileSync(join(folder, 'out', file)), {
    bom: true,
    columns: true,
  });
const gradeOf = (folder: string, name: string) =>
  readGrade(readFileSync(join(folder, 'out/students', name, 'grade.json'), 'utf8'))!;

const { checks } = await LAB.checkpoint();
const [TRACE, EXPLAIN] = ['02.9', '02.10'].map(
  (id) => checks.find((each) => each.id === id)!.points,
) as [number, number];

const EXPECTED = {
  solution: [100, /^$|^the same seed.txt as u6/],
  stub: [0, /^$/],
  'no answers': [100 - TRACE - EXPLAIN, /^$/],
  loose: [100, /^$/],
  late: [100, /^(?:2 hours 5 minutes late|marked as late by Canvas)$/],
  locked: ['', /mine\.zip.*password/],
  missing: [0, /^nothing was handed in$/],
  'copied seed': [100, /it is that of u1\b/],
  'no name typed': [100, /typed no name/],
} as const;
const MARKED = FORTY.filter(({ kind }) => kind !== 'locked' && kind !== 'missing');

/** Grades the class, and compares each row of marks.csv with what that student handed in. */
const markForty = async (platform: 'moodle' | 'canvas', key: 'email' | 'login') => {
  const folder = temporary();
  await makeForty(folder, platform);
  const ran = await cohort(folder, platform);
  expect(ran).toMatchObject({
    code: 0,
    out: expect.stringMatching(/no mark +u3\b[^]*password[^]*missing +u4\b/),
  });
  // Everybody who wrote something has pasted the solution.
  const rows = tableIn(folder, 'marks.csv').map((row) => ({
    ...row,
    notes: row['notes']!.replace(
      /(?:; )?lab 02 has the same structure as the kit's solution.*?\)/,
      '',
    ),
  }));
  expect(rows).toMatchObject(
    FORTY.map((member) => {
      const [points, notes] = EXPECTED[member.kind];
      return { [key]: member[key], points: String(points), notes: expect.stringMatching(notes) };
    }),
  );
  return folder;
};

describe('a class of forty', () => {
  // The rules are those of importgradeslib.php and grade/import/csv/classes/load_data.php.
  test('goes back to Moodle as a worksheet, or by e-mail addresses', VARIANT, async () => {
    const folder = await markForty('moodle', 'email');
    expect(tableIn(folder, 'moodle.csv')).toEqual(
      MARKED.map(({ name, number, email, kind }) => ({
        Identifier: `Participant ${number}`,
        'Full name': name,
        'Email address': email,
        Grade: String(Number(EXPECTED[kind][0]) / 5),
        'Last modified (grade)': '-',
        'Feedback comments': expect.stringContaining(`Lab 02: ${EXPECTED[kind][0]} of 100`),
      })),
    );

    // This list has no numbers, so the copied seed now leaves a mark empty. The table is renewed without the word.
    const rows = FORTY.map(({ name, email }) => `${name.replace(' ', ',')},${email}\n`);
    writeFileSync(
      join(folder, 'students.csv'),
      `First name,Last name,Email address\n${rows.join('')}`,
    );
    const { out } = await cohort(folder, 'json');
    expect(JSON.parse(out)).toHaveProperty('result.students.6.points', null);
    expect(tableIn(folder, 'moodle.csv')).toEqual(
      MARKED.filter(({ kind }) => kind !== 'copied seed').map(({ email, kind }) => ({
        'Email address': email,
        Grade: String(EXPECTED[kind][0]),
      })),
    );
    expect(tableIn(folder, 'marks.csv').at(-1)).toMatchObject({
      student: '',
      also: 'Jean-Luc Picault_107_assignsubmission_file',
      points: '',
    });
  });

  // The rules are those of lib/gradebook_importer.rb.
  test('goes back to Canvas', async () => {
    const folder = await markForty('canvas', 'login');
    const [possible, ...rows] = tableIn(folder, 'canvas.csv');
    expect(Object.keys(possible!).join()).toBe(
      'Student,ID,SIS User ID,SIS Login ID,Section,Lab 02',
    );
    expect(possible).toMatchObject({ Student: 'Points Possible', 'Lab 02': '100' });
    expect(rows).toMatchObject(
      MARKED.map(({ number, kind }) => ({ ID: number, 'Lab 02': String(EXPECTED[kind][0]) })),
    );
    expect((await cohort(folder)).out).toMatch(/warning +The list does not show/);

    // In this export, the teacher has given everybody 7 points.
    const list = join(folder, 'students.csv');
    writeFileSync(list, readFileSync(list, 'utf8').replace('Essay', 'Lab 2: frames'));
    expect((await cohort(folder)).out).toContain('u1: the grade 7.00 stays');
    expect(tableIn(folder, 'canvas.csv')).toEqual([possible]);
  });
});

const classOf = (list: string, files: Files): string => {
  const folder = temporary();
  writeFiles(folder, {
    'class.json': JSON.stringify(CLASS),
    'students.csv': list,
    ...below('submissions', files),
  });
  return folder;
};

const [{ files: solution }] = (await programsOf(LAB)) as [{ name: string; files: Files }];
const withTrace = (answer: string): Files => ({
  'frames.ts': solution['frames.ts']!,
  'answers.ts': `${solution['answers.ts']!.replace('export const trace', 'const computed')}\nexport const trace = ${answer};`,
});

test('typed answers count for their author and a partner, and not for a copier', async () => {
  const telling = withTrace(
    '(question) => { throw new Error(JSON.stringify(computed(question))); }',
  );
  const asked = classOf('name\nbenny', below('benny', telling));
  await cohort(asked);
  const { reason } = gradeOf(asked, 'benny').labs[0]!.checks.find(({ id }) => id === '02.9')!;
  const typed = withTrace(/\[.*\]/.exec(reason!)![0]);
  const seeded = { ...typed, 'seed.txt': questionsSeed(CLASS, 'benny') };

  const alias = classOf('name,also\nben,benny\ncleo,', {
    ...below('ben', seeded),
    ...below('cleo', seeded),
  });
  await cohort(alias);
  expect(tableIn(alias, 'marks.csv')).toMatchObject([
    { points: '100' },
    { points: String(100 - TRACE) },
  ]);

  // The copier's seed.txt would pass, so the replay shows that the report keeps the questions that were asked.
  const { token, finding } = gradeOf(alias, 'cleo').labs[0]!.checks.find(
    ({ id }) => id === '02.9',
  )!;
  const of = ['of', join(alias, 'out/students/cleo'), 'json'];
  const again = await run('labs/cli.ts', 'replay', token!, ...of);
  expect(again).toMatchObject({ code: 1, out: expect.stringContaining(finding!.headline) });

  const pair = classOf('name\nanna\nbenny', {
    ...below('submission_1', typed),
    'submission_metadata.yml': 'submission_1:\n  :submitters:\n  - :name: anna\n  - :name: benny\n',
  });
  await cohort(pair);
  expect(tableIn(pair, 'marks.csv')).toMatchObject([{ points: '100' }, { points: '100' }]);
  expect((await cohort(pair)).out).toContain('2 results of an earlier run did not change');
});

test('a student without a submission has no mark while a file may be theirs', async () => {
  const folder = classOf('name\nanna\nben', { ...below('anna', solution), 'work.7z': '7z' });
  expect((await cohort(folder)).out).toMatch(/no owner +work\.7z/);
  expect(tableIn(folder, 'marks.csv')).toMatchObject([
    { points: '100' },
    { student: 'ben', points: '', 'lab 02': '', notes: expect.stringContaining('work.7z') },
    { also: 'work.7z', points: '' },
  ]);
  await cohort(folder, 'labs', '01,02');
  expect(tableIn(folder, 'marks.csv')[0]).toMatchObject({
    points: '',
    'lab 01': '',
    'lab 02': '100',
  });
  expect(await cohort(folder, 'moodle')).toMatchObject({
    code: 64,
    err: expect.stringContaining('worksheet'),
  });
});
