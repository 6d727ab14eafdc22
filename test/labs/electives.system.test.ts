/** An elective counts only where it is named, and never mixes with a teacher's own lab of the same number. */
import { appendFileSync, cpSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Result } from '#labs/harness/grading/result.ts';
import { cleanUp, launch, ROOT, temporary, type Ran } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { cloneOf, write } from './harness/class/clone.ts';

const ELECTIVE = 'lab-15-replicated-log';
const home = temporary();
const kit = join(home, 'kit');

const type = (words: string): Promise<Ran> =>
  launch('npm', ['run', '-s', ...words.split(' ')], { cwd: kit }).ended;
const json = async (words: string) => JSON.parse((await type(`${words} json`)).out);
const tokenOf = async (words: string) => ((await json(words)) as Result).checks[0]!.token;
const handIn = (name: string, to: string): void =>
  cpSync(join(kit, 'solutions', name), join(home, to, name), {
    recursive: true,
    filter: (path) => !/(?:wheats|mutants)$/.test(path),
  });
const marksOf = async (out: string, words = '') => {
  expect(await type(`grade cohort ../class ../${out}${words}`)).toMatchObject({ code: 0 });
  return JSON.parse(readFileSync(join(home, out, 'students/ann/grade.json'), 'utf8'));
};

/** A replay token that was printed before the teacher's lab was added. */
let token: string | undefined;

beforeAll(async () => {
  cloneOf(kit, /^(?:\.docs|test)\//);
  symlinkSync(join(ROOT, 'node_modules'), join(kit, 'node_modules'));
  appendFileSync(join(kit, '.git/info/exclude'), 'node_modules\n');
  const wrong = textOf(`labs/${ELECTIVE}/stub/raft.ts`).replaceAll('todo(', 'JSON.parse("raft" + ');
  write(kit, `labs/mine/${ELECTIVE}/raft.ts`, wrong);
  token = await tokenOf('lab 15.1');
  handIn(ELECTIVE, 'class/ann');
  handIn('lab-01-content-address', 'class/ann');
});
afterAll(cleanUp);

describe('an elective', () => {
  it('is in no total unless it is named', async () => {
    expect((await json('grade')).labs).not.toContainEqual(expect.objectContaining({ lab: '15' }));
    expect(await marksOf('all')).toMatchObject({
      labs: [{ lab: '01' }],
      submission: { notes: [expect.stringContaining('seed.txt of lab 01')] },
    });
    expect(await marksOf('named', ' labs 15')).toMatchObject({
      labs: [{ lab: '15', points: 100 }],
    });
  });

  it('neither offers nor accepts the words that it lacks', async () => {
    const { out } = await type('lab 15 help');
    expect(out).toMatch(/^ +watch /m);
    for (const word of ['versus']) {
      expect(out).not.toMatch(new RegExp(`^ +${word}  `, 'm'));
      expect(await type(`lab 15 ${word}`)).toMatchObject({ code: 64, out: '' });
    }
  });
});

describe("beside a teacher's own lab 15, which has a raft.ts too", () => {
  beforeAll(() => {
    const page = textOf('labs/README.md')
      .split('## A lab on any protocol')[0]
      .replaceAll('14', '15')
      .replaceAll('17-', '16-')
      .replaceAll('counter', 'raft');
    for (const [, file, text] of page.matchAll(/^`(\S+)`,.*:\n\n```\w+\n([^]*?)^```/gm)) {
      write(kit, file!, text!);
    }
    const row = /^```ts\n( +\{\n[^]*?)^```/m.exec(page)![1]!;
    write(
      kit,
      'labs/catalog.ts',
      textOf('labs/catalog.ts').replace(/^(?=\];$(?![^]*^\];$))/m, row),
    );
    write(kit, 'labs/mine/lab-15-raft/raft.ts', 'export const value = () => -1;');
  });

  it('each token replays its own lab', async () => {
    const theirs = await tokenOf('lab 15.1');
    expect(await json(`lab replay ${theirs}`)).toMatchObject({
      sameCode: true,
      finding: { diagnosis: 'wrong-sum' },
    });
    expect((await type(`lab replay ${token}`)).out).toContain(`npm run lab ${ELECTIVE} hint 15.1`);
    expect(await type(`lab 15 replay ${token}`)).toMatchObject({
      code: 64,
      err: expect.stringContaining(ELECTIVE),
    });
  });

  it("the commands in the elective's verdicts and reports lead back to it", async () => {
    await type(`grade ${ELECTIVE}`);
    const texts = [readFileSync(join(kit, 'reports/grade.html'), 'utf8')];
    for (const words of ['15.1', 'hint']) texts.push((await type(`lab ${ELECTIVE} ${words}`)).out);
    for (const text of texts) {
      expect(text).toMatch(new RegExp(`npm run lab (?:${ELECTIVE}|replay)`));
      expect(text).not.toContain('npm run lab 15');
    }
  });

  it("the number means the teacher's lab, with hints and progress of its own", async () => {
    expect((await type('lab 15 hint')).out).toContain('Try two nodes on paper.');
    handIn('lab-15-raft', 'kit/labs/mine');
    expect(await type('lab 15')).toMatchObject({
      code: 0,
      out: expect.not.stringContaining('#lab-15'),
    });
    const { labs, electives } = await json('lab');
    expect(labs.at(-1)).toMatchObject({ lab: 'lab-15-raft', standing: 'yours' });
    expect(electives[0]).toMatchObject({ lab: ELECTIVE, standing: 'begun' });
  });

  it('each is marked from its own files, and never both in one report', async () => {
    write(home, 'class/ann/raft.ts', 'export const value = () => -1;');
    expect(await marksOf('theirs', ' labs 15')).toMatchObject({
      labs: [{ lab: '15', checks: [{ finding: { diagnosis: 'wrong-sum' } }] }],
      submission: { notes: [] },
    });
    expect(await marksOf('elective', ` labs ${ELECTIVE}`)).toMatchObject({
      labs: [{ lab: ELECTIVE, points: 100 }],
    });
    expect(await type(`grade 15 ${ELECTIVE}`)).toMatchObject({
      code: 64,
      err: expect.stringContaining('one of them at a time'),
    });
  });
});
