/** `npm run grade cohort` from the submissions to the report: twice, interrupted, and after a change. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { readRequest, optionSpec } from '#labs/harness/class/cohort/request.ts';
import { readGrade } from '#labs/harness/class/document.ts';
import { readWords } from '#reference/terminal/words.ts';
import { cleanUp, launch, type Ran, ROOT, temporary, within } from '#test/support/command.ts';
import { envelopeIn } from '#test/support/envelope.ts';
import { CLASS, makeClass, marksFilesIn, programsOf, writeFiles } from '../classes.ts';

const LAB = findLab('01')!;
const START = [join(ROOT, 'reference/start/start.mjs'), 'labs/harness/class/cli.ts', 'cohort'];

const start = (...words: readonly string[]) => launch(process.execPath, [...START, ...words]);
const cohort = (...words: readonly string[]): Promise<Ran> =>
  within('the end of grade cohort', start(...words).ended);

const gradeOf = (out: string, name: string) =>
  readGrade(readFileSync(join(out, 'students', name, 'grade.json'), 'utf8'))!;

let folder = '';
let submissions = '';
let out = '';
let first: Ran;
beforeAll(async () => {
  folder = temporary();
  submissions = join(folder, 'submissions');
  out = join(folder, 'out');
  await makeClass(folder, [LAB], 4);
  first = await cohort(submissions, out);
});
afterAll(cleanUp);

test('everybody on the list has a result, and the last line names the page', () => {
  expect(first).toMatchObject({ code: 0, err: '' });
  expect(first.out).not.toContain('replaced');
  expect(first.out).toMatch(/^4 students of test-2027, lab 01: all that somebody worked on\n/);
  expect(first.out.trimEnd()).toMatch(/\n +open +\S+index\.html$/);
  const grades = ['Anna Kovács', 'Ben Kovács', 'Cleo Kovács', 'Dávid Kovács'].map((name) =>
    gradeOf(out, name),
  );
  expect(grades.map(({ points }) => points)).toEqual([100, 0, 100, 0]);
  expect(grades.map(({ class: name, questions }) => [name, questions])).toEqual(
    grades.map(() => [CLASS.class, 'class']),
  );
  expect(grades[2]!.submission).toMatchObject({
    kind: 'git',
    handedIn: '2026-03-01T09:30:00Z',
    lateMinutes: 30,
  });
  expect(grades[3]!.submission.notes).toEqual(['nothing was handed in']);
});

test('a run that was killed is continued, and ends with the same bytes', async () => {
  const other = join(folder, 'other');
  const killed = start(submissions, other);
  await killed.said(/1\/4 /);
  killed.child.kill('SIGKILL');
  await killed.ended;
  const continued = await cohort(submissions, other);
  expect(continued.out).toMatch(/results? of an earlier run did not change/);
  expect(marksFilesIn(other)).toEqual(marksFilesIn(out));
});

test('only what has changed is graded again', async () => {
  const changed = join(submissions, 'Anna Kovács', LAB.name, 'content.ts');
  writeFileSync(changed, 'export const broken = ;');
  const { out: json, err } = await cohort(submissions, out, 'json');
  expect(err).toContain('3 results of an earlier run did not change');
  const { result } = JSON.parse(json) as { result: { students: readonly object[] } };
  expect(result).toMatchObject({
    replaced: true,
    changes: [{ student: 'Anna Kovács', before: 100, after: 0, causes: ['new work'] }],
  });
  expect(result.students[0]).toMatchObject({ student: 'Anna Kovács', points: 0, pointsMax: 100 });
  expect(envelopeIn(await cohort(submissions, out, 'envelope'))).toEqual({
    ok: true,
    result: { ...result, changes: [] },
  });
});

test('a second run counts the replaced files in one line', async () => {
  const count = marksFilesIn(out).filter(([name]) =>
    /(?<!decisions)\.(?:html|csv)$/.test(name!),
  ).length;
  const again = await cohort(submissions, out);
  expect(again.out.match(/replaced .*? in/g)).toEqual([`replaced ${count} earlier files in`]);
});

test('a graded file that the teacher has changed is not replaced', async () => {
  const kept = join(out, 'students', 'Anna Kovács', LAB.name, 'content.ts');
  writeFileSync(kept, '// my notes');
  writeFileSync(join(submissions, 'Anna Kovács', LAB.name, 'content.ts'), '// a third try');
  expect(await cohort(submissions, out)).toMatchObject({
    code: 64,
    err: expect.stringContaining('content.ts'),
  });
  expect(readFileSync(kept, 'utf8')).toBe('// my notes');
  rmSync(kept);
  expect(await cohort(submissions, out)).toMatchObject({ code: 0 });
  expect(readFileSync(kept, 'utf8')).toBe('// a third try');
});

test('a table to which the teacher added a column is refused before anybody is graded', async () => {
  const marks = join(out, 'marks.csv');
  writeFileSync(marks, readFileSync(marks, 'utf8').replace('notes', 'notes,oral exam'));
  const before = marksFilesIn(out);
  expect(await cohort(submissions, out)).toMatchObject({
    code: 64,
    out: '',
    err: expect.stringMatching(/marks\.csv\s+exists\s+and\s+is\s+not/),
  });
  expect(marksFilesIn(out)).toEqual(before);
});

test.each([
  [['nowhere', 'x'], /there is no folder nowhere/],
  [['moodle', 'x'], /there is no folder moodle/],
  [['test', 'new', 'modle'], /did you mean "moodle"/],
  [['modules'], /name the zip file or folder of the submissions, and a new folder/],
  [['modules', 'modules/x'], /inside the folder of the submissions/],
  [['test', 'reference'], /reference holds other files/],
  [['test', 'new', 'labs', '77'], /this kit has no lab "77"/],
  [['test', 'new', 'class', 'test'], /there is no class.json in test/],
  [['test', 'new', 'list', 'nothing.csv'], /nothing.csv: there is no such file/],
])('%j is refused with the cause', async (words, cause) => {
  const request = async () =>
    readRequest(readWords(words, optionSpec, 3), { here: ROOT, course: ROOT });
  await expect(request()).rejects.toThrow(cause);
});

test('a result for which an older Node.js lacked a built-in is graded again', async () => {
  const [from, to] = [join(temporary(), 'submissions'), join(temporary(), 'out')];
  const { files } = (await programsOf(LAB))[0]!;
  const content = `new Map().getOrInsert(1, 2);\n${files['content.ts']}`;
  writeFiles(join(from, 'ann', LAB.name), { ...files, 'content.ts': content });
  expect(await cohort(from, to)).toMatchObject({ code: 0 });
  expect(gradeOf(to, 'ann').points).toBe(100);
  // The stored result is changed to look as if another Node.js had written it.
  const stored = join(to, 'students', 'ann', 'grade.json');
  const text = readFileSync(stored, 'utf8');
  const older = JSON.parse(text);
  older.labs[0].checks[0].reason =
    'content.ts:1 uses Map.prototype.getOrInsert, which Node.js 24 lacks; Node.js 26 has it';
  writeFileSync(stored, JSON.stringify(older));
  await cohort(from, to);
  expect(readFileSync(stored, 'utf8')).toBe(text);
});
