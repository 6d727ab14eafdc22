/** Timelines and graphs in a real browser, without a network, at the width of a phone and of a desktop. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { pageFile } from '#reference/picture/document.ts';
import type { Graph, Timeline } from '#reference/picture/drawing.ts';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { cleanUp, temporary, until } from '#test/support/command.ts';

const MARKUP = '<img src=x onerror=alert(1)>';
const frame = { title: 'A title', caption: 'A caption.', legend: { good: 'used', off: 'unused' } };
const graph: Graph = {
  ...frame,
  kind: 'graph',
  boxes: [
    { name: 'a', tone: 'good' },
    { name: 'b', parents: ['a'], lines: [MARKUP] },
    { name: 'c', parents: ['a', 'b'], wrong: 'expected over_limit' },
    { name: 'd', parents: ['a'], members: [{ text: '1' }], quorum: 3 },
  ],
};
const lanes = ['1', '2', '3', '4', '5', '6'];
const timeline: Timeline = {
  ...frame,
  kind: 'timeline',
  lanes,
  rows: ['waits', 'waits', 'deadline_exceeded'].map((text) => ({
    text: MARKUP,
    states: lanes.map(() => ({ text })),
  })),
};

/** How many boxes the arrows touch, and how many they pass through. */
const ARROWS = `(() => {
  const path = document.querySelector('.graph path');
  const boxes = [...document.querySelectorAll('.box')].map((box) => box.getBoundingClientRect());
  const points = Array.from({ length: path.getTotalLength() }, (_, at) =>
    path.getPointAtLength(at).matrixTransform(path.getScreenCTM()));
  const within = (box, px) => points.some(({ x, y }) =>
    x > box.left - px && x < box.right + px && y > box.top - px && y < box.bottom + px);
  return { touched: boxes.filter((box) => within(box, 3)).length, crossed: boxes.filter((box) => within(box, -2)).length };
})()`;

describe.skipIf(browserMissing)('the page of a timeline and a graph', () => {
  let page: Page;
  const count = (selector: string) =>
    page.evaluate<number>(`document.querySelectorAll('${selector}').length`);
  const text = () => page.evaluate<string>('document.body.innerText');

  beforeAll(async () => {
    const file = join(temporary(), 'page.html');
    const check = { title: 'Lab 05', law: 'The law' };
    const own = { label: 'Yours', finding: { headline: MARKUP }, drawings: [graph, timeline] };
    const other = { label: 'Other', problem: 'task 1 is not written yet', drawings: [] };
    writeFileSync(file, await pageFile([own, other].map((each) => ({ ...check, ...each }))));
    page = await openPage(pathToFileURL(file).href, { offline: true });
    await until('the drawings', async () => (await count('figure')) || undefined);
  });
  afterAll(async () => {
    await page.close();
    cleanUp();
  });

  it.each([360, 1280])('fits %i pixels, and no arrow passes behind a box', async (width) => {
    await page.resize(width, 800);
    await expect.poll(() => page.evaluate(ARROWS)).toEqual({ touched: 4, crossed: 0 });
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(width);
  });

  it('joins equal states, shows the votes that a quorum lacks, and explains only tones that appear', async () => {
    expect(await count('[data-continued]')).toBe(lanes.length);
    expect(await count('[data-empty]')).toBe(2);
    expect(await count('.legend [data-tone]')).toBe(1);
  });

  it('shows markup as text', async () => {
    expect(await text()).toContain(MARKUP);
    expect(await count('img')).toBe(0);
    expect(page.complaints).toEqual([]);
  });

  it('changes the program with C, and claims no pass for one that did not run', async () => {
    await page.press('c');
    await until(
      'the other program',
      async () => (await text()).includes('not written') || undefined,
    );
    expect(await count('figure')).toBe(0);
    expect(await text()).not.toContain('no mistake');
  });
});
