/** Three weeks of a class in Berlin, with the commands of `modules/teaching.md`. Summer time begins on 28 March 2027. */
import { appendFileSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { afterAll, expect, it } from 'vitest';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { clockAt } from '#test/support/clock.ts';
import { cleanUp, launch, ROOT, temporary } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { below, commit, gitAt, programsOf, writeFiles } from '../classes.ts';
import { cloneOf } from '../clone.ts';

afterAll(cleanUp);

const place = temporary();
const [kit, handout, server, ann, ben] = ['kit', 'icn-2027', 'server', 'work/ann', 'work/ben'].map(
  (name) => join(place, name),
);
const read = (file: string) => readFileSync(join(place, file), 'utf8');

/** The first command of the page that has these words. */
const ofPage = (words: string) =>
  textOf('modules/teaching.md')
    .split('\n')
    .find((line) => line.startsWith('    ') && line.includes(words))
    .trim();

const type = async (
  cwd: string,
  command: string,
  { timeZone = 'Europe/Berlin', today = '2027-04-10' } = {},
) => {
  const [program, ...words] = command
    .split(' ')
    .map((word) => (word === 'ADDRESS' ? server : word));
  if (program === 'git') return gitAt('2027-04-01T12:00:00Z', cwd, ...words);
  const env = { TZ: timeZone, ...clockAt(today) };
  const { code, out, err } = await launch(program, ['--silent', ...words], { cwd, env }).ended;
  if (code !== 0) throw new Error(out + err);
  return out.replaceAll(/\s+/g, ' ');
};

const install = (folder: string) => {
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  writeFiles(folder, { '.git/info/exclude': 'node_modules' });
};

const solve = async (student: string, number: string, time: string) => {
  const [lab] = labsNamed(number);
  commit(student, below(`labs/mine/${lab.name}`, (await programsOf(lab))[0].files), time);
};

it('has two handouts, three dates and one mark', async () => {
  cloneOf(kit, /^test\//);
  install(kit);
  await type(kit, ofPage('penalty 10'));
  await type(place, 'git init --bare --initial-branch=main server');
  for (const words of ['remote add', '--set-upstream']) await type(handout, ofPage(words));
  for (const name of ['ann', 'ben']) await type(place, `git clone ADDRESS work/${name}`);
  install(ann);
  await type(ann, 'npm run lab name ann');
  const questions = await type(ann, 'npm run lab 02 questions');
  await solve(ann, '01', '2027-03-22T23:59:59+01:00');
  await solve(ann, '02', '2027-03-29T23:59:30+02:00');
  await solve(ben, '02', '2027-03-30T00:30:00+02:00');

  const firstClass = read('kit/class.json');
  await solve(handout, '03', '2027-03-30T12:00:00+02:00');
  const refusal = await type(kit, ofPage('dates 03=')).catch(String);
  await type(kit, /^ +(git .*)$/m.exec(refusal)[1]);
  expect(await type(kit, ofPage('dates 03='))).toContain(`next ${ofPage('push origin')}`);
  await type(kit, ofPage('push origin'));
  expect(await type(server, 'git log --all --oneline -- labs/mine')).toBe('');
  for (const student of [ann, ben]) await type(student, ofPage('git pull'));
  expect(await type(ann, 'npm run lab 02 questions')).toBe(
    questions.slice(questions.indexOf('02.9')),
  );
  expect(await type(ann, 'npm run lab')).toContain(
    [
      'counts lab 01, weight 1, due Mon, 22 Mar 2027, 23:59 CET',
      'counts lab 02, weight 2, due Mon, 29 Mar 2027, 23:59 CEST',
      'counts lab 03, weight 1, due Mon, 5 Apr 2027, 23:59 CEST penalty',
    ].join(' '),
  );
  await solve(ann, '03', '2027-04-05T12:00:00+02:00');

  writeFiles(place, { 'students.csv': 'name,also\nann,ann@example.org\nben,ben@example.org\n' });
  const mark = (options = {}) => type(kit, 'npm run grade cohort ../work ../marks moodle', options);
  const marks = () => parse(read('marks/marks.csv'), { bom: true, columns: true });
  const early = await mark({ today: '2027-04-05T20:00Z' });
  expect(early).toContain('left out lab 03, which is not due before Mon, 5 Apr 2027, 23:59 CEST');
  expect(early).toContain('early ann: lab 03 has 100 points so far');
  expect(marks()).toMatchObject([
    { points: '300', 'points max': '300', 'lab 03': '100' },
    { points: '180', 'points max': '300', 'lab 03': '' },
  ]);
  expect(read('marks/moodle.csv') + read('marks/students/ann/index.html')).not.toMatch(/lab.03/i);

  const due = await mark();
  expect(due).toContain(
    "ben: lab 02: 31 minutes late by the student's own commit time, which costs 10%",
  );
  expect(due).toContain("similar ann and ben: lab 02 has the same structure as the kit's solution");
  expect(read('marks/index.html')).toMatch(/Who needs a look.*Same structure.*To talk about/s);
  expect(read('marks/students/ann/index.html')).not.toContain('structure as');
  expect(marks()).toMatchObject([
    {
      points: '400',
      'points max': '400',
      'raw points': '300',
      'minutes late': '',
      notes: expect.stringMatching(/^lab 01 has the same structure/),
    },
    { points: '180', 'lab 02': '90', 'lab 02 raw': '100', 'lab 02 minutes late': '31' },
  ]);
  expect(read('marks/index.html')).toMatch(/raw, of 300.*<b>180<.*raw 100<\/small> 90/s);
  expect(read('marks/moodle.csv')).toContain('ben@example.org,180,0,90,0');
  expect(read('marks/students/ben/index.html')).toMatch(
    /<h1>180 of 400.*Raw points: 100 of 300.*2 × 90/s,
  );

  appendFileSync(
    join(place, 'marks/decisions.csv'),
    'ben,02,,2027-03-30T00:30,ill\nann,,350,,oral exam\n',
  );
  commit(ben, { 'labs/mine/lab-02-frames/frames.ts': 'broken' }, '2027-04-09T12:00:00+02:00');
  // In Tokyo's zone, the extension would end before ben's commit.
  const again = await mark({ timeZone: 'Asia/Tokyo' });
  expect(again).toContain('ben: lab 02: the punctual version counts, with 100 points');
  expect(again).toContain('ann: from 400 to 350');
  expect(again).toMatch(/ben: from 180 to 200: .* now none, before 10% for lab 02/);

  expect(await type(kit, 'npm run grade cohort ../work ../week-1 labs 01')).toContain(
    'not used your decisions about ann',
  );
  writeFiles(place, { 'class.json': firstClass });
  await expect(type(kit, 'npm run grade cohort ../work ../week-3 labs 03')).rejects.toThrow(
    'differ in dates',
  );
});
