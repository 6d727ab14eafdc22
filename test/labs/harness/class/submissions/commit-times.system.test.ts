/** When the files of a lab were committed, and their other versions, in histories that git itself has made. */
import { appendFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, describe, expect, it } from 'vitest';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { stubText } from '#labs/harness/class/submissions/sources.ts';
import { takeSubmission } from '#labs/harness/class/submissions/submission.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { below, commit, type Files, gitAt, writeFiles, zipped } from '../classes.ts';

afterAll(cleanUp);

const [LAB] = labsNamed('02');
const [EARLY, LATE] = ['2027-03-01T10:00:00.000Z', '2027-03-09T10:00:00.000Z'];
const DUE = '2027-03-02T10:00:00.000Z';
const WORK = { 'frames.ts': "import './hélper [1].ts';\n", 'hélper [1].ts': 'export {};\n' };
const ofLab = (files: Files) => below(`labs/mine/${LAB.name}`, files);
const CHANGE = ofLab({ 'hélper [1].ts': 'export const late = 1;\n' });

let clone: string;
const git = (words: string) => gitAt(LATE, clone, ...words.split(' '));
const taken = (folder = clone) => takeSubmission([folder], temporary(), [LAB]);
const timeIn = async (folder = clone) => (await taken(folder)).commitTimes.get(LAB);
const punctualText = async () => {
  const version = await (await taken()).clones[0].lastVersion(LAB, (time) => time <= DUE);
  return version && readFileSync(join(version.folderOf(LAB), 'hélper [1].ts'), 'utf8');
};

beforeEach(() => {
  clone = temporary();
  commit(clone, { 'README.md': 'first' }, EARLY);
  git('switch -c handout');
  commit(clone, { 'README.md': 'second' }, LATE);
  git('switch -');
  commit(clone, ofLab(WORK), EARLY);
});

it.each([
  ['the next lab', () => commit(clone, { 'labs/mine/lab-03-mailbox/mailbox.ts': 'a' }, LATE)],
  [
    'tests, the seed and a stub',
    () =>
      commit(
        clone,
        ofLab({ 'my.test.ts': 'a', 'seed.txt': 'b', 'answers.ts': stubText(LAB, 'answers.ts') }),
        LATE,
      ),
  ],
  ['a merged handout', () => git('merge --no-edit handout')],
  [
    'a change that was undone',
    () => [CHANGE, ofLab(WORK)].map((files) => commit(clone, files, LATE)),
  ],
  ['a checkout on Windows', () => writeFiles(clone, ofLab({ 'hélper [1].ts': 'export {};\r\n' }))],
])('stays after %s', async (_, act) => {
  act();
  expect(await timeIn()).toMatchObject({ authored: EARLY, committed: EARLY });
});

it.each(['status', 'merge --no-commit handout'])(
  'is that of a changed helper, after git %s',
  async (words) => {
    git(words);
    commit(clone, CHANGE, LATE);
    expect(await timeIn()).toMatchObject({ authored: LATE, committed: LATE });
  },
);

it('stays after the files were moved', async () => {
  git(`mv labs/mine/${LAB.name} .`);
  git('commit -m moved');
  expect(await timeIn()).toMatchObject({ authored: EARLY });
});

it("is not that of the kit's file which was copied", async () => {
  commit(clone, { 'solutions/a.ts': Object.values(CHANGE)[0] }, EARLY);
  commit(clone, CHANGE, LATE);
  expect(await timeIn()).toMatchObject({ authored: LATE });
});

it('has both times after a rebase', async () => {
  git('rebase handout');
  expect(await timeIn()).toMatchObject({ authored: EARLY, committed: LATE });
});

it('is not known for uncommitted work', async () => {
  writeFiles(clone, CHANGE);
  expect(await timeIn()).toEqual({ whyUnknown: expect.stringContaining('not committed') });
});

it('is not known in a shallow clone, even if that does not say so', async () => {
  const shallow = temporary();
  gitAt(LATE, clone, 'clone', '--depth=1', pathToFileURL(clone).href, shallow);
  expect(await timeIn(shallow)).toEqual({ whyUnknown: expect.stringContaining('shallow') });
  rmSync(join(shallow, '.git/shallow'));
  expect(await timeIn(shallow)).toEqual({
    whyUnknown: expect.stringMatching(/cannot be read: git says "/),
  });
});

it('is read without the settings and replacements of the clone', async () => {
  commit(clone, CHANGE, LATE);
  git('replace HEAD HEAD~1');
  appendFileSync(join(clone, '.git/config'), '[no git can read this');
  expect(await timeIn()).toMatchObject({ authored: LATE, committed: LATE });
});

/** Git has had the format reftable since 2.45. */
const hasReftable = Number(/ 2\.(\d+)/.exec(gitAt(LATE, '.', 'version'))?.[1] ?? 45) >= 45;

it.for([
  ['--object-format=sha256', true],
  ['--ref-format=reftable', hasReftable],
] as const)('is read from a clone made with %s', async ([format, isKnown], { skip }) => {
  skip(!isKnown, 'this git is older than 2.45');
  clone = temporary();
  git(`init ${format}`);
  commit(clone, ofLab(WORK), EARLY);
  expect(await timeIn()).toMatchObject({ authored: EARLY, committed: EARLY });
  commit(clone, CHANGE, LATE);
  expect(await punctualText()).toBe('export {};\n');
});

it.skipIf(hasReftable)("gives an older git's reason for a clone with reftable", async () => {
  writeFiles(clone, { '.git/reftable/tables.list': '' });
  expect((await timeIn()).whyUnknown).toMatch(/git says ".*refstorage.*install a newer git$/);
});

it('follows no path in a list of references', async () => {
  writeFiles(clone, { '.git/reftable/tables.list': '../../elsewhere.ref\n' });
  expect((await timeIn()).whyUnknown).toContain('names files in other folders');
});

const commitZip = async (files: Files, time: string) => {
  writeFileSync(join(clone, 'work.zip'), await zipped(below(LAB.name, files)));
  commit(clone, {}, time);
};

it('is that of the first archive with these files', async () => {
  clone = temporary();
  await commitZip(WORK, EARLY);
  await commitZip({ ...WORK, 'notes.txt': 'next lab' }, LATE);
  expect(await timeIn()).toMatchObject({ authored: EARLY, committed: EARLY });
  await commitZip({ ...WORK, 'hélper [1].ts': 'export const late = 1;\n' }, LATE);
  expect(await timeIn()).toMatchObject({ authored: LATE, committed: LATE });
  expect(await punctualText()).toBe('export {};\n');
});

describe('the punctual version', () => {
  it.each([
    ['a change', () => commit(clone, CHANGE, LATE)],
    ['a move', () => [git(`mv labs/mine/${LAB.name} .`), git('commit -m moved')]],
    ['a deletion', () => [git('rm -r labs'), git('commit -m gone')]],
    [
      'a change, and a handout of the last punctual day',
      () => {
        git('switch handout');
        commit(clone, { [`labs/${LAB.name}/stub/frames.ts`]: '', 'labs/catalog.ts': '' }, DUE);
        git('switch -');
        git('merge --no-edit handout');
        commit(clone, CHANGE, LATE);
      },
    ],
    [
      'a late change below an early commit',
      () => {
        commit(clone, CHANGE, LATE);
        commit(clone, ofLab({ 'frames.ts': `${WORK['frames.ts']}// early` }), DUE);
      },
    ],
  ])('is found after %s', async (_, act) => {
    act();
    expect(await punctualText()).toBe('export {};\n');
  });

  it('is the last one, and none while nothing has changed since', async () => {
    commit(clone, ofLab({ 'hélper [1].ts': 'export const second = 2;\n' }), DUE);
    commit(clone, { 'labs/mine/lab-03-mailbox/answers.ts': 'a' }, LATE);
    expect(await punctualText()).toBeUndefined();
    commit(clone, CHANGE, LATE);
    expect(await punctualText()).toContain('second');
  });

  it('has the limits of any submission', async () => {
    commit(clone, ofLab({ 'hélper [1].ts': ' '.repeat(2 ** 20 + 1) }), DUE);
    commit(clone, CHANGE, LATE);
    await expect(punctualText()).rejects.toThrow('more than 1048576 bytes');
  });
});

it('names the other branches that alone have a lab', async () => {
  const notes = async () => (await taken()).submission.notes.join();
  git('switch -c week-two');
  commit(clone, CHANGE, LATE);
  expect(await notes()).not.toContain('branch');
  git('switch handout');
  git('pack-refs --all');
  expect(await notes()).toMatch(/lab 02 is only on the branches \w+ and week-two/);
});
