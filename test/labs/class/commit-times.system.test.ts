/** When the files of a lab were committed, in histories that git itself has made. */
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeEach, expect, it } from 'vitest';
import { labsNamed } from '#labs/harness/class/labs.ts';
import { stubText } from '#labs/harness/class/submissions/sources.ts';
import { takeSubmission } from '#labs/harness/class/submissions/submission.ts';
import { cleanUp, temporary } from '#test/support/command.ts';
import { below, commit, type Files, gitAt, writeFiles } from './classes.ts';

afterAll(cleanUp);

const [LAB] = labsNamed('02');
const [EARLY, LATE] = ['2027-03-01T10:00:00.000Z', '2027-03-09T10:00:00.000Z'];
const WORK = { 'frames.ts': "import './hélper [1].ts';\n", 'hélper [1].ts': 'export {};\n' };
const ofLab = (files: Files) => below(`labs/mine/${LAB.name}`, files);
const CHANGE = ofLab({ 'hélper [1].ts': 'export const late = 1;\n' });

let clone: string;
const git = (words: string) => gitAt(LATE, clone, ...words.split(' '));
const timeIn = async (folder = clone) =>
  (await takeSubmission([folder], temporary(), [LAB])).commitTimes.get(LAB);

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
  expect(await timeIn()).toEqual({ authored: EARLY, committed: EARLY, begun: EARLY });
});

it.each(['status', 'merge --no-commit handout'])(
  'is that of a changed helper, after git %s',
  async (words) => {
    git(words);
    commit(clone, CHANGE, LATE);
    expect(await timeIn()).toEqual({ authored: LATE, committed: LATE, begun: EARLY });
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
  expect(await timeIn()).toEqual({ authored: EARLY, committed: LATE, begun: EARLY });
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
  expect(await timeIn(shallow)).toEqual({ whyUnknown: expect.stringContaining('cannot read') });
});

it('is read without the settings and replacements of the clone', async () => {
  commit(clone, CHANGE, LATE);
  git('replace HEAD HEAD~1');
  appendFileSync(join(clone, '.git/config'), '[no git can read this');
  expect(await timeIn()).toEqual({ authored: LATE, committed: LATE, begun: EARLY });
});
