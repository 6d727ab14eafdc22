/** The first page of the site in a real browser: opened as a file, with the network off, on a phone. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writtenSite } from '#test/docs/site.ts';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { cleanUp } from '#test/support/command.ts';
import { overflowPx, showing, textsOf } from '#test/support/live-page.ts';

describe.skipIf(browserMissing)('the three ledgers', () => {
  let page: Page;
  const says = (design: string, words: string) =>
    showing(page, `[data-design=${design}] > p`, words);

  beforeAll(async () => {
    page = await openPage(pathToFileURL(join(await writtenSite(), 'index.html')).href, {
      offline: true,
    });
    await page.resize(360, 740);
    await says('raft', 'committed to the log');
  });
  afterAll(async () => {
    await page?.close();
    cleanUp();
  });

  it('have a placeholder in their place only while nothing is drawn', async () => {
    const isShown = `document.querySelector('.while-loading').checkVisibility()`;
    expect(await page.evaluate(isShown)).toBe(false);
    const whileEmpty = `(() => {
      const ledgers = document.querySelector('.ledgers');
      ledgers.remove();
      const wasShown = ${isShown};
      document.getElementById('page').append(ledgers);
      return wasShown;
    })()`;
    expect(await page.evaluate(whileEmpty)).toBe(true);
  });

  it('show mallory before she pays', async () => {
    expect(await textsOf(page, '.ledger .cheat')).toEqual(Array(3).fill('mallory'));
    expect(await textsOf(page, '.spending')).toEqual([]);
  });

  it('go on or wait in a partition, and only gossip takes a payment back', async () => {
    await page.click('Cut');
    await says('quorum', 'Neither side');
    await page.click('Spend twice');
    await says('gossip', 'Both halves of the double spend are confirmed');
    await says('quorum', 'Both halves of the double spend wait');
    await says('raft', 'the one to eli waits');
    expect(await textsOf(page, '[data-design=raft] .spending')).toHaveLength(2);
    expect(await overflowPx(page)).toBe(0);
    await page.click('Heal');
    await says('gossip', 'takes 10 hours back');
    await says('quorum', 'The votes split 3 to 2');
    await says('raft', 'prevented');
    expect(await textsOf(page, '.ledger:has([data-outcome="taken back"]) h3')).toEqual([
      expect.stringMatching(/^Gossip needs 1 of 5\stolerates 4\scrashes or 4\sliars$/),
    ]);
    expect(page.complaints).toEqual([]);
  });

  it('stand side by side, with their sentences above the buttons', async () => {
    const boxes = await page.evaluate<DOMRect[]>(
      `[...document.querySelectorAll('.ledger > p, .acts')].map((each) => each.getBoundingClientRect().toJSON())`,
    );
    const [buttons, ...sentences] = boxes;
    expect(sentences.map(({ top }) => top)).toEqual(Array(3).fill(sentences[0].top));
    expect(sentences[0].top).toBeGreaterThan(0);
    expect(sentences[0].bottom).toBeLessThanOrEqual(buttons.top);
  });

  it('begin anew, stop a node and pay without it', async () => {
    await page.click('Reset');
    await says('quorum', 'ben’s payment has the votes');
    await page.click('Stop');
    await says('quorum', 'still have a quorum');
    await page.click('Pay 2');
    await says('quorum', 'ann’s payment has the votes');
    const images = (await page.spoken()).filter(({ role }) => role === 'image');
    expect(images[1].name).toMatch(/^ann −2; ben off; cleo \+2/);
    await page.click('Start');
    await says('gossip', 'converged');
  });
});
