/** What a teacher opens after a class was graded: made of real results of a small lab. */
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import {
  type Cohort,
  folderNameOf,
  type GradedStudent,
} from '#labs/harness/class/cohort/graded.ts';
import { writeReport } from '#labs/harness/class/cohort/report.ts';
import { sameText } from '#labs/harness/class/report/same-text.ts';
import { gradeStudent } from '#labs/harness/class/grade-student.ts';
import { concernsOf } from '#labs/harness/class/report/concerns.ts';
import { stop } from '#labs/harness/grading/grade.ts';
import { mutantsOf, solutionOf, stubOf } from '#labs/harness/matrix/subjects.ts';

const lab = findLab('01')!;
const home = mkdtempSync(path.join(tmpdir(), 'report-'));
const out = path.join(home, 'out');
const mutant = (await mutantsOf(lab)).find(({ name }) => name === 'stringify-is-canonical')!;

/** The solution with the mistake of the mutant, and with other names. */
const handedIn = (name: string, change = (text: string) => text): string => {
  const folder = path.join(home, folderNameOf(name));
  mkdirSync(folder);
  cpSync(path.join(solutionOf(lab), 'answers.ts'), path.join(folder, 'answers.ts'));
  const text = readFileSync(path.join(solutionOf(lab), 'content.ts'), 'utf8');
  const wrong = mutant.edits.reduce(
    (edited, { find, replace }) => edited.replace(find, () => replace),
    text,
  );
  writeFileSync(path.join(folder, 'content.ts'), change(wrong));
  return folder;
};

const gradedOf = async (name: string, folder?: string): Promise<GradedStudent> => {
  const folderOf = () => folder;
  const files = folder === undefined ? {} : { 'content.ts': 'a hash' };
  const grade = await gradeStudent({
    labs: [lab],
    student: name,
    questions: 'class',
    submission: { kind: 'folder', files, notes: [] },
    folderOf,
    ownSeedOf: () => '0123456789abcdef',
  });
  return {
    student: { name, also: [] },
    grade,
    folderOf,
    adjustments: [{ lab, weight: 1, lateMinutes: 0, penaltyPercent: 0 }],
    flags: [],
    partners: [],
    own: folder ? [{}] : [],
  };
};

const ZELDA = 'zelda <script>alert(1)</script> =1+1';
let cohort: Cohort;

const read = (file: string): string => readFileSync(path.join(out, file), 'utf8');
const written = (folder: string): ReadonlyMap<string, string> => {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  return new Map(
    files.map((entry) => {
      const file = path.join(entry.parentPath, entry.name);
      return [path.relative(folder, file), readFileSync(file, 'utf8')];
    }),
  );
};

beforeAll(async () => {
  const renamed = (text: string) => text.replaceAll(/\bvalue\b/g, 'thing').replaceAll('\n', '\n\n');
  const students = [
    await gradedOf('ann', handedIn('ann')),
    await gradedOf('vito'),
    await gradedOf(ZELDA, handedIn(ZELDA, renamed)),
  ];
  cohort = { labs: [lab], students };
  await writeReport(out, cohort, await sameText(cohort));
});

afterAll(async () => {
  await stop();
  rmSync(home, { recursive: true });
});

it('writes the same bytes again', async () => {
  const second = path.join(home, 'second');
  await writeReport(second, cohort, await sameText(cohort));
  expect(written(second)).toEqual(written(out));
});

it('leads from the first page to each student, without scripts and without the network', () => {
  const page = read('index.html');
  expect(page).not.toMatch(/<script|https?:|src=/);
  const links = [...page.matchAll(/href="([^"#]+)/g)].map(([, link]) => decodeURIComponent(link!));
  expect(links.filter((link) => !existsSync(path.join(out, link)))).toEqual([]);
  const folders = cohort.students.map(({ student }) => folderNameOf(student.name));
  for (const folder of folders) expect(links).toContain(`students/${folder}/index.html`);
  expect(page).toMatch(/Nothing handed in<\/h3>\s*<ul><li><a [^>]*>vito</);
});

it('shows what the author of the same wrong program believes', () => {
  const [, row] = read('misconceptions.csv').split('\r\n');
  expect(row).toContain(mutant.killedBy);
  expect(row).toContain(mutant.misconception);
  expect(row).toContain('ann, zelda');
  expect(read('index.html')).toContain(`<q>${mutant.misconception}</q>`);
});

it('has a page of common mistakes without names', () => {
  expect(read('mistakes.html')).toContain(`2 students<br><q>${mutant.misconception}</q>`);
  expect(read('mistakes.html')).not.toMatch(/zelda|vito|href|<dt>saw/);
});

it('finds a copy with other names, and names nobody else on the page of a student', () => {
  expect(read('same-text.csv')).toMatch(/01,"ann, zelda[^"]*",solution,\d+/);
  expect(read('students/ann/index.html')).not.toMatch(/zelda|vito/);
});

it('keeps a name from being a formula or a part of the page', () => {
  expect(read('marks.csv')).toContain('\r\nvito,,0,100,');
  expect(read('index.html')).toContain('zelda &lt;script&gt;');
});

it('doubts a check that most students fail', async () => {
  const [ann] = cohort.students;
  const students = Array.from({ length: 5 }, (_, index) => ({
    ...ann!,
    student: { name: `ann ${index}`, also: [] },
  }));
  const many = path.join(home, 'many');
  await writeReport(many, { labs: [lab], students, withSemicolon: true }, []);
  const page = readFileSync(path.join(many, 'index.html'), 'utf8');
  expect(page).toMatch(new RegExp(`<b>${mutant.killedBy}</b> [^<]+: 5 of 5 failed`));
  expect(readFileSync(path.join(many, 'marks.csv'), 'utf8')).toContain('\r\nann 0;;');
});

it('names students who began nothing', async () => {
  const students = [cohort.students[0]!, await gradedOf('emma', stubOf(lab))];
  expect(concernsOf({ labs: [lab], students })).toMatchObject([
    { title: 'Not begun', facts: [{ students: [{ student: { name: 'emma' } }], text: 'lab 01' }] },
  ]);
});

it('gives each name a folder that every system allows', () => {
  expect(folderNameOf('anna.kovács')).toBe('anna.kovács');
  const odd = ['a/b', 'a:b', '..', 'con', 'x'.repeat(300), '日'.repeat(90), 'ann.', '-'];
  const folders = odd.map(folderNameOf);
  expect(new Set(folders).size).toBe(odd.length);
  for (const folder of folders) expect(folder).toMatch(/^_[\p{L}\p{N}-]{0,40}-[0-9a-f]{8}$/u);
});
