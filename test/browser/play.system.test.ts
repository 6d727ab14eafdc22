/** `npm run lab 07 play` in a real browser: a learner whose gossip has a fault finds it, keeps it and mends it. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { bundlePage, type PageBundle } from '#reference/picture/document.ts';
import { findLab } from '#labs/catalog.ts';
import { openWorld } from '#labs/harness/play/open-world.ts';
import { FIRST_STEPS, gossipRules } from '#labs/harness/play/gossip-rules.ts';
import { startPlayServer } from '#labs/harness/play/server.ts';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { cleanUp, ROOT, temporary, until } from '#test/support/command.ts';

const lab = findLab('07')!;
/** An entry that arrives before what it names is forgotten. */
const RIGHT = 'else waiting = [...waiting, opened];';
const FAULTY = 'else if (log.missing(opened).length === 0) waiting = [...waiting, opened];';

const closing: (() => Promise<void>)[] = [];
let bundle: PageBundle;

beforeAll(async () => {
  if (browserMissing) return;
  bundle = await bundlePage(
    fileURLToPath(new URL('../../labs/harness/play/page/main.tsx', import.meta.url)),
  );
});
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});
afterAll(cleanUp);

const start = async () => {
  const folder = temporary();
  cpSync(join(ROOT, 'solutions', lab.name), folder, { recursive: true });
  const gossip = join(folder, 'gossip.ts');
  const edit = (find: string, replace: string): void => {
    const text = readFileSync(gossip, 'utf8');
    expect(text.split(find)).toHaveLength(2);
    writeFileSync(gossip, text.replace(find, replace));
  };
  edit(RIGHT, FAULTY);
  const subject = { name: 'mine', folder, words: '', pathOf: (file: string) => `mine/${file}` };
  const world = openWorld({ lab, subject, rules: gossipRules() });
  closing.push(() => world.close());
  const beginning = {
    title: 'Lab 07, gossip sync',
    commands: { play: 'npm run lab 07 play', test: 'npm run lab 07', replay: 'npm run lab replay' },
    examples: 'wait 30',
    names: ['ann', 'ben', 'cleo'],
    steps: FIRST_STEPS,
  };
  const server = await startPlayServer({ world, page: bundle, beginning });
  let isOpen = true;
  const end = async (): Promise<void> => {
    if (isOpen) await server.close();
    isOpen = false;
  };
  closing.push(end);
  const page = await openPage(server.address);
  closing.push(() => page.close());
  await page.resize(1280, 900);
  return { page, folder, mend: () => edit(FAULTY, RIGHT), end };
};

const textOf = (page: Page): Promise<string> => page.evaluate(`document.body?.innerText ?? ''`);

const showing = (page: Page, words: string): Promise<true> =>
  until(`the page to show ${words}`, async () =>
    (await textOf(page)).includes(words) ? true : undefined,
  );

/** How many steps are in the list of the turn. */
const stepCount = (page: Page): Promise<number> =>
  page.evaluate(`document.querySelectorAll('.turn li').length`);

const untilSteps = (page: Page, count: number): Promise<true> =>
  until(`${count} steps`, async () => ((await stepCount(page)) === count ? true : undefined));

/** Keys work from the frame on that follows the first drawing. */
const begun = async (page: Page): Promise<void> => {
  await showing(page, 'Two messages wait');
  await page.evaluate(
    'new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(true), 50)))',
  );
};

describe.skipIf(browserMissing)('the page of a play', () => {
  it('begins with two messages, and needs no address bar for a reload', async () => {
    const { page } = await start();
    await showing(page, 'Two messages wait');
    expect(await page.evaluate('location.hash')).toBe('');
    await page.click('Deliver to ben');
    await showing(page, 'ann#1 arrives at ben');
    await page.evaluate('location.reload()');
    await showing(page, 'ann#1 arrives at ben');
    expect(page.complaints).toEqual([]);
  });

  it('is played with keys: a fault is found, shown, kept as a test, and gone after a save', async () => {
    const { page, folder, mend } = await start();
    await begun(page);
    await page.press('x');
    await untilSteps(page, 2);
    await page.press('x');
    await untilSteps(page, 3);
    await page.click('Write');
    await untilSteps(page, 4);
    await page.press('d');
    await untilSteps(page, 5);
    await showing(page, 'ann#1 never reaches');
    await page.click('Show it');
    await showing(page, 'How it ends');
    await page.click('Back to your turn');
    await page.click('Keep as a test');
    await showing(page, 'mine/schedules.txt has this line now');
    expect(readFileSync(join(folder, 'schedules.txt'), 'utf8')).toMatch(
      /^ann, ben, cleo: [^\n]*write ann\n$/,
    );
    mend();
    await showing(page, 'Played again with your new code: in the end every node holds every entry');
    // The checks are graded beside the play, and may take longer.
    await until('the finding to go', async () =>
      (await textOf(page)).includes('never reaches') ? undefined : true,
    );
    expect(page.complaints).toEqual([]);
  });

  it('has another turn for whoever goes back, and marks where they differ', async () => {
    const { page } = await start();
    await begun(page);
    await page.press('d');
    await untilSteps(page, 2);
    await page.click('ann writes an entry');
    await page.click('[aria-label="Cut the connection between ann and ben"]');
    await showing(page, 'Different from Turn 1 from here on');
    expect(await stepCount(page)).toBe(2);
    await page.click('Turn 1');
    await showing(page, 'Different from Turn 2 from here on');
    await page.press('z');
    await showing(page, 'The connection between ann and ben breaks');
    await page.click('Reference');
    await until('the reference', async () =>
      (await page.evaluate<boolean>(
        `[...document.querySelectorAll('[aria-pressed=true]')].some((each) => each.textContent === 'Reference')`,
      ))
        ? true
        : undefined,
    );
  });

  it('gives another fate to a message of the past', async () => {
    const { page } = await start();
    await begun(page);
    await page.press('d');
    await untilSteps(page, 2);
    await page.press('ArrowUp');
    await until('the message to be chosen', async () =>
      (await textOf(page)).includes('announces ann#1') ? true : undefined,
    );
    await page.press('ArrowUp');
    await page.press('x');
    await showing(page, 'Turn 2');
    await showing(page, 'ann#1 to cleo is lost');
    expect(await stepCount(page)).toBe(2);
  });

  it('fits into the window of a phone, and says when the command has ended', async () => {
    const { page, end } = await start();
    await page.resize(390, 844);
    await showing(page, 'Two messages wait');
    expect(await page.evaluate('document.documentElement.scrollWidth')).toBeLessThanOrEqual(390);
    await end();
    await showing(page, 'The command in the terminal has ended');
    await showing(page, 'npm run lab 07 play');
  });
});
