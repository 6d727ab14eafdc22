/** Which submission belongs to whom. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import type { Listed } from '#labs/harness/class/cohort/list.ts';
import { deliveriesIn } from '#labs/harness/class/cohort/owners/download.ts';
import { ownersOf } from '#labs/harness/class/cohort/owners/owners.ts';
import type { WerePartners } from '#labs/harness/class/cohort/owners/teams.ts';
import { teamsOfFolder } from '#labs/harness/class/cohort/last-run.ts';
import { questionsSeed } from '#labs/harness/context/class-file.ts';
import { downloadName } from '#labs/harness/context/download-name.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { CLASS, writeFiles } from '../classes.ts';

afterAll(cleanUp);

/**
 * Matches submissions to students. Each has its own version of lab 02, or of lab 01 if its name says so.
 *
 * @param entries `FILE`, or `FILE<NAME` if its seed.txt follows from that name
 * @param list `NAME|ALSO|ALSO`, or whole rows
 */
const ownersIn = async (
  entries: readonly string[],
  list?: readonly (string | Listed)[],
  more = {},
  werePartners?: WerePartners,
) => {
  const folder = temporary();
  const typed = new Map(entries.map((entry) => entry.split('<') as [string, string | undefined]));
  for (const name of typed.keys()) {
    if (/\.(?:zip|heic|ts|txt)$/.test(name)) writeFileSync(join(folder, name), '');
    else mkdirSync(join(folder, name), { recursive: true });
  }
  writeFiles(folder, more);
  const students = list?.map((row) => {
    if (typeof row !== 'string') return row;
    const [name = '', ...also] = row.split('|');
    return { name, also };
  });
  const deliveries = (await deliveriesIn(folder)).map((delivery) => {
    const [file = ''] = delivery.files;
    const name = typed.get(file);
    const work = new Map([[findLab(file.includes('lab01') ? '01' : '02')!, file]]);
    if (/locked|\.txt$/.test(file)) work.clear();
    return { ...delivery, work, seeds: name === undefined ? [] : [questionsSeed(CLASS, name)] };
  });
  return ownersOf(deliveries, students, CLASS, werePartners);
};

/** The submissions of each student, and those of nobody. */
const shared = async (...setting: Parameters<typeof ownersIn>) => {
  const { owners, strays } = await ownersIn(...setting);
  const filesOf = (claims: typeof strays) => claims.flatMap(({ delivery }) => delivery.files);
  const files = owners.map(({ student, own }) => [student.name, filesOf(own)] as const);
  return Object.fromEntries([...files, ['strays', filesOf(strays)] as const]);
};

describe('a submission belongs to', () => {
  test.each([
    ['the student of that name', 'ben müller'],
    ['the name of a file', 'Ben Müller.zip'],
    ['a name without accents and spaces', 'ben.muller'],
    ['a folder of Moodle', 'Ben Müller_1234_assignsubmission_file_'],
    ['a file of Canvas, late', 'mullerben_LATE_12_345_lab07.zip'],
    ['a file of Moodle', 'Müller Ben_1234_assignsubmission_file_mine.zip'],
    ['a file of Blackboard', 'Lab_02_bm99_attempt_2027-03-01-11-56-44_mine.zip'],
    ['a folder of ILIAS', 'Mueller_Ben_u17_4711'],
    ['a file of Google Drive', 'mine - Ben Müller.zip'],
    ['a loose file of Google Drive', 'Ben Müller - frames.ts'],
    ['the only clone from GitHub', 'icn-lab-02-bm99'],
    ['a login', 'bm99'],
    ['a photo', 'Ben Müller.heic'],
    ['a file that a browser saved twice', 'Ben Müller (1).zip'],
  ])('%s', async (_, name) => {
    const list = ['Anna Kovács', 'Ben Müller|bm99', 'Cleo'];
    expect(await shared(['anna kovács', name], list)).toEqual({
      'Anna Kovács': ['anna kovács'],
      'Ben Müller': [name],
      Cleo: [],
      strays: [],
    });
  });

  test('the login after the name of an assignment', async () => {
    const clones = ['lab-07-annak', 'lab-07-ben-m', 'lab-07-cleo'];
    expect(await shared(clones, ['Anna|annak', 'Ben|ben-m', 'Cleo'])).toEqual({
      Anna: ['lab-07-annak'],
      Ben: ['lab-07-ben-m'],
      Cleo: ['lab-07-cleo'],
      strays: [],
    });
  });

  test('everybody who handed it in with Gradescope', async () => {
    const metadata = `submission_1:
  :submitters:
  - :name: Anna Kovács
    :sid: '17'
    :email: anna@example.org
  - :name: Ben
    :sid: 
    :email: ben@example.org
  :created_at: 2027-03-01 10:00:00.000000000 Z
`;
    const more = { 'submission_metadata.yml': metadata };
    expect(await shared(['submission_1'], ['A. Kovács|anna@example.org', 'Ben'], more)).toEqual({
      'A. Kovács': ['submission_1'],
      Ben: ['submission_1'],
      strays: [],
    });
  });

  test('nobody, if Windows or macOS wrote it', async () => {
    const more = { 'Thumbs.db': '', 'desktop.ini': '', '.DS_Store': '' };
    const found = await shared(['anna.kovacs', '__MACOSX'], ['Anna Kovács'], more);
    expect(found).toEqual({ 'Anna Kovács': ['anna.kovacs'], strays: [] });
  });

  test('nobody, if two students could be meant or none', async () => {
    const list = ['Jan Novak', 'Ján Novák', 'Cleo'];
    expect(await shared(['jan.novak', 'Jan Novak', 'zoe', 'cleo'], list)).toEqual({
      'Jan Novak': ['Jan Novak'],
      'Ján Novák': [],
      Cleo: ['cleo'],
      strays: ['jan.novak', 'zoe'],
    });
  });

  test('a student of its own name, without a list', async () => {
    expect(await shared(['ben', 'Anna_12_assignsubmission_file_'], undefined)).toEqual({
      Anna: ['Anna_12_assignsubmission_file_'],
      ben: ['ben'],
      strays: [],
    });
  });
});

test('a list of another class is refused', async () => {
  await expect(shared(['zoe'], ['Anna'])).rejects.toThrow(/no submission belongs to a student/);
});

const moodle = (name: string, number: number) => `${name}_${number}_assignsubmission_file`;
const [ONE, TWO] = [moodle('Wei Wang', 108), moodle('Wei Wang', 109)];
const WANGS = ['wei.wang', 'wei.wang2'];

/** Whose the first submission is. */
const whose = async (entries: readonly string[], list: readonly (string | Listed)[]) => {
  const found = await shared([...entries, 'cleo'], [...list, 'cleo']);
  return Object.keys(found).find((name) => found[name]!.includes(entries[0]!.split('<')[0]!));
};

describe('the evidence', () => {
  const PEOPLE = ['anna.kovacs|annak|101', 'ben.okoye'];
  const onCanvas = [{ name: 'anna.kovacs', also: [], canvas: { id: '7', section: '' } }];
  const CASES = [
    [
      'a number outweighs a copied seed',
      `${ONE}<wei.wang2`,
      ['wei.wang|108', 'wei.wang2'],
      'wei.wang',
    ],
    ['a login outweighs a copied seed', 'lab-annak<ben.okoye', PEOPLE, 'anna.kovacs'],
    ['a number outweighs a new family name', moodle('Anna Berg', 101), PEOPLE, 'anna.kovacs'],
    ['the longer login counts', 'lab-anna-lee<lee', ['lee', 'anna-lee'], 'anna-lee'],
    ['the seed tells namesakes apart', `${ONE}<wei.wang2`, WANGS, 'wei.wang2'],
    [
      'the seed finds an anonymous student',
      'LATE_anon_aB3xZ_9_mine.zip<ben.okoye',
      PEOPLE,
      'ben.okoye',
    ],
    ['the seed finds a login that is no name', `${ONE}<u17`, ['u17', 'u18'], 'u17'],
    ['a mistyped name is no evidence', `${moodle('Ben Okoye', 5)}<ben.okoy`, PEOPLE, 'ben.okoye'],
    [
      'the teacher has the last word',
      `${ONE}<wei.wang2`,
      [...WANGS, `ben.okoye|${ONE}`],
      'ben.okoye',
    ],
    [
      'a name with a comma can be assigned',
      moodle('Wang, Wei', 1),
      ['wei.wang', `u2|Wang|${moodle('Wei', 1)}`],
      'u2',
    ],
    ['a zip file from GitHub', 'lab2-annak-main.zip<ben.okoye', PEOPLE, 'anna.kovacs'],
    ['a name is no shorter login', 'lab2-jun-lee', ['lee', 'Jun Lee'], 'Jun Lee'],
    ['a date is no number of Canvas', 'lab_101_2027_ben.okoye.zip', PEOPLE, 'ben.okoye'],
    ['a namesake with a middle name', ONE, ['wei.wang', 'wei.x.wang'], 'strays'],
    [
      'a name in the middle against a seed',
      'lab2 Ben Okoye final.zip<anna.kovacs',
      PEOPLE,
      'strays',
    ],
    [
      'initials against a seed',
      `${moodle('Ben Okoye', 5)}<akovacs`,
      ['akovacs', 'bokoye'],
      'strays',
    ],
    ['a short name inside another', `${moodle('Julia Berg', 5)}<wei.li`, ['wei.li'], 'strays'],
    ['one word of a name', 'Ben Smith.zip', ['ben'], 'strays'],
    ['namesakes without a seed', ONE, WANGS, 'strays'],
    ['a file that a namesake may have named', 'wei.wang.zip<wei.wang2', WANGS, 'strays'],
    ['a name against a seed', `${moodle('Ben Okoye', 5)}<anna.kovacs`, PEOPLE, 'strays'],
    ['a name against a number', moodle('Ben Okoye', 101), PEOPLE, 'strays'],
    ['a guest with a copied seed', `${moodle('Zoe Lind', 5)}<ben.okoye`, PEOPLE, 'strays'],
    ["a group with a student's number", moodle('Owls', 101), PEOPLE, 'strays'],
    ['another number than the list has', 'kovacsanna_8_9_mine.zip', onCanvas, 'strays'],
    ["another platform's number", moodle('Participant', 7), onCanvas, 'strays'],
  ] as const;

  test.each(CASES)('%s, also beside other files', async (_, entry, list, owner) => {
    expect(await whose([entry], list)).toBe(owner);
    expect(await whose([entry, 'notes.txt', 'lab-x', 'lab-y', 'lab-z'], list)).toBe(owner);
  });
});

describe('two submissions that fit one student', () => {
  test.each([
    ['from two accounts', [ONE, TWO]],
    ['from two accounts with one seed', [`${ONE}<wei.wang`, `${TWO}<wei.wang`]],
    ['from two accounts, with a lab each', [`${ONE}_lab01.zip`, `${TWO}_lab02.zip`]],
    ['with a version that has a longer name', ['wei.wang.zip', 'wei.wang_v2.zip']],
    ['with two versions of a lab', ['Wei Wang.zip', 'Wei Wang (1).zip']],
  ])('%s are both left to the teacher', async (_, entries) => {
    expect(await shared(entries, ['wei.wang'])).toMatchObject({
      'wei.wang': [],
      strays: { length: 2 },
    });
  });

  test('are both graded if each has another lab', async () => {
    const files = ['wei.wang_lab01.zip', 'wei.wang_lab02.zip'];
    expect(await shared(files, ['wei.wang'])).toEqual({ 'wei.wang': files, strays: [] });
  });

  test('a file that has only the seed takes nothing away, and adds nothing', async () => {
    const found = await shared([ONE, 'lab01.zip<wei.wang'], ['wei.wang']);
    expect(found).toEqual({ 'wei.wang': [ONE], strays: ['lab01.zip'] });
  });

  test("a file that was added does not displace the platform's", async () => {
    const found = await shared([ONE, 'wei.wang.zip'], ['wei.wang']);
    expect(found).toEqual({ 'wei.wang': [ONE], strays: ['wei.wang.zip'] });
  });

  test('a file that has only the seed joins a report, but replaces no locked archive', async () => {
    const straysBeside = async (file: string) =>
      (await shared([file, 'mine.zip<ann'], ['ann']))['strays'];
    expect(await straysBeside('ann.txt')).toEqual([]);
    expect(await straysBeside('ann_1_2_locked.zip')).toEqual(['mine.zip']);
  });

  test('the last attempt on Blackboard counts, without its receipt', async () => {
    const [first, last] = ['01', '02'].map((day) => `Lab_u1_attempt_2027-03-${day}-10-00-00`);
    expect(await shared([`${first}_a.zip<u1`, `${last}_a.zip`, `${last}.txt`], ['u1'])).toEqual({
      u1: [`${last}_a.zip`],
      strays: [`${first}_a.zip`],
    });
  });
});

test.each([
  [
    [ONE, TWO],
    ['Wei Wang (108)', 'Wei Wang (109)'],
  ],
  [
    [moodle('Participant', 1), moodle('Participant', 2)],
    ['Participant 1', 'Participant 2'],
  ],
  [
    ['wangwei_1_7_a.ts', 'wangwei_LATE_1_8_b.ts', 'wangwei_2_9_a.ts'],
    ['wangwei (1)', 'wangwei (2)'],
  ],
  [
    ['anon_aB3xZ_7_a.zip', 'anon_Ab3xZ_8_a.zip'],
    ['anon_Ab3xZ (1)', 'anon_aB3xZ (2)'],
  ],
  [
    ['lab-02-ann', 'lab-02-ben', 'lab-02-cleo', 'notes.txt'],
    ['ann', 'ben', 'cleo', 'notes'],
  ],
  [
    ['lab-submissions/lab-ann', 'lab-submissions/lab-ben', 'lab-submissions/lab-cleo'],
    ['ann', 'ben', 'cleo'],
  ],
  [
    ['Lab/Abgaben/Team 1/Wang_Wei_w1_7', 'Lab/Abgaben/Team 1/Wang_Wei_w2_8'],
    ['Wang_Wei_w1', 'Wang_Wei_w2'],
  ],
  [
    ['ann/my_lab_no_1', 'ann/my_lab_no_2', 'ben/submissions/lab-02'],
    ['ann', 'ben'],
  ],
])('without a list, %j are the students %j', async (entries, names) => {
  expect(Object.keys(await shared(entries))).toEqual([...names, 'strays']);
});

test("ILIAS's mark for lateness is kept, and is no part of the file's name", async () => {
  const folder = temporary();
  writeFiles(folder, { 'Wang_Wei_w1_7/Verspaetete Abgabe - frames.ts': '' });
  expect(await deliveriesIn(folder)).toMatchObject([
    { isLate: true, uploads: [{ name: 'frames.ts' }] },
  ]);
});

test("a group's folder counts for all who have its name in the list", async () => {
  const owls = moodle('Owls', 3);
  expect(await shared([owls], [`ann|${owls}`, `ben|${owls}`])).toEqual({
    ann: [owls],
    ben: [owls],
    strays: [],
  });
});

test('the folder of Classroom 50 is entered, and its table is no submission', async () => {
  const around = 'cs-lab2_submissions_2026_10_08_T_15_04_05';
  const clones = [`${around}/cs-lab2-ann`, `${around}/cs-lab2-ben`];
  expect(await shared(clones, ['ann', 'ben'], { [`${around}/scores.csv`]: '' })).toEqual({
    ann: ['cs-lab2-ann'],
    ben: ['cs-lab2-ben'],
    strays: [],
  });
});

describe('a name that two students have in "also"', () => {
  test.each([
    ['team-blue', 'team-blue/'],
    ['team-blue', 'team-blue\\'],
    ['team-blue', 'clones\\Team-Blue\\'],
    ['team-blue', 'team-blue.zip'],
    ['team-blue', 'https://example.org/class/team-blue.git'],
    ['Team Blue.zip', 'team blue.zip'],
    ['team-blue-main.zip', 'team-blue/'],
    ['lab-02-team-blue', 'team-blue/'],
  ])('gives both the work in %s as %s, whoever typed the name', async (file, typed) => {
    const found = await shared([`${file}<dan`], [`dan|${typed}`, `eve|${typed}`, 'zoe']);
    expect(found).toEqual({ dan: [file], eve: [file], zoe: [], strays: [] });
  });

  test.each(['team-blue', 'team-blue.zip', 'team-blue<dan', 'lab-02-team-blue<eve'])(
    'is no team without an ending, and nobody gets %s',
    async (entry) => {
      const { owners, strays } = await ownersIn([entry], ['dan|team-blue', 'eve|team-blue']);
      expect(owners).toMatchObject([
        { own: [], disputed: strays },
        { own: [], disputed: strays },
      ]);
      expect(strays[0].remark).toMatch(/Write exactly "\S*team-blue(?:\/|\.zip)"/);
    },
  );

  test('leaves a student in doubt who lacks the ending that another has', async () => {
    const doubtsOf = async (ofDan: string) =>
      (await ownersIn(['owls'], [`dan|${ofDan}`, 'eve|owls'])).owners.map(({ own, disputed }) => [
        own.length,
        disputed.length,
      ]);
    expect(await doubtsOf('owls/')).toEqual([
      [1, 0],
      [0, 1],
    ]);
    expect((await doubtsOf('owls|owls/'))[1]).toEqual([0, 0]);
  });

  test('stays a team for those whom the last run in the folder graded as one', async () => {
    const out = temporary();
    const rows = ['dan,9,handed in with eve; late', 'eve,9,handed in with dan', 'evelyn,0,'];
    writeFiles(out, { 'marks.csv': `student,points,notes\n${rows.join('\n')}\n` });
    const list = ['dan|owls', 'eve|owls', 'evelyn|owls'];
    const { owners } = await ownersIn(['owls'], list, {}, await teamsOfFolder(out));
    expect(owners).toMatchObject([
      { partners: [{ name: 'eve' }] },
      { partners: [{ name: 'dan' }] },
      { own: [], disputed: [{}, {}] },
    ]);
  });

  test('is told apart by seed.txt if both are called so', async () => {
    const list = WANGS.map((student) => `${student}|Wei Wang`);
    expect(await whose([`Wei Wang.zip<${WANGS[1]}`], list)).toBe(WANGS[1]);
  });

  test.each([
    ['Wei Wang', WANGS],
    ['Wei Wang', ['u17', 'u18']],
    ['wang', WANGS],
    ['jsmith', ['john.smith', 'jane.smith']],
    ['alex', ['Alex Kim', 'Alex Roy']],
  ])('is no team if it may be a person: %s of %j', async (name, students) => {
    const list = students.map((student) => `${student}|${name}`);
    expect(await whose([name], list)).toBe('strays');
    expect(await whose([`${name}.zip`], list)).toBe('strays');
    const decided = await shared([name], list.with(1, `${list[1]}|${name}/`));
    expect(decided).toEqual({ [students[0]!]: [], [students[1]!]: [name], strays: [] });
  });

  test('is no team if one of them has handed in the same lab alone', async () => {
    expect(await shared(['ww', 'u18'], ['u17|ww.zip', 'u18|ww.zip'])).toEqual({
      u17: [],
      u18: ['u18'],
      strays: ['ww'],
    });
  });

  test('takes no work from a student whose login ends with it', async () => {
    expect(await whose(['lab-anna-lee'], ['anna-lee', 'u17|lee/', 'u18|lee/'])).toBe('anna-lee');
  });

  test('does not join a folder and a file that the teacher has told apart', async () => {
    const found = await shared(['mine', 'mine.zip'], ['dan|mine/', 'eve|mine.zip']);
    expect(found).toEqual({ dan: ['mine'], eve: ['mine.zip'], strays: [] });
  });
});

describe('a download of the workbench', () => {
  test.each([
    [undefined, 'murmuration-work.zip'],
    [' .. ', 'murmuration-work.zip'],
    [' Anna  Kova\u0301cs ', 'murmuration-work-Anna Kovács.zip'],
    ['../a\\b:<c>?\u202E.', 'murmuration-work-.._a_b__c___.zip'],
    ['王'.repeat(200), `murmuration-work-${'王'.repeat(50)}.zip`],
  ])('of %j is called %s', (typed, file) => {
    expect(downloadName(typed)).toBe(file);
  });

  test.each(['Anna Kovács', 'anna.kovacs', 'annak', 'anna-lee', '4711', 'a_1_2_b', '王伟'])(
    'belongs to %s, with and without a list',
    async (name) => {
      const file = downloadName(name);
      expect(await whose([file], [name, 'lee'])).toBe(name);
      expect(await shared([file])).toEqual({ [name]: [file], strays: [] });
    },
  );

  test.each([
    `${moodle('Ben Okoye', 5)}_${downloadName('ben.okoye')}`,
    `okoyeben_5_9_${downloadName('ben.okoye')}`,
    `Lab 2_ben.okoye_attempt_2027-03-01-11-56-44_${downloadName('anna.kovacs')}`,
    'murmuration-work-anna.kovacs - Ben Okoye.zip',
    'murmuration-work-ben.okoye (1).zip',
    'murmuration-work-ben.okoye',
    'murmuration-work - Ben Okoye.zip',
    'murmuration-work.zip<ben.okoye',
    'murmuration-work-2.zip<ben.okoye',
  ])('finds its sender as %s', async (entry) => {
    expect(await whose([entry], ['anna.kovacs', 'ben.okoye'])).toBe('ben.okoye');
  });
});
