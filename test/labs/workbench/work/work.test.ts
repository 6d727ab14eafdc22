/** A browser's storage loses no work: with two tabs, a newer stub, a reset, or when it refuses. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { questionsSeed } from '#labs/harness/context/class-file.ts';
import { keyOf } from '#labs/workbench/work/storage.ts';
import { hashOfTexts, replaced, rescuedIn } from '#labs/workbench/work/work.ts';
import { openBrowser, STUB } from './browser.ts';

it('opens what version 1 has stored', () => {
  expect(keyOf('/course/workbench/', 'lab-01')).toBe(
    'murmuration/workbench/1 /course/workbench lab-01',
  );
  const { learner, lab, work } = openBrowser({
    learner: '{"seed":"0123456789ab","name":"Ann"}',
    'lab-01':
      '{"files":{"a.ts":"now","b.ts":""},"seed":"s1","stub":"h","earlier":{"files":{"a.ts":"then","b.ts":"b"},"seed":"s0","stub":"h"}}',
    'lab-01 progress': '{"file":"a.ts","red":"01.2","score":"8 of 100 points","hints":{"01.2":1}}',
  }).openTab();
  expect(work()).toMatchObject({
    files: { 'a.ts': 'now', 'b.ts': '' },
    earlier: { files: { 'a.ts': 'then' }, seed: 's0' },
  });
  expect([learner.name, learner.seedOf(lab), learner.progressOf(lab).hints]).toEqual([
    'Ann',
    's1',
    { '01.2': 1 },
  ]);
});

it('has one key for all addresses of a page, and another for another site', () => {
  const keys = ['/a/workbench', '/a/workbench/', '/a/workbench/index.html', '/b/workbench/'].map(
    (path) => keyOf(path, ''),
  );
  expect(keys.map((key) => keys.indexOf(key))).toEqual([0, 0, 0, 3]);
});

it('keeps the questions from the first visit on, and in a class takes those of the name', () => {
  const { openTab } = openBrowser();
  expect(openTab().work().seed).toBe(openTab().work().seed);
  const ofClass = { name: 'icn', seed: 'f'.repeat(32) };
  const { learner, lab } = openTab(STUB, { class: ofClass });
  expect(learner.lacksName).toBe(true);
  learner.rename('Ann');
  expect(learner.seedOf(lab)).toBe(questionsSeed(ofClass, 'ann'));
});

describe('two tabs', () => {
  it('need no rescue if they follow each other, or change different files', () => {
    const { openTab } = openBrowser();
    const [left, right] = [openTab(), openTab()];
    left.type('a.ts', 'left');
    right.type('b.ts', 'right');
    left.learner.refresh();
    left.type('b.ts', 'right, left');
    expect(openTab().work().files).toEqual({ 'a.ts': 'left', 'b.ts': 'right, left' });
  });

  it('lose no typed word, whichever events they miss and whenever the storage is full', async () => {
    const step = fc.tuple(fc.nat(1), fc.constantFrom('a.ts', 'b.ts'), fc.boolean(), fc.boolean());
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30, size: 'max' }), (steps) => {
        const browser = openBrowser();
        const tabs = [browser.openTab(), browser.openTab()];
        for (const [index, [number, file, isTold, isFull]] of steps.entries()) {
          const tab = tabs[number]!;
          browser.refuses = isFull ? 'writes' : '';
          if (isTold) tab.learner.refresh();
          tab.type(file, `${tab.work().files[file]}<${index}>`);
        }
        browser.refuses = '';
        for (const tab of tabs) tab.type('c.ts', 'end');
        const all = Object.values(browser.openTab().work().files).join();
        for (const index of steps.keys()) expect(all).toContain(`<${index}>`);
      }),
    );
  });
});

it('keeps the earlier copy through a second reset, and swaps back and forth', () => {
  const tab = openBrowser().openTab();
  tab.type('a.ts', 'mine');
  tab.type('schedules.txt', 'write ann');
  tab.reset();
  tab.reset();
  const fresh = { ...STUB, 'schedules.txt': 'write ann' };
  expect(tab.work().files).toEqual(fresh);
  tab.swap();
  expect(tab.work()).toMatchObject({ files: { 'a.ts': 'mine' }, earlier: { files: fresh } });
});

it('lets no older stub and no harmless import push the earlier copy out', () => {
  const { openTab } = openBrowser();
  const old = openTab();
  old.type('a.ts', 'mine');
  old.type('example.test.ts', 'from the terminal');
  old.reset();
  const newer = { 'a.ts': 'new a', 'b.ts': 'new b' };
  const work = openTab(newer).work();
  expect(work.files).toMatchObject(newer);
  const imported = replaced(work, newer, { ...work, files: { ...work.files, 'a.ts': 'other' } });
  expect(imported.earlier!.files['a.ts']).toBe('mine');
});

it('reports a name that cannot be saved', () => {
  const { learner } = Object.assign(openBrowser(), { refuses: 'writes' }).openTab();
  learner.rename('Ann');
  expect([learner.name, learner.isSaved]).toEqual(['Ann', false]);
});

it('gives a newer stub to an untouched lab, and only its new files to a begun one', () => {
  const { openTab } = openBrowser();
  const newer = { 'a.ts': 'new a', 'b.ts': 'new b', 'c.ts': 'new c' };
  const old = openTab();
  expect(openTab(newer).work().files).toEqual(newer);
  old.type('a.ts', 'mine');
  expect(openTab(newer).work()).toMatchObject({
    files: { ...STUB, 'a.ts': 'mine', 'c.ts': 'new c' },
    stub: hashOfTexts(STUB),
  });
});

it.each(['writes', 'all'])(
  'reports a storage that refuses %s, and saves when it can',
  (refuses) => {
    const browser = Object.assign(openBrowser(), { refuses });
    const tab = browser.openTab();
    tab.type('a.ts', 'one');
    expect(tab.learner.isSaved).toBe(false);
    browser.refuses = '';
    tab.type('b.ts', 'two');
    expect(tab.learner.isSaved).toBe(true);
    expect(browser.openTab().work().files).toEqual({ 'a.ts': 'one', 'b.ts': 'two' });
  },
);

it('keeps the work of an open tab when the storage is cleared', () => {
  const browser = openBrowser();
  const tab = browser.openTab();
  tab.type('a.ts', 'mine');
  browser.stored = {};
  tab.learner.refresh();
  expect([tab.learner.isSaved, tab.work().files['a.ts']]).toEqual([false, 'mine']);
});

it.each(['{"files":{"a.ts":"mi', 'null', '{"files":{"a.ts":1}}'])(
  'rescues the damaged value %s',
  (text) => {
    const { openTab } = openBrowser({ 'lab-01': text, learner: '{', 'lab-01 progress': '{' });
    openTab().type('a.ts', 'mine');
    const tab = openTab();
    const [name] = rescuedIn(tab.work());
    expect(tab.work().files[name]).toBe(text);
    tab.type(name, '');
    expect(rescuedIn(tab.work())).toEqual([]);
  },
);

describe('a removal', () => {
  it('leaves nothing of the learner, whatever an open tab does afterwards', () => {
    const browser = openBrowser({ 'lab-99': 'a lab that is gone' });
    const [left, right] = [browser.openTab(), browser.openTab()];
    left.learner.rename('Ann');
    right.type('a.ts', 'mine');
    const { seed } = right.work();
    left.learner.remove();
    right.type('b.ts', 'mine too');
    right.learner.note(right.lab, { score: 'mine' });
    right.learner.rename('Ann');
    expect(JSON.stringify(browser.stored)).not.toMatch(new RegExp(`Ann|mine|gone|${seed}`));
    expect([left.learner.isRemoved, right.learner.isRemoved]).toEqual([true, true]);
  });

  it('lets the next learner save, and remove again', () => {
    const browser = openBrowser();
    browser.openTab().learner.remove();
    const next = browser.openTab();
    next.type('a.ts', 'next');
    expect([next.learner.isRemoved, browser.openTab().work().files['a.ts']]).toEqual([
      false,
      'next',
    ]);
    browser.openTab().learner.remove();
    expect([next.learner.isRemoved, browser.openTab().work().files]).toEqual([true, STUB]);
  });

  it('is not seen in a storage that the browser has cleared', () => {
    const browser = openBrowser();
    browser.openTab().learner.remove();
    const tab = browser.openTab();
    browser.stored = {};
    browser.openTab();
    expect(tab.learner.isRemoved).toBe(false);
  });

  it('also ends the work in a browser that refuses its storage', () => {
    const { learner } = Object.assign(openBrowser(), { refuses: 'all' }).openTab();
    learner.remove();
    expect(learner.isRemoved).toBe(true);
  });
});
