/** The teacher's table of overrides and extensions, as people save it. */
import { afterAll, expect, test } from 'vitest';
import { readDecisions } from '#labs/harness/class/cohort/decisions.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { write } from './clone.ts';

afterAll(cleanUp);

const STUDENTS = [
  { name: 'ann', also: [], fullName: 'Anna Kovács', worksheet: { group: 'Group A' } },
  { name: 'wei', also: [], fullName: 'Wei Wang', worksheet: { group: 'Group A' } },
  { name: 'wei2', also: [], fullName: 'Wei Wang' },
];

const read = async (rows: string, heading = 'student,lab,points,due,reason') => {
  const out = temporary();
  write(out, 'decisions.csv', `${heading}\r\n${rows}`);
  const { of, unused } = await readDecisions(out, STUDENTS, labsNamed('01,02'));
  const decided = [...of].flatMap(([{ name }, decisions]) =>
    decisions.map(
      ({ labs, points, due }) =>
        `${name} ${labs.map(({ number }) => number).join()} ${points ?? due}`,
    ),
  );
  return [...decided, ...unused];
};

test.each([
  ['ann,,0,,copied', ['ann 01,02 0']],
  ['ANNA KOVÁCS,2,"87,5",,dispute\nann,Lab 01,100,,oral', ['ann 02 87.5', 'ann 01 100']],
  ['ann,01 02,12 of 15,,late', ['ann 01,02 160']],
  ['group a,02,50,,late', ['ann 02 50', 'wei 02 50']],
  ['wei2,,,2027-03-08T12:00+01:00,ill', ['wei2 01,02 2027-03-08T11:00:00Z']],
  ['ann,07,50,,late', ['line 2 of decisions.csv: lab 07 does not count']],
])('%j', async (rows, expected) => {
  expect(await read(rows)).toEqual(expected);
});

test('a spreadsheet may change the form, and an added column is named', async () => {
  expect(await read(';;;\nann;7,5;late;3', '\uFEFFWeek 2\nStudent;Points;Reason;Penalty')).toEqual([
    'ann 01,02 7.5',
    'the column "penalty" of decisions.csv',
  ]);
});

test.each([
  ['anna,,50,,late', /line 2: "anna" fits nobody/],
  ['Wei Wang,,50,,late', /fits wei and wei2/],
  ['ann,,50,,', /the reason is missing/],
  ['ann,,,,late', /fill in "points" or "due"/],
  ['ann,02,101,,bonus', /from 0 to 100/],
  ['ann,,-10,,late', /from 0 to 200/],
  ['ann,,,3/8/2027,ill', /due: expected a day/],
  ['ann,,50,,late\nGroup A,02,9,,oral', /line 3: line 2 sets these points of ann too/],
])('%j is refused with the cause', async (rows, cause) => {
  await expect(read(rows)).rejects.toThrow(cause);
});

test('a table that was saved as a workbook is named', async () => {
  const out = temporary();
  write(out, 'decisions.xlsx', 'PK');
  expect((await readDecisions(out, STUDENTS, [])).unused.join()).toMatch(/^decisions.xlsx. Save/);
});
