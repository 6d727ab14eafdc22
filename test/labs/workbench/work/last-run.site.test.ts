/** A lab's last run comes back only while it is true, and never takes the room of the work. */
import { describe, expect, it } from 'vitest';
import { createRandom } from '#reference/sim/random.ts';
import { keepRun, lastRunOf } from '#labs/workbench/work/last-run.ts';
import { UNCHECKED } from '#labs/workbench/work/learner.ts';
import { hashOfTexts } from '#labs/workbench/work/work.ts';
import { openBrowser } from './browser.ts';

const RUN = { files: { 'a.ts': 'mine' }, verdict: { points: 8 }, pictures: { '01.2': ['drawn'] } };

const afterRun = (run: object = RUN) => {
  const browser = openBrowser();
  const { learner, lab } = browser.openTab();
  learner.note(lab, { checked: hashOfTexts(RUN.files) });
  keepRun(learner, lab, run);
  return { browser, ...browser.openTab() };
};

it('comes back at the next visit, also after an edit', () => {
  const { learner, lab, type } = afterRun();
  type('a.ts', 'changed');
  expect(lastRunOf(learner, lab)).toEqual(RUN);
});

describe('is left out', () => {
  it('for another grader', () => {
    const { learner, lab } = afterRun();
    expect(lastRunOf(learner, { ...lab, grader: ['grader-2.js'] })).toBeUndefined();
  });

  it('after a reset or an import', () => {
    const { learner, lab } = afterRun();
    learner.note(lab, UNCHECKED);
    expect(lastRunOf(learner, lab)).toBeUndefined();
  });

  it('if it is damaged', () => {
    const { browser, learner, lab } = afterRun();
    browser.stored['lab-01 run'] = browser.stored['lab-01 run'].slice(0, 30);
    expect(lastRunOf(learner, lab)).toBeUndefined();
  });
});

it('loses its picture first, if it is too large', () => {
  const random = createRandom('noise');
  const noise = Array.from({ length: 20_000 }, () => random.next());
  const { learner, lab } = afterRun({ ...RUN, pictures: { '01.2': noise } });
  expect(lastRunOf(learner, lab)).toEqual({ ...RUN, pictures: {} });
  expect(afterRun({ ...RUN, verdict: noise }).browser.stored['lab-01 run']).toBe('');
});

it('makes room for the work in a full storage', () => {
  const { browser, learner, lab, type } = afterRun();
  type('a.ts', 'mine');
  browser.charactersMax = Object.values(browser.stored).join('').length;
  type('a.ts', 'mine, and more');
  expect(browser.openTab().work().files['a.ts']).toBe('mine, and more');
  expect([learner.isSaved, lastRunOf(learner, lab)]).toEqual([true, undefined]);
});
