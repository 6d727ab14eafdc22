/** The kit as a class gets it. `test/labs/harness/class/handout/commands.system.test.ts` runs its commands. */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { classOf } from '#labs/harness/class/handout/class-of.ts';
import { inZone, readDue } from '#labs/harness/class/handout/due.ts';
import { isForStudents } from '#labs/harness/class/handout/kit-files.ts';
import { classLines } from '#labs/harness/class/handout/lines.ts';
import { cleanUp, environment, temporary } from '#test/support/command.ts';
import { cloneOf, make, write } from '../clone.ts';

afterAll(cleanUp);

const CLASS = {
  schema: 'murmuration/class/1',
  class: 'icn-2027',
  seed: 'a'.repeat(32),
  timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
} as const;

describe('the time when work is due', () => {
  it.each([
    ['2027-03-01T23:59Z', '2027-03-01T23:59:00Z'],
    ['2027-03-01t23:59:30z', '2027-03-01T23:59:00Z'],
    ['2027-03-01 23:59 UTC', '2027-03-01T23:59:00Z'],
    ['2027-03-01 23:59+01:00', '2027-03-01T23:59:00+01:00'],
    ['2027-03-01T23:59 -0500', '2027-03-01T23:59:00-05:00'],
    ['2027-03-01', '2027-03-01T23:59:00'],
    ['2027-03-01 08:00', '2027-03-01T08:00:00'],
  ])('%s is %s', (typed, due) => {
    expect(readDue(typed)).toBe(due);
  });

  it.each([
    ['2027-03-28T01:59:00', '+01:00'],
    ['2027-03-28T02:30:00', '+01:00'],
    ['2027-03-28T03:00:00', '+02:00'],
    ['2027-10-31T02:30:00', '+02:00'],
    ['2027-10-31T03:00:00', '+01:00'],
  ])('%s in Berlin, where the clocks change that night, has the offset %s', (time, offset) => {
    expect(inZone(time, 'Europe/Berlin')).toBe(time + offset);
  });

  it.each(['', 'tomorrow', '1.3.2027', '2027-02-30', '2027-03-01 25:00', '2027-13-01'])(
    'cannot be "%s"',
    (typed) => {
      expect(() => readDue(typed)).toThrow('such as 2027-03-01');
    },
  );
});

describe('the class of a handout', () => {
  it('gets a seed of its own, and the name of the folder', () => {
    const classes = [1, 2].map(() => classOf(undefined, { out: '/home/ann/icn-2027' }));
    expect(classes[0]).toEqual({ ...CLASS, seed: expect.stringMatching(/^[0-9a-f]{32}$/) });
    expect(classes[0]!.seed).not.toBe(classes[1]!.seed);
  });

  it('reads later dates in its own zone, and takes no zone that a date contradicts', () => {
    const inChatham = { ...CLASS, timeZone: 'Pacific/Chatham' };
    expect(classOf(inChatham, { out: '/x', due: '2027-03-01', dates: '02=2027-06-01' })).toEqual({
      ...inChatham,
      due: '2027-03-01T23:59:00+13:45',
      dates: { '02': '2027-06-01T23:59:00+12:45' },
    });
    expect(classOf(undefined, { out: '/x', due: '2027-03-01T23:59-00:15' })).not.toHaveProperty(
      'timeZone',
    );
  });

  it('keeps its seed in a second handout, also with a later due date', () => {
    expect(classOf(CLASS, { out: '/second' })).toEqual(CLASS);
    const later = classOf(CLASS, { out: '/second', name: 'ICN-2027', due: '2027-03-08 12:00 UTC' });
    expect(later).toEqual({ ...CLASS, due: '2027-03-08T12:00:00Z' });
  });

  it('can name the labs that count, and keeps them', () => {
    const few = classOf(CLASS, { out: '/second', labs: ['02', '07'] });
    expect(few).toEqual({ ...CLASS, labs: ['02', '07'] });
    expect(classOf(few, { out: '/third' })).toEqual(few);
  });

  it('keeps the dates, weights and penalty that are not typed again', () => {
    const penalty = { percentPerDay: 5, percentMax: 30 };
    const known = { ...CLASS, weights: { 2: 3, 'lab-07-gossip-sync': 2 }, penalty };
    const dates = '1=2027-03-22 12:00 UTC 2=2027-03-29T23:59+02:00';
    const next = classOf(known, { out: '/x', dates, weights: '02=0.5', penalty: '10%' });
    expect(next).toEqual({
      ...CLASS,
      dates: { '01': '2027-03-22T12:00:00Z', '02': '2027-03-29T23:59:00+02:00' },
      weights: { '02': 0.5, '07': 2 },
      penalty: { percentPerDay: 10, percentMax: 30 },
    });
    expect(classOf(next, { out: '/x', penalty: '0' })).toEqual({ ...next, penalty: undefined });
  });

  it.each([
    [{ dates: '2027-03-22' }, 'dates: expected a list such as'],
    [{ dates: '02=22.3.2027' }, 'dates: expected a day'],
    [{ dates: '99=2027-03-22' }, 'dates: expected one lab of this kit'],
    [{ weights: '02=1,5' }, 'weights: expected a list such as'],
    [{ weights: '02=0' }, 'from 0.01 to 100'],
    [{ weights: '02=1,2=3' }, 'lab 02 is there twice'],
    [{ penalty: '101' }, 'from 0 to 100'],
  ])('cannot have %j', (wanted, reason) => {
    expect(() => classOf(CLASS, { out: '/x', ...wanted })).toThrow(reason);
  });

  it('says if a new due date moves no lab', () => {
    const known = { ...CLASS, labs: ['02'], dates: { '02': '2027-03-01T23:59:00Z' } };
    const said = (labs: string[]) =>
      classLines(classOf(known, { out: '/x', due: '2027-04-30', labs }), known).join();
    expect(said(['02'])).toContain('moves no lab');
    expect(said(['02', '03'])).not.toContain('moves no lab');
  });

  it('does not replace the file of another class', () => {
    expect(() => classOf(CLASS, { out: '/x', name: 'icn-2028' })).toThrow('whose marks need it');
  });
});

/** Most files of a clone are tests and wrong programs. The handout leaves them out, or copies them as they are. */
const UNUSED = /^test\/(?!released\/README)|\/mutants\//;

describe('a handout', () => {
  let clone: string;
  let out: string;
  let said: string;
  let files: string[];
  const read = (file: string): string => readFileSync(join(out, file), 'utf8');
  beforeAll(async () => {
    const place = temporary();
    clone = join(place, 'clone');
    out = join(place, 'icn-2027');
    cloneOf(clone, UNUSED);
    said = await make(clone, 'icn-2027', 'due', '2027-03-01T23:59Z');
    files = readdirSync(out, { recursive: true, encoding: 'utf8' })
      .map((file) => file.replaceAll('\\', '/'))
      .filter((file) => !file.startsWith('.git/'));
  });

  it('has neither solutions nor mutants, and nothing of the teacher', () => {
    expect(files).toEqual(expect.arrayContaining(['labs/lab-07-gossip-sync/stub/gossip.ts']));
    const hidden =
      /^solutions|mutant|students\.csv|scratch|^test\/labs|^labs\/harness\/class\/cohort/;
    expect(files.filter((file) => hidden.test(file))).toEqual([]);
    expect(said).toContain('labs/lab-14-mine/scratch.md');
  });

  it('has no reference of a lab on a protocol, but those that checks compare with', () => {
    expect(files.filter((file) => /^labs\/lab-(?:00|1[678])-.*\/reference/.test(file))).toEqual([]);
    expect(files).toContain('labs/lab-02-frames/reference.ts');
    // These samples of `explore` include a register, two-phase commit and an OR-set.
    expect(isForStudents('test/support/protocols/register.ts')).toBe(false);
  });

  it('is a repository with one commit, in which nothing is left to commit', () => {
    const git = (...words: string[]): string =>
      execFileSync('git', words, { cwd: out, encoding: 'utf8', env: environment() }).trim();
    expect(git('log', '--all', '--format=%s')).toBe('The kit of the class icn-2027');
    expect(git('branch', '--show-current')).toBe('main');
    expect(git('status', '--porcelain')).toBe('');
    expect(git('check-ignore', '--no-index', '.state/labs.json')).toBe('.state/labs.json');
    // Students hand in these files.
    write(out, 'labs/mine/lab-01-content-address/content.ts', '');
    expect(git('status', '--porcelain')).toBe('?? labs/mine/');
  });

  it('has the class file that stays with the teacher', () => {
    expect(read('class.json')).toBe(readFileSync(join(clone, 'class.json'), 'utf8'));
    expect(JSON.parse(read('class.json'))).toMatchObject({ due: '2027-03-01T23:59:00Z' });
    expect(read('README.md')).toContain('and 13, due Mon, 1 Mar 2027, 23:59 UTC');
    expect(read('README.md')).toContain('    npm ci\n\n## ');
  });

  it('has the pictures of the README byte for byte, and no code of a marked lab on that page', () => {
    const pictures = read('README.md').match(/modules\/pictures\/[\w.-]+/g) ?? [];
    expect(pictures).not.toEqual([]);
    const isSame = (path: string): boolean =>
      readFileSync(join(out, path)).equals(readFileSync(join(clone, path)));
    expect(pictures.filter((path) => !isSame(path))).toEqual([]);
    expect(read('README.md').match(/```[jt]s[^]*?```/g)).toEqual([
      expect.stringContaining('./rumor.ts'),
    ]);
    expect(read('README.md')).not.toContain('murmuration-kit new');
    // The script in this folder imports from `test/labs/`, which students do not get.
    expect(files).not.toContain('.docs/pictures');
  });

  // `test/docs/links.test.ts` reads all pages.
  it('has no passages and scripts for teachers', () => {
    expect(read('manual.md')).toContain('modules/manual/payments.md');
    expect(read('manual.md')).not.toContain('modules/teaching.md');
    const { scripts } = JSON.parse(read('package.json')) as { scripts: object };
    expect(Object.keys(scripts)).toEqual(expect.arrayContaining(['lab', 'grade', 'test', 'check']));
    expect(Object.keys(scripts)).not.toContain('matrix');
  });

  it('grades each push with a workflow that GitHub and its shell can read', () => {
    const document = parseDocument(read('.github/workflows/grade.yml'), { strict: true });
    expect([...document.errors, ...document.warnings]).toEqual([]);
    const { jobs, permissions } = document.toJS() as {
      permissions: object;
      jobs: { grade: { steps: { uses?: string; run?: string }[] } };
    };
    expect(permissions).toEqual({ contents: 'read' });
    // Teachers push too. The questions stay those of the student.
    expect(JSON.stringify(jobs)).not.toContain('github.actor');
    for (const { uses, run } of jobs.grade.steps) {
      if (uses !== undefined) expect(uses).toMatch(/^actions\/[\w-]+@[0-9a-f]{40}$/);
      // What GitHub puts into a command can be more than a word.
      else expect(run).not.toContain('${{');
    }
  });

  it.each([
    [['icn-2027/labs'], 'is not empty'],
    [['clone/out'], 'is in this clone'],
    [['clone'], 'is in this clone'],
    [['third', 'class', 'icn-2028'], 'belongs to the class icn-2027'],
    [['third', 'class', 'dates'], 'belongs to the class icn-2027'],
    [[], 'name a new folder'],
  ])('is not made for %j', async (typed, reason) => {
    await expect(make(clone, ...typed)).rejects.toThrow(reason);
    expect(existsSync(join(clone, 'out'))).toBe(false);
  });

  it('reports that a later due date has replaced the class file', async () => {
    expect(said).not.toContain('replaced');
    const later = await make(clone, 'later', 'due', '2027-03-08T23:59Z');
    expect(later).toMatch(/replaced the earlier file\s+\S*class\.json/);
    expect(later).toContain('cannot pull this one');
    expect(later).toContain('"due" has also moved lab 01');
  });
});
