/** What the workbench of a9b2fc60 stored in Chromium opens whole. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { allLabs } from '#labs/catalog.ts';
import { stubText } from '#labs/harness/class/submissions/sources.ts';
import { openLearner } from '#labs/workbench/work/learner.ts';
import { labToContinue, standingOf } from '#labs/workbench/work/standing.ts';
import { keyOf, openStorage } from '#labs/workbench/work/storage.ts';
import { hashOfTexts, isBegun, withStub, writtenIn } from '#labs/workbench/work/work.ts';
import { RELEASED } from '#test/support/released.ts';

const PAGE = '/workbench/index.html';
const STORED = JSON.parse(readFileSync(join(RELEASED, 'workbench-1.json'), 'utf8'));
const storedIn = (name: string) => JSON.parse(STORED[keyOf(PAGE, name)]);

const labs = allLabs().map((lab) => ({
  ...lab,
  stub: Object.fromEntries(lab.files.map((file) => [file, stubText(lab, file)])),
}));
const [one, three, thirteen] = ['01', '03', '13'].map((number) =>
  labs.find((lab) => lab.number === number),
);

const open = () => {
  vi.stubGlobal('localStorage', { getItem: (key) => STORED[key] ?? null, setItem() {} });
  onTestFinished(() => void vi.unstubAllGlobals());
  return openLearner({ labs }, openStorage(PAGE), () => {});
};

it.each([one, thirteen])('lab $number has its files, its earlier copy and its progress', (lab) => {
  const learner = open();
  expect(learner.workOf(lab)).toEqual(storedIn(lab.name));
  expect(learner.progressOf(lab)).toEqual(storedIn(`${lab.name} progress`));
  expect(learner.seedOf(lab)).toBe(storedIn('learner').seed);
});

it("a lab that was reset has today's stub, and keeps its earlier copy", () => {
  expect(open().workOf(three)).toMatchObject({
    files: three.stub,
    earlier: storedIn(three.name).earlier,
  });
});

it("that release's stub is no work, also when it comes by an import", () => {
  const imported = { ...storedIn(three.name), stub: hashOfTexts(three.stub) };
  expect(imported.files).not.toEqual(three.stub);
  expect(isBegun(imported, three.stub)).toBe(false);
  expect(withStub(imported, three.stub).files).toEqual(three.stub);
  expect(writtenIn(storedIn(one.name).files, one.stub)).toEqual(['content.ts']);
});

it('the list of labs shows the points, and continues with the unfinished lab', () => {
  const learner = open();
  expect([one, three, thirteen].map((lab) => standingOf(learner, lab))).toMatchObject([
    { words: '10 of 100 points', isPassed: false, isOld: false },
    { words: 'not begun' },
    { words: '100 of 100 points', isPassed: true, isOld: false },
  ]);
  expect(labToContinue(learner, labs)).toBe(one);
});
