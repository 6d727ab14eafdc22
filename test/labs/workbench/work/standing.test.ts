/** What the list of labs says about each lab, and where "continue" leads. */
import { expect, it } from 'vitest';
import { labToContinue, standingOf } from '#labs/workbench/work/standing.ts';
import { edited, hashOfTexts } from '#labs/workbench/work/work.ts';
import { openBrowser, STUB } from './browser.ts';

const checked = hashOfTexts({ ...STUB, 'a.ts': 'mine' });

it.each([
  [{}, { words: 'not checked' }],
  [
    { score: '40 of 100 points', checked },
    { share: 0.4, isPassed: false, isOld: false },
  ],
  [
    { score: '3 of 3 checks', checked: 'other' },
    { share: 1, isPassed: true, isOld: true },
  ],
  [
    { score: '90 of 100 points', needsTerminal: true },
    { words: '90 of 100 points; the rest needs the terminal', isPassed: true, isOld: false },
  ],
])('reads the progress %j', (progress, standing) => {
  const { learner, lab, type } = openBrowser().openTab();
  learner.note(lab, progress);
  expect(standingOf(learner, lab)).toEqual({ words: 'not begun' });
  type('a.ts', 'mine');
  expect(standingOf(learner, lab)).toMatchObject(standing);
});

it('continues with the lab that was worked on last, or else with an unfinished one', () => {
  const labs = ['01', '02', '03'].map((name) => ({ name, stub: STUB }));
  const { learner } = openBrowser().openTab(STUB, { labs });
  const next = () => labToContinue(learner, labs)?.name;
  expect(next()).toBeUndefined();
  for (const lab of labs.slice(0, 2)) learner.change(lab, (work) => edited(work, 'a.ts', 'mine'));
  expect(next()).toBe('02');
  learner.note(labs[1], { score: '100 of 100 points' });
  expect(next()).toBe('01');
  learner.noteProfile({ lab: '03' });
  expect(next()).toBe('03');
});
