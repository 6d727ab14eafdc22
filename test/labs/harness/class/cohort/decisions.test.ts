/** The teacher's table of overrides and extensions, as people save it. */
import { afterAll, expect, test } from 'vitest';
import { hasDecision, readDecisions } from '#labs/harness/class/cohort/decisions.ts';
import { savedDay } from '#labs/harness/class/cohort/saved-day.ts';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { write } from '../clone.ts';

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
  ['wei2,,,2027-03-08T12:00+01:00,ill', ['wei2 01,02 2027-03-08T12:00:00+01:00']],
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
  ['ann,,,3/8/2027,ill', /line 2: due: .* 2027-03-08T23:59 and 2027-08-03T23:59. A spreadsheet/],
  ['ann,,50,,late\nGroup A,02,9,,oral', /line 3: line 2 sets these points of ann too/],
])('%j is refused with the cause', async (rows, cause) => {
  await expect(read(rows)).rejects.toThrow(cause);
});

// prettier-ignore
test.each([
  ['2027-03-08', ['08.03.2027', '8.3.27', '8. 3. 2027', '2027/03/08', '2027. 03. 08.', '8-Mar-27', '08. Mrz 27', 'March 8, 2027', '27-03-08', '46454']],
  ['2027-03-08T23:59', ['08.03.27 23:59', '8.3.2027 23.59', '2027/3/8 23:59:59', '46454.9993', '46454,999988']],
  ['2027-03-18', ['3/18/2027', '18-03-2027', '18/03/27']],
  ['2027-03-18T23:59', ['18/03/2027 23:59:00', '3/18/27 11:59 PM', '3/18/2027 11:59:00\u202FPM']],
  ['2027-03-18T00:05', ['3/18/27 12:05 AM', '2027-03-18 0:05']],
  ['2027-03-28', ['28.03.27', '28-Mar-27', '3/28/27']],
  ['2031-03-03', ['3/3/2031', '3/3/31']],
  ['2027-03-08 23:59:00', ['2027-03-08 23:59:00']],
])('%s is the one meaning of %j', (day, cells) => {
  expect(cells.map(savedDay)).toEqual(cells.map(() => day));
});

// prettier-ignore
test.each(['3/8/2027', '08-03-2027', '3/8/27 11:59 PM', '28/03/27', '8-Mar', 'Mar-27', '30.02.2027', '2027-02-30', '2027-13-03', '03.18.2027', '8.3.27 25:00', '44000', '########'])(
  '%s has two meanings or none, and the spreadsheet is named',
  (cell) => {
    expect(() => savedDay(cell)).toThrow(/spreadsheet.*form with a T/);
  },
);

test('a decision stays the same if a spreadsheet only rewrites it', async () => {
  const out = temporary();
  write(out, 'decisions.csv', 'student;lab;points;due;reason\nann;2;7,5;08.03.2027;ill');
  const { of } = await readDecisions(out, STUDENTS, labsNamed('02'));
  const isSame = (earlier: string) => hasDecision([earlier], [...of.values()][0]![0]!.text);
  expect(isSame('7.50 points and due 2027-03-08 for lab 02 (ill)')).toBe(true);
  expect(isSame('7.5 points and due 2027-03-08 23:59 for lab 02 (ill)')).toBe(true);
  expect(isSame('7.5 points and due 2027-03-08 12:00 for lab 02 (ill)')).toBe(false);
  expect(isSame('75 points and due 2027-03-08 for lab 02 (ill)')).toBe(false);
  expect(isSame('7.5 points and due 2027-03-08 for lab 02 (away)')).toBe(false);
});

test('a table that was saved as a workbook is named', async () => {
  const out = temporary();
  write(out, 'decisions.xlsx', 'PK');
  expect((await readDecisions(out, STUDENTS, [])).unused.join()).toMatch(/^decisions.xlsx. Save/);
});
