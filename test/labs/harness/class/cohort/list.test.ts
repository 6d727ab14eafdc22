/** The class list as people save it, and as platforms export it. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { readClassList } from '#labs/harness/class/cohort/list.ts';
import { cleanUp, temporary } from '#test/support/command.ts';

afterAll(cleanUp);

const read = (content: string | Buffer, name = 'students.csv') => {
  const file = join(temporary(), name);
  writeFileSync(file, content);
  return readClassList(file);
};

const ANNA = { name: 'Anna Kovács', also: ['anna@example.org', 'annak'] };
const BEN = { name: 'Ben Müller', also: [] };

describe('a class list', () => {
  test.each<[string, string | Buffer]>([
    ['commas', 'name,also\nAnna Kovács,"anna@example.org, annak"\nBen Müller,\n'],
    [
      'semicolons, a mark and empty lines, as a German Excel saves it',
      '\uFEFFName;Also\r\n\r\nAnna Kovács;anna@example.org|annak\r\n Ben Müller ;\r\n;\r\n',
    ],
    [
      'tabs in UTF-16, which Excel calls Unicode text',
      Buffer.from(
        '\uFEFFname\talso\talso\r\nAnna Kovács\tanna@example.org\tannak\r\nBen Müller',
        'utf16le',
      ),
    ],
    [
      'a title and mixed line ends',
      'Class of 2027\n\nname;also\rAnna Kovács;anna@example.org, annak\r\nBen Müller\n',
    ],
    [
      'other columns and an accent of its own',
      'group,name,also\nA,Anna Kova\u0301cs,anna@example.org;annak\nB,Ben Müller,',
    ],
  ])('with %s', async (_, content) => {
    expect(await read(content)).toEqual([ANNA, BEN]);
  });

  test('with times', async () => {
    const text = 'name,handedIn,due\nAnna,2027-03-01T10:00+01:00,2027-03-02 12:00 UTC\n';
    expect(await read(text)).toEqual([
      {
        name: 'Anna',
        also: [],
        handedIn: '2027-03-01T10:00:00+01:00',
        due: '2027-03-02T12:00:00Z',
      },
    ]);
  });

  test('with times that a spreadsheet has rewritten', async () => {
    expect(await read('name;handedIn;due\nAnna;01.03.27 10:00;3/18/2027')).toEqual(
      await read('name;handedIn;due\nAnna;2027-03-01T10:00;2027-03-18'),
    );
  });

  test.each([
    ['name,handedIn\nAnna,3/8/2027 9:00', /line 2, column handedin: .*T09:00. A spreadsheet/],
    ['Vezetéknév;Keresztnév\nKovács;Anna', /name the columns in English, for example: name;also/],
    ['name\n', /no student/],
    ['name,also\nAnna,anna@example.org,annak', /line 2: "annak" is behind the last column/],
    ['name,also\nAnna,\n,anna@example.org', /line 3: the name is missing/],
    ['name\nAnna Kovács\nanna kova\u0301cs', /anna kovács is there twice/],
    ['name,due\nAnna,tomorrow', /line 2, column due: expected a day/],
    [Buffer.from('name\nBen M\u00FCller', 'latin1'), /line 2 is not in UTF-8/],
  ])('%j is refused with the cause', async (content, cause) => {
    await expect(read(content)).rejects.toThrow(cause);
  });
});

describe('the export of', () => {
  const [fullName, email, login] = ['Anna Kovács', 'anna@example.org', 'annak'];
  test.each([
    [
      "Moodle's worksheet",
      `Identifier,"Full name","Email address",Status,Grade,"Maximum grade","Last modified (grade)"\n"Participant 7",${fullName},${email},Submitted for grading - 2 hours late - Graded,,50.00,-`,
      {
        name: email,
        fullName,
        late: '2 hours late',
        worksheet: { number: '7', gradeMax: '50.00' },
      },
    ],
    [
      'the same, anonymous and in German',
      'ID,Status,Bewertung,Bestwertung,Zuletzt geändert (Bewertung)\nTeilnehmer/in7,Keine Abgabe,,"100,00",-',
      { name: 'Teilnehmer/in7', isNameUnknown: true, worksheet: { number: '7' } },
    ],
    [
      "Moodle's participants",
      `First name,Last name,Email address,Groups\nAnna,Kovács,${email},`,
      { name: email, fullName },
    ],
    [
      'Canvas',
      `Student,ID,SIS User ID,SIS Login ID,Section,Lab (5)\n,,,,,Manual Posting\n    Points Possible,,,,,100.00\n"Kovács, Anna",4711,17,${login},A,\n"Student, Test",9,,0af3,A,`,
      { name: login, idNumber: '17', canvas: { id: '4711' } },
    ],
    [
      'ILIAS',
      `Rolle/Status;Benutzername;Vorname;Nachname\nMitglied;${login};Anna;Kovács`,
      { name: login, fullName },
    ],
    [
      'Google Classroom',
      `Last Name,First Name,Email Address,Lab\nDate,,,Mar 1\nPoints,,,100\nKovács,Anna,${email},`,
      { name: email, fullName },
    ],
    [
      'GitHub Classroom',
      `identifier,github_username,github_id,name\n17,${login},99,${fullName}`,
      { name: login, fullName },
    ],
    [
      'Classroom 50',
      `username,first_name,last_name,email,late\n${login},Anna,Kovács,${email},true`,
      { name: login, late: 'late' },
    ],
  ])('%s', async (_, text, student) => {
    expect(await read(text)).toMatchObject([student]);
  });

  test('Blackboard, which is text though it is called .xls', async () => {
    const text = '\uFEFF"Last Name"\t"First Name"\t"Username"\n"Kovács"\t"Anna"\t"annak"\n';
    expect(await read(Buffer.from(text, 'utf16le'), 'gc.xls')).toMatchObject([{ login, fullName }]);
    await expect(read(Buffer.from('d0cf11e0a1b11ae1', 'hex'), 'gc.xls')).rejects.toThrow(
      /workbook/,
    );
  });

  test.each([
    [
      'Name,Email\nWei Wang,a@example.org\nWei Wang,b@example.org',
      ['a@example.org', 'b@example.org'],
    ],
    [
      'Identifier,Full name,Grade\nParticipant 1,Wei Wang,\nParticipant 2,Wei Wang,',
      ['Wei Wang (1)', 'Wei Wang (2)'],
    ],
  ])('a class with namesakes: %j', async (text, names) => {
    expect((await read(text)).map(({ name }) => name)).toEqual(names);
  });
});
