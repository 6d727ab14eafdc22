/** A browser's storage in memory, and tabs that use it. */
import { openLearner } from '#labs/workbench/work/learner.ts';
import { afterReset, edited, replaced, swapped } from '#labs/workbench/work/work.ts';

export const STUB = { 'a.ts': 'todo a', 'b.ts': 'todo b' };

export const openBrowser = (stored: Record<string, string> = {}) => {
  const browser = { stored, refuses: '', charactersMax: Infinity };
  const access = () => {
    if (browser.refuses === 'all') throw new Error('SecurityError');
    return browser.stored;
  };
  const storage = {
    slotOf: (name) => ({
      read: () => access()[name] ?? null,
      write(text) {
        const { length } = Object.values({ ...access(), [name]: text }).join('');
        if (browser.refuses || length > browser.charactersMax)
          throw new Error('QuotaExceededError');
        browser.stored[name] = text;
      },
    }),
    clear() {
      for (const name of Object.keys(access())) delete browser.stored[name];
    },
  };
  const openTab = (stub = STUB, more = {}) => {
    const lab = { name: 'lab-01', stub, grader: ['grader-1.js'] };
    const learner = openLearner({ labs: [lab], ...more }, storage, () => {});
    return {
      learner,
      lab,
      work: () => learner.workOf(lab),
      type: (file, text) => learner.change(lab, (work) => edited(work, file, text)),
      reset: () => learner.change(lab, (work) => replaced(work, stub, afterReset(work, stub))),
      swap: () => learner.change(lab, swapped),
    };
  };
  return Object.assign(browser, { openTab });
};
