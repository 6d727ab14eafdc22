/** One assignment in Moodle over several uploads, with what a teacher decides between them. */
import { appendFileSync, cpSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { parse } from 'csv-parse/sync';
import { afterAll, expect, test } from 'vitest';
import { openPromise } from 'yauzl';
import { sheetOf } from '#reference/terminal/sheet.ts';
import { cleanUp, launch, ROOT, temporary } from '#test/support/command.ts';
import { below, CLASS, type Files, programsOf, writeFiles, zipped } from '../classes.ts';
import { LAB } from './forty.ts';

afterAll(cleanUp);

type Row = { [column: string]: string };

const [GOOD, STUB] = (await programsOf(LAB)).map(({ files }) => files) as [Files, Files];
/** A submission that gets 85 points. */
const PART = { ...GOOD, 'answers.ts': STUB['answers.ts']! };
const COMMENT = 'Feedback comments';

/** @param students the cells of the worksheet that differ from a plain submission */
const assignment = (students: { [name: string]: Row }, work: { [folder: string]: Files }) => {
  const folder = temporary();
  const inOut = (file: string) => join(folder, 'out', file);
  const rowsOf = (file: string) =>
    parse<Row>(readFileSync(inOut(file)), { bom: true, columns: true });
  const rows = Object.entries(students).map(([name, cells], at): Row => ({
    Identifier: `Participant ${at + 1}`,
    'Full name': name,
    Status: 'Submitted for grading',
    Grade: '',
    'Maximum grade': '10.00',
    'Last modified (submission)': 'Tuesday, 3 March 2026, 9:00 AM',
    'Last modified (grade)': '',
    [COMMENT]: '',
    ...cells,
  }));
  const sheet = Object.fromEntries(rows.map((row) => [row['Full name']!, row]));
  const classFile = { ...CLASS, labs: ['02'] };
  const start = async (...words: string[]) => {
    const quoted = rows.map((row) => `"${Object.values(row).join('","')}"\n`).join('');
    writeFiles(folder, {
      'class.json': JSON.stringify(classFile),
      'students.csv': sheetOf([Object.keys(rows[0]!)]) + quoted,
    });
    const files = Object.entries(work).map(([name, each]) =>
      below(`${name}_assignsubmission_file/${LAB.name}`, each),
    );
    writeFileSync(join(folder, 'all.zip'), await zipped(Object.assign({}, ...files)));
    const program = [join(ROOT, 'reference/start/start.mjs'), 'labs/harness/class/cli.ts'];
    const command = ['cohort', join(folder, 'all.zip'), inOut(''), 'moodle', ...words];
    return launch(process.execPath, [...program, ...command]);
  };
  return {
    classFile,
    sheet,
    work,
    inOut,
    rowsOf,
    start,
    async run(...words: string[]) {
      const { out, err } = await (await start(...words)).ended;
      return (out + err).replaceAll(/\s+/g, ' ');
    },
    /** Moodle takes every cell that a table has. Returns the grades after that. */
    upload() {
      const tables = ['moodle.csv', 'moodle-grades-only.csv'].filter((file) =>
        existsSync(inOut(file)),
      );
      for (const { 'Email address': _, ...row } of tables.flatMap(rowsOf)) {
        Object.assign(sheet[row['Full name']!]!, row);
      }
      return rows.map((row) => row['Grade']).join();
    },
    async pages() {
      const zip = await openPromise(inOut('moodle-feedback.zip'));
      const pages: Row = {};
      for await (const entry of zip.eachEntry()) {
        const name = entry.fileName.replace('_assignsubmission_file/feedback.html', '');
        pages[name] = await text(await zip.openReadStreamPromise(entry));
      }
      return pages;
    },
  };
};

test('three uploads, with resubmissions, overrides and extensions', async () => {
  const { sheet, work, inOut, rowsOf, run, upload, pages } = assignment(
    {
      Oda: {},
      Tomás: {},
      Rory: { Status: 'Draft (not submitted)' },
      Дарья: { Status: 'Submitted for grading - 2 days late' },
      Pia: { Status: 'No submission' },
    },
    { Oda_1: GOOD, Tomás_2: PART, Rory_3: PART, Дарья_4: GOOD },
  );
  expect(await run()).toContain('Rory: a draft in Moodle');
  expect(upload()).toBe('10,8.5,8.5,10,');
  expect(sheet.Дарья[COMMENT]).toContain('2 days late');
  expect(sheet.Rory[COMMENT]).toContain('Not passed: 02.9 and 02.10');

  sheet.Oda.Grade = '7.50';
  sheet.Tomás[COMMENT] = 'See this   ';
  work.Tomás_2 = GOOD;
  appendFileSync(
    inOut('decisions.csv'),
    'Rory,,50,,copied from Oda\nДарья,,,2026-03-03,ill\nPia,,,2999-01-01,abroad\n',
  );
  const second = await run();
  expect(second).toContain('Oda: the grade 7.50 stays');
  expect(second).toContain('Tomás: from 85 to 100: new work');
  expect(second).toContain('Rory: from 85 to 50: your decision: 50 points (copied from Oda)');
  expect(second).toContain('Pia: from 0 to no mark: the extension has not ended');
  expect(upload()).toBe('7.50,10,5,10,');
  expect(rowsOf('moodle.csv').map((row) => row['Full name'])).toEqual(['Rory', 'Дарья']);
  expect(sheet.Tomás[COMMENT]).toBe('See this   ');
  expect(sheet.Дарья[COMMENT]).not.toContain('late');
  const sent = await pages();
  expect(Object.keys(sent).sort()).toEqual(Object.keys(work).sort());
  expect(sent.Rory_3).toContain('<h1>50 of 100 points');
  expect(sent.Rory_3 + sheet.Rory[COMMENT]).not.toMatch(/Oda|copied/);

  work.Rory_3 = GOOD;
  delete work.Дарья_4;
  Object.assign(sheet.Дарья, { Status: 'Reopened - 3 days late', Grade: '', [COMMENT]: '' });
  appendFileSync(inOut('decisions.csv'), 'Pia,,6 of 10,,oral exam\n');
  const table = readFileSync(inOut('decisions.csv'));
  const third = await run();
  expect(third).toContain('Rory: still 50: new work; the checks gave 85, and now give 100');
  expect(third).toContain('Дарья: from 100 to no mark: the attempt is reopened');
  expect(upload()).toBe('7.50,10,5,,6');
  expect(existsSync(inOut('moodle-grades-only.csv'))).toBe(false);
  expect(readFileSync(inOut('decisions.csv'))).toEqual(table);

  expect(await run('labs', '01,02')).toContain('was about lab 02, and this run counts');
  rmSync(inOut('decisions.csv'));
  expect(await run()).toContain('Rory: from 50 to 100: a decision is gone');
});

test('late work costs no more than it gains, and a later handout changes nothing', async () => {
  const early = { 'Last modified (submission)': 'Thursday, 26 February 2026, 9:00 AM' };
  const { classFile, sheet, work, inOut, run, upload } = assignment(
    { Oda: early, Pia: early },
    { Oda_1: { ...GOOD, 'seed.txt': '0123456789abcdef\n' }, Pia_2: PART },
  );
  Object.assign(classFile, {
    due: CLASS.due,
    penalty: { percentPerDay: 5 },
  });
  await run();
  expect(upload()).toBe('10,8.5');

  classFile.labs = ['01', '02'];
  Object.assign(work, { Oda_1: { 'frames.ts': GOOD['frames.ts'] }, Pia_2: GOOD });
  for (const row of [sheet.Oda, sheet.Pia]) {
    row.Status = 'Submitted for grading - 2 days late';
    row['Last modified (submission)'] = 'Tuesday, 3 March 2026, 9:00 AM';
  }
  const second = await run();
  expect(second).toContain('left out lab 01, because this folder is for lab 02');
  expect(second).toContain(
    'Oda: the punctual version counts, with 100 points, and not the later one, which cannot earn more (2 days late)',
  );
  expect(second).toMatch(/Pia: from 85 to 90: new work.*Moodle's scale of 10, from 8.5 to 9/);
  expect(second).not.toContain('was missing');
  expect(upload()).toBe('10,9');
  expect(sheet.Pia[COMMENT]).toContain('and not the punctual one, with 85 points');
  const answersOf = (name: string) =>
    readFileSync(inOut(`students/${name}/${LAB.name}/answers.ts`), 'utf8');
  expect(answersOf('Oda')).toBe(GOOD['answers.ts']);

  Object.assign(classFile, { penalty: { percentPerDay: 10 } });
  const third = await run();
  expect(third).toContain('2 results of an earlier run did not change');
  expect(third).toContain('Pia: from 90 to 85: the punctual version of lab 02 counts');
  expect(answersOf('Pia')).toBe(PART['answers.ts']);

  Object.assign(classFile, { penalty: { percentPerDay: 5 } });
  work.Pia_2 = { ...GOOD, 'frames.ts': `${GOOD['frames.ts']}// tidied\n` };
  sheet.Pia.Status = 'Submitted for grading - 12 days late';
  sheet.Pia['Last modified (submission)'] = 'Friday, 13 March 2026, 9:00 AM';
  const fourth = await run();
  expect(fourth).toContain('2 results of an earlier run did not change');
  expect(fourth).toContain('Pia: from 85 to 90: an earlier version of lab 02 counts');
});

test('before any date, early work is shown, and uploaded once the teacher names its lab', async () => {
  const { classFile, rowsOf, run, upload } = assignment(
    { Oda: {}, Pia: {} },
    { Oda_1: GOOD, Pia_2: STUB },
  );
  Object.assign(classFile, { due: '2999-01-01T00:00:00Z', labs: ['01', '02'] });
  expect(await run()).toMatch(/left out lab 01 and 02, which is not due.* nothing goes to/);
  expect(rowsOf('marks.csv')).toMatchObject([
    { points: '', 'lab 01': '', 'lab 02': '100' },
    { points: '', 'lab 01': '', 'lab 02': '' },
  ]);
  expect(upload()).toBe(',');
  expect(await run('labs', '02')).toContain('Pia: lab 02 has no points, and is not due yet');
  expect(upload()).toBe('10,');
});

test("a group gets one mark and one page, under the group's number", async () => {
  const [A, B] = [{ Group: "R&D_1: O'Neil" }, { Group: 'Default group' }];
  const { inOut, run, upload, pages } = assignment(
    { Oda: A, Rory: A, Pia: B, Nuri: B },
    { 'Ramp;D 1 ONeil_3': GOOD, 'Default group': PART },
  );
  writeFiles(inOut(''), { 'decisions.csv': 'student,points,reason\nRory,37,absent' });
  const said = await run();
  expect(said).toContain('no page Nuri and Pia');
  expect(said).toContain('team Rory: the override does not apply to Oda of the same team');
  expect(upload()).toBe('10,3.7,8.5,8.5');
  expect(await pages()).toEqual({ 'RampD 1 ONeil_3': expect.not.stringMatching(/Oda|Rory|37 of/) });
  expect(readFileSync(inOut('students/Pia/index.html'), 'utf8')).not.toContain('Nuri');
});

test('labs that nobody handed in give a warning, and the command without them', async () => {
  const { run, upload } = assignment({ Oda: { Bonus: '3' } }, { Oda_1: GOOD });
  const said = await run('labs', '02,07', 'semicolon');
  expect(said).toMatch(/lab 07, which nobody handed in.* cohort \S+ \S+ moodle labs 02 semicolon/);
  expect(said).toContain('not used the list\'s column "bonus"');
  expect(upload()).toBe('5');
  const again = await run('labs', '02');
  expect(again).not.toContain('warning');
  expect(again).toMatch(/from 100 of 200 to 100 of 100: .* scale of 10, from 5 to 10/);
  expect(upload()).toBe('10');
});

test('a folder without a history goes on, also if the run is stopped', async () => {
  const { sheet, work, inOut, start, run, upload } = assignment(
    { Oda: {}, Pia: {}, Rory: {} },
    { Oda_1: PART, Pia_2: PART, Rory_3: PART },
  );
  await run();
  upload();
  rmSync(inOut('history.json'));
  const result = inOut('students/Oda/grade.json');
  writeFileSync(result, readFileSync(result, 'utf8').replace('"checks": "', '$&0'));
  Object.assign(work, { Oda_1: GOOD, Pia_2: GOOD, Rory_3: GOOD });
  sheet.Pia.Grade = '4';
  const stopped = await start();
  await stopped.said(/1\/3 /);
  stopped.child.kill('SIGKILL');
  // On a busy computer, the run may have ended before the signal.
  const said = (await stopped.ended).out + (await run());
  expect(said).toContain('Oda: from 85 to 100: new work; other checks');
  expect(said).toContain('Pia and Rory: from 85 to 100: new work');
  expect(upload()).toBe('10,4,10');
});

test('version 1 of the history is read, and a later one is refused', async () => {
  const { inOut, run, upload } = assignment({ Oda: { Grade: '8.50' } }, { Oda_1: GOOD });
  writeFiles(inOut('students'), {});
  writeFileSync(inOut('history.json'), '{ "schema": "murmuration/marks-history/2" }');
  expect(await run()).toContain('from a later version');
  cpSync(join(ROOT, 'test/released/marks-history-1.json'), inOut('history.json'));
  expect(await run()).toContain('Oda: from 85 to 100: new work');
  expect(upload()).toBe('10');
});
