/** The warm-up in Chromium, from the site's first page on. Each test has a browser profile of its own. */
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { writeFiles } from '#labs/harness/book/book.ts';
import { browserMissing } from '#test/support/browser.ts';
import { temporary } from '#test/support/command.ts';
import { makeSite } from '../../../.docs/site.ts';
import { makeWorkbench } from '#labs/workbench/workbench.ts';
import { expectAccessible } from './accessible.ts';
import { launchBrowser, openBench, solved } from './bench-page.ts';
import { playIn } from './play-frame.ts';

const SET_TIMER = "host.setTimer('again', 1000);";
const STEP = 'article:not([hidden]) > details[open] > summary';

describe.skipIf(browserMissing)('the warm-up', () => {
  const folder = temporary();
  const address = pathToFileURL(join(folder, 'index.html')).href;
  let browser, graderPart: string;

  beforeAll(async () => {
    const workbench = await makeWorkbench({
      labs: ['00', '01', '07'].map((number) => findLab(number)!),
    });
    writeFiles(folder, (await makeSite([], new Map(), workbench)).files);
    graderPart = join(
      folder,
      Object.keys(workbench.files).find((name) => name.includes('grader-00'))!,
    );
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  const open = async () => {
    const profile = await browser.createBrowserContext();
    onTestFinished(() => profile.close());
    const bench = await openBench(profile, address);
    await bench.press('Try it in the browser');
    return bench;
  };
  /** Types a new line below the line that has these words, and checks. */
  const typeBelow = async ({ page, control }, words: string, line: string): Promise<void> => {
    await page.click(`.cm-line::-p-text(${JSON.stringify(words)})`);
    await page.keyboard.press('End');
    await page.keyboard.type(`\n${line}`);
    await control('s');
  };

  it('draws each failure of the stub without the grader, on the first screen', async () => {
    renameSync(graderPart, `${graderPart}.away`);
    onTestFinished(() => renameSync(`${graderPart}.away`, graderPart));
    const bench = await open();
    const { page, shows, text } = bench;
    const drawn = async () => (await bench.picture()).evaluate('document.body.innerText');
    const frame = () => bench.boxOf('iframe');
    await shows('[role=alert]', 'did not load');
    expect(await drawn()).toMatch(/The reference[^]*cleo[^]*lost/);
    expect(await drawn()).not.toContain('no answer');
    expect(await text('.score')).toMatch(/^0 of 3 checks\s*\. 00\.1 FAIL/);
    expect(await text('.bench')).not.toMatch(/Questions|Download|points/);
    expect((await frame()).bottom).toBeLessThanOrEqual(768);
    await expectAccessible(bench);

    await page.click('[aria-label^="00.3"]');
    await shows('.detail', '00.3 FAIL');
    expect(await drawn()).toContain('sunday');

    await page.setViewport({ width: 390, height: 844 });
    expect((await frame()).top).toSatisfy((top: number) => top > 0 && top < 844 / 2);
    await expectAccessible(bench);
    await bench.press('Read the step');
    await shows(STEP, 'Step 1');
  });

  it('stays on each fix until "Next step", leads on to two labs, and begins again after a reset', async () => {
    const bench = await open();
    const { page, press, shows, text } = bench;
    const expectHeld = async (step: number): Promise<void> => {
      await shows('.score', `${step} of 3 checks`);
      await shows('.detail h2', `00.${step} pass`);
      await bench.picture();
      expect(await text('.score')).toContain(`00.${step} passes now`);
      expect(await text('.checks')).not.toMatch(/FAIL|Keep a copy/);
      expect(await text(STEP)).toMatch(new RegExp(`^Step ${step}: \\w+$`));
    };
    const goOnTo = async (step: number): Promise<void> => {
      await press('Next step');
      await shows('.score', `00.${step} FAIL`);
      await shows('.detail h2', `00.${step} FAIL`);
      await shows(STEP, `Step ${step}`);
    };
    await bench.ready();

    await typeBelow(bench, 'host.send', SET_TIMER);
    await expectHeld(1);
    await expectAccessible(bench);
    // A second check of the same code does not end the wait.
    await bench.control('s');
    await expectHeld(1);
    await goOnTo(2);
    await typeBelow(bench, 'rumor = heard', SET_TIMER);
    await expectHeld(2);
    await goOnTo(3);
    await typeBelow(bench, 'receive(', 'if (heard.version <= rumor.version) return;');
    await expectHeld(3);
    expect(await page.$$eval('.milestone a', (links) => links.map(({ hash }) => hash))).toEqual([
      '#01',
      '#07',
    ]);

    // The run of the stub comes back only with the stub.
    await page.reload();
    await shows('.score', '3 of 3 checks at the last check');
    expect(await page.$('iframe')).toBeNull();

    for (const label of ['Your work', 'Reset this lab', 'Reset', 'Close']) await press(label);
    await shows('.detail h2', '00.1 FAIL');
    await bench.picture();
    expect(bench.complaints).toEqual([]);
  });

  it('plays its first failure by hand, and does not count the kept run among its checks', async () => {
    const bench = await open();
    await bench.press('Play this run');
    const play = await playIn(bench);
    await play.press('Keep as a test');
    await play.shows('.kept', 'ask ann spread friday');
    await bench.write(solved(findLab('00')));
    await play.shows('.news', 'no law is broken');
    await bench.control('s');
    await bench.shows('.play .status', '3 of 3 checks');
    expect(bench.complaints).toEqual([]);
  });
});
