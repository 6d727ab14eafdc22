/** `npm run grade exam`: its folder over several runs, its pages in print, and what a handout takes of them. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, expect, onTestFinished, test } from 'vitest';
import { exam } from '#labs/harness/class/exam/command.ts';
import { isOfExam } from '#labs/harness/class/exam/files.ts';
import { graderFiles, kitFiles } from '#labs/harness/class/handout/kit-files.ts';
import { placesFor } from '#labs/harness/context/places.ts';
import { PAGE } from '#reference/picture/document.ts';
import { readWords } from '#reference/terminal/words.ts';
import { browserMissing, openPage } from '#test/support/browser.ts';
import { cleanUp, ROOT, temporary, until } from '#test/support/command.ts';
import { write } from '../clone.ts';

const CLASS = {
  schema: 'murmuration/class/1',
  class: 'icn',
  seed: 'ab'.repeat(16),
  labs: ['02', '12'],
};

afterAll(cleanUp);

let here: string;
beforeEach(() => {
  here = temporary();
  write(here, 'clone/labs/catalog.ts', '');
  write(here, 'clone/class.json', JSON.stringify(CLASS));
  write(here, 'students.csv', 'name\nann\nben\n');
});

const make = async (typed: string, places = {}) => {
  const lines: string[] = [];
  const context = {
    places: { ...placesFor({}), root: join(here, 'clone'), here, ...places },
    say: (...said: string[]) => lines.push(...said),
  };
  await exam.run(readWords(typed.split(' '), exam.words, exam.restMax), context as never);
  return lines.join(' ').replaceAll(/ +/g, ' ');
};
const read = (file: string) => readFileSync(join(here, file), 'utf8');
const recordIn = (folder: string) => JSON.parse(read(`${folder}/exam.json`));
const filesIn = (folder: string) =>
  ['exam.json', 'key.html', 'sheets.html'].map((name) => read(`${folder}/${name}`));

test('the seed is new for each folder, stands in no page, and gives the same exam elsewhere', async () => {
  const said = await make('out');
  expect(said).toContain('2 sheets about lab 12.');
  expect(recordIn('out').schema).toBe('murmuration/exam/2');
  await make('other');
  const { seed } = recordIn('out');
  expect(recordIn('other').seed).not.toBe(seed);
  expect(said + read('out/key.html') + read('out/sheets.html')).not.toContain(seed);
  expect(read('out/key.html')).toContain('"answer":');
  expect(read('out/sheets.html')).not.toMatch(/"(?:answer|marking|schedules|alternatives|run)":/);
  expect(await make(`elsewhere/out seed ${seed}`)).not.toContain('warning');
  expect(filesIn('elsewhere/out')).toEqual(filesIn('out'));
  expect(await make('weak seed 2027')).toContain('who guesses this seed');
});

test('a changed list adds sheets, and every printed sheet keeps its student and its key', async () => {
  await make('out labs 08');
  const [ann, ben] = recordIn('out').sheets;
  write(here, 'students.csv', 'name\nabe\nBEN\n');
  expect(await make('out')).toMatch(/1 sheet \(abe\), on pages 5 to 6.* not in the list: ann/);
  await make('out variants 1');
  expect(recordIn('out').sheets).toMatchObject([
    ann,
    { code: ben.code, name: 'BEN' },
    { name: 'abe' },
    {},
  ]);
  const before = filesIn('out');
  rmSync(join(here, 'out/key.html'));
  expect(await make('out variants 1')).toContain('added no sheet');
  expect(filesIn('out')).toEqual(before);
});

test('sheets for practice get no names from a list that lies nearby', async () => {
  await make('out variants 4');
  await expect(make('out')).rejects.toThrow('nobody in students.csv has a sheet');
  expect(recordIn('out').sheets.map(Object.keys)).toEqual([['code'], ['code'], ['code'], ['code']]);
});

const sampleOf = (version: number) =>
  readFileSync(new URL(`exam-${version}.json`, import.meta.url), 'utf8');

test.each([1, 2])(
  'a record of version %i gives the same sheets on another computer',
  async (version) => {
    const sample = sampleOf(version);
    write(here, 'out/exam.json', sample);
    rmSync(join(here, 'students.csv'));
    expect((await make('out')).includes('learned by heart')).toBe(version === 1);
    expect(recordIn('out')).toEqual(JSON.parse(sample));
    for (const { code } of JSON.parse(sample).sheets) expect(read('out/key.html')).toContain(code);
    expect(isOfExam(Buffer.from(sample))).toBe(true);
  },
);

test('with a student who joins later, version 1 has to the letter what a9b2fc60 prints', async () => {
  write(here, 'out/exam.json', sampleOf(1));
  write(here, 'students.csv', 'name\nann\nben\ncleo\n');
  await make('out');
  const digestOf = (file: string) =>
    createHash('sha256')
      .update(/id="takes">(.*?)<\/script>/.exec(read(file))![1]!)
      .digest('hex');
  expect(['out/key.html', 'out/sheets.html'].map(digestOf)).toEqual([
    '85bd506afc4b2180578dc0b1794dabb817c42c625a069f20e369c85f2a4f1370',
    '2be612c3834c76f01daceca9b7bcfa2cbc2374341b33019cf76548672514dbcb',
  ]);
});

test('the seed makes its exam again in a new folder', async () => {
  const { schema, seed, labs, sheets } = JSON.parse(sampleOf(2));
  await make(`out seed ${seed} labs ${labs} variants 1`);
  expect(recordIn('out')).toMatchObject({ schema, sheets: [{ code: sheets[0].code }] });
});

test('the seed of version 1 needs its exam.json, and that exam gets no further lab', async () => {
  const typed = `out seed ${JSON.parse(sampleOf(1)).seed}`;
  await expect(make(typed)).rejects.toThrow('copy its exam.json into OUT');
  write(here, 'out/exam.json', sampleOf(1));
  expect(await make(typed)).toContain('learned by heart');
  await expect(make('out labs 16')).rejects.toThrow('had no questions on lab 16');
});

test('no run replaces the key of an earlier exam', async () => {
  await make('out');
  const key = read('out/key.html');
  expect(PAGE.matches(Buffer.from(key))).toBe(false);
  await expect(make('out seed x')).rejects.toThrow('with another seed');
  await expect(make('out labs 08')).rejects.toThrow('about other labs');
  write(here, 'out/exam.json', read('out/exam.json').replace(/"1-\w+"/, '"1-AAAA"'));
  await expect(make('out')).rejects.toThrow('another version of the kit');
  write(here, 'out/exam.json', '{');
  await expect(make('out')).rejects.toThrow('is damaged');
  rmSync(join(here, 'out/exam.json'));
  await expect(make('out')).rejects.toThrow('but no exam.json');
  expect(read('out/key.html')).toBe(key);
});

test.each([
  ['out labs 02', 'lab 02 has no questions for paper'],
  ['out variants 0', 'from 1 to 500'],
  ['out variants 499 list students.csv', 'needs 501'],
  [`out seed ${CLASS.seed}`, 'students have this one'],
  ['clone/modules/out', 'is in a clone or a handout'],
  ['students.csv/out', 'students.csv is a file'],
  ['link/out', 'is in a clone or a handout'],
])('"%s" is refused', async (typed, message) => {
  symlinkSync(join(here, 'clone/labs'), join(here, 'link'));
  await expect(make(typed)).rejects.toThrow(message);
  expect(existsSync(join(here, typed.split(' ')[0]!))).toBe(false);
});

test.each(['{}', '() => null.x'])('the wrong solution %s makes no key', async (answer) => {
  write(here, 'answers.ts', `export const trace = ${answer};`);
  await expect(make('out', { solution: () => here })).rejects.toThrow('fails check 12.8');
  expect(existsSync(join(here, 'out'))).toBe(false);
});

test('a handout and an autograder leave out committed copies under any name, and nothing else', async () => {
  await make('out');
  const root = join(here, 'clone');
  const copies = ['labs/a.txt', 'labs/b', 'labs/c.html'];
  for (const [place, text] of filesIn('out').entries()) write(root, copies[place]!, text);
  const own = ['labs/catalog.ts', 'labs/exam.json', 'labs/key.html', 'package.json'];
  for (const file of own) write(root, file, '{}');
  execFileSync('git', ['init', '--quiet'], { cwd: root });
  execFileSync('git', ['add', '--all'], { cwd: root });
  expect(kitFiles(root)).toMatchObject({ files: own, exams: copies });
  expect(graderFiles(root)).toEqual(own);
  const { files, exams } = kitFiles(ROOT);
  expect([...exams, ...files.filter((file) => file.includes('/exam/'))]).toEqual([]);
});

const PAPER_INCHES = [
  { paperWidth: 8.27, paperHeight: 11.69 },
  { paperWidth: 8.5, paperHeight: 11 },
];

test.skipIf(browserMissing).each([
  [2, 10, 18],
  [1, 6, 12],
])(
  'version %i prints with a page for each lab, on A4 and Letter',
  async (version, pages, questions) => {
    const name = `</script><i>*Zoë* ${'long '.repeat(40)}name`;
    write(here, 'students.csv', `name\n${name}\nben\n`);
    const words = [join(here, 'out'), 'list', join(here, 'students.csv')];
    if (version === 2) {
      words.push('labs', '05,07,08,09,12,15,16,17,18', 'seed', 'b');
    } else {
      // Only a stored record gives version 1.
      const record = JSON.parse(sampleOf(1));
      const sheets = [{ ...record.sheets[0], name, student: name }];
      write(here, 'out/exam.json', JSON.stringify({ ...record, sheets }, undefined, 2));
    }
    execFileSync('npm', ['run', 'grade', 'exam', ...words], { cwd: ROOT });
    const address = (file: string) => pathToFileURL(join(here, 'out', file)).href;
    const page = await openPage(address('sheets.html'), { offline: true });
    onTestFinished(() => page.close());
    const all = (selector: string, field: string) =>
      until(selector, async () => {
        const found = await page.evaluate<unknown[] | undefined>(
          `[...document.querySelectorAll('${selector}')].map((each) => each.${field})`,
        );
        return found?.length ? found : undefined;
      });

    expect(await all('.name bdi', 'textContent')).toEqual(
      [name, 'ben'].flatMap((each) => Array(pages).fill(each)),
    );
    const heights = await all('.sheet:has(.question)', 'getBoundingClientRect().height.toFixed(1)');
    expect(new Set(heights).size).toBe(1);
    expect(new Set(await all('.answer td, p.answer', 'textContent'))).toEqual(new Set(['']));
    expect(await all('path', 'getAttribute("d").match(/m-4/g).length')).toEqual([6, 6]);
    for (const paper of PAPER_INCHES) {
      const pdf = Buffer.from(
        (await page.devtools<{ data: string }>('Page.printToPDF', paper)).data,
        'base64',
      );
      expect(pdf.toString('latin1').match(/\/Type \/Page\b/g)).toHaveLength(2 * pages);
      expect(isOfExam(pdf)).toBe(true);
    }
    const codes = [...new Set(await all('h1', 'textContent.replace("Sheet ", "")'))];

    await page.devtools('Page.navigate', { url: address('key.html') });
    expect(await all('.key', 'id')).toEqual(codes);
    expect(await all('.timeline', 'id')).toHaveLength(2 * questions);
    expect(await all('.answer td:first-of-type, p.answer', 'textContent')).not.toContain('');
    expect(page.complaints).toEqual([]);
  },
);
