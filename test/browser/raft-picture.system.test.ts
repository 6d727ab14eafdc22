/** `npm run lab 15 html` of wrong programs, in a real browser at the width of a phone and of a desktop. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { editsOf } from '#test/labs/lab-15-replicated-log/unwritten.ts';
import { folderWith, lab } from '#test/labs/harness/play/raft-folder.ts';
import { browserMissing, openPage } from '#test/support/browser.ts';
import { cleanUp, launch, ROOT, temporary, until, within } from '#test/support/command.ts';

let page;
afterEach(() => page?.close());
afterAll(cleanUp);

const textsOf = (selector) =>
  page.evaluate(`[...document.querySelectorAll('${selector}')].map((each) => each.textContent)`);

const openFailure = async (check, mutant) => {
  const home = temporary();
  cpSync(folderWith(editsOf(mutant)), join(home, lab.name), { recursive: true });
  const file = join(home, 'run.html');
  const words = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', check, 'html', 'to', file];
  const env = { MURMURATION_STATE: join(home, 'state'), MURMURATION_LABS: home };
  const { code } = await within('the page', launch(process.execPath, words, { env }).ended);
  expect(code).toBe(1);
  page = await openPage(pathToFileURL(file).href, { offline: true });
  await until('the cards', async () => (await textsOf('.card'))[0]);
};

/** Each stage as its logs, with a star behind a committed entry. */
const STAGES = `[...document.querySelectorAll('.stages button')].map((stage) =>
  [...stage.querySelectorAll('.log')].map((log) =>
    '[' + [...log.querySelectorAll('.entry')].map((entry) =>
      entry.textContent + ('committed' in entry.dataset ? '*' : '')) + ']').join(' '))`;

describe.skipIf(browserMissing)('the picture of a run of Raft', () => {
  it('shows figure 8, and that the reference commits nothing in it', async () => {
    await openFailure('15.9', 'figure-8');
    expect(await textsOf('.server p')).toEqual([
      'leader term 3 voted s1',
      'follower term 3 voted s1',
      'leader term 2 voted s3',
    ]);
    expect(await page.evaluate(STAGES)).toEqual([
      '[1] [] []',
      '[1] [] [2]',
      '[1*] [1] [2]',
      '[1*] [2] [2]',
    ]);
    expect(await textsOf('.stages strong')).toEqual([
      'The mistake is here',
      's2 loses a committed entry',
    ]);
    expect(await page.spoken()).toContainEqual({
      role: 'image',
      name: 'entry 1, x#1, term 1, committed',
    });
    for (const widthPx of [1280, 360]) {
      await page.resize(widthPx, 800);
      await until('a page that fits', () =>
        page.evaluate('document.documentElement.scrollWidth <= innerWidth || undefined'),
      );
    }
    await page.click('.stages button:last-child');
    await until('the moment of the loss', async () =>
      (await textsOf('.now')).find((text) => text.includes('log [2]')),
    );
    await page.press('c');
    await until('the reference', async () => (await textsOf('h1[data-tone=good]'))[0]);
    expect((await page.evaluate(STAGES)).slice(2)).toEqual(['[1] [1] [2]', '[1] [2] [2]']);
    expect(await textsOf('[data-wrong]')).toEqual([]);
    expect(page.complaints).toEqual([]);
  });

  it('shows a stale read as a bar that begins after the payment has ended', async () => {
    await openFailure('15.11', 'leader-reads-at-once');
    expect(await textsOf('.calls button')).toEqual([
      'ann: pay ben 5 → -5',
      'ben: read → 0 No order explains this',
    ]);
    const [payment, read] = await page.evaluate(
      `[...document.querySelectorAll('.call')].map((bar) => bar.getBoundingClientRect().toJSON())`,
    );
    expect(payment.width).toBeGreaterThan(0);
    expect(read.left).toBeGreaterThan(payment.right);
  });
});
