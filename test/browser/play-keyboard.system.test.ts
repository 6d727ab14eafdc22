/** `npm run lab 07 play` without a mouse: where the focus is after each step. */
import { fileURLToPath } from 'node:url';
import { afterAll, afterEach, describe, expect, it } from 'vitest';
import { bundlePage } from '#reference/picture/document.ts';
import { findLab } from '#labs/catalog.ts';
import { openWorld } from '#labs/harness/play/open-world.ts';
import { FIRST_STEPS, gossipRules } from '#labs/harness/play/gossip-rules.ts';
import { startPlayServer } from '#labs/harness/play/server.ts';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { cleanUp, ROOT, until } from '#test/support/command.ts';

const closing: (() => Promise<void>)[] = [];
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close();
});
afterAll(cleanUp);

/** @param ready nothing is played before it */
const start = async (ready?: Promise<void>): Promise<Page> => {
  const lab = findLab('07')!;
  const folder = `${ROOT}/solutions/${lab.name}`;
  const world = openWorld({
    rules: gossipRules(),
    lab,
    subject: { name: 'mine', folder, words: '', pathOf: (file: string) => file },
  });
  closing.push(() => world.close());
  const page = await bundlePage(
    fileURLToPath(new URL('../../labs/harness/play/page/main.tsx', import.meta.url)),
  );
  const beginning = {
    title: 'Lab 07',
    command: '',
    test: '',
    replay: 'npm run lab replay',
    names: ['ann', 'ben', 'cleo'],
    steps: FIRST_STEPS,
  };
  const play: typeof world.play = async (steps, whose) => {
    await ready;
    return world.play(steps, whose);
  };
  const server = await startPlayServer({ world: { ...world, play }, page, beginning });
  closing.push(() => server.close());
  const opened = await openPage(server.address);
  closing.push(() => opened.close());
  await opened.resize(1280, 900);
  return opened;
};

/** Waits for so many steps, and says what has the focus then. */
const afterSteps = (page: Page, count: number): Promise<string> =>
  until(`${count} steps`, async () => {
    const [steps, focused] = await page.evaluate<readonly [number, string]>(`[
      document.querySelectorAll('.turn li').length,
      document.activeElement.closest('.waits, .card, footer')?.className ?? 'nothing',
    ]`);
    return steps === count ? focused : undefined;
  });

describe.skipIf(browserMissing)('the focus on the page of a play', () => {
  it('goes on to the next message that waits', async () => {
    const page = await start();
    await until('a message', () =>
      page.evaluate<true | undefined>(`document.querySelector('.waits button') ? true : undefined`),
    );
    await page.evaluate(`document.querySelector('.waits button').focus()`);
    await page.press('Enter');
    expect(await afterSteps(page, 2)).toBe('waits');
  });

  it('stays on the button of a node that stops and starts', async () => {
    const page = await start();
    const label = (): Promise<string> => page.evaluate('document.activeElement.textContent');
    await until('a node', () =>
      page.evaluate<true | undefined>(`document.querySelector('.card button') ? true : undefined`),
    );
    await page.evaluate(`document.querySelectorAll('.card button')[1].focus()`);
    await page.press('Enter');
    expect(await afterSteps(page, 2)).toBe('card');
    expect(await label()).toContain('Start');
    await page.press('Enter');
    expect(await afterSteps(page, 3)).toBe('card');
    expect(await label()).toContain('Stop');
  });

  it('takes a key as soon as the first message is there', async () => {
    let begin = (): void => {};
    const page = await start(new Promise((resolve) => (begin = resolve)));
    await until('the page', () =>
      page.evaluate<true | undefined>(`document.querySelector('main.empty') ? true : undefined`),
    );
    await page.evaluate(`void (window.isTaken = new Promise((resolve) => {
      new MutationObserver((_, observer) => {
        if (!document.querySelector('.waits button')) return;
        observer.disconnect();
        resolve(!dispatchEvent(new KeyboardEvent('keydown', { key: 'x', cancelable: true })));
      }).observe(document.body, { childList: true, subtree: true });
    }))`);
    begin();
    expect(await page.evaluate('window.isTaken')).toBe(true);
    await afterSteps(page, 2);
  });

  it('does with a held key what one press does', async () => {
    const page = await start();
    await until('a message', () =>
      page.evaluate<true | undefined>(`document.querySelector('.waits button') ? true : undefined`),
    );
    await page.press('x', 6);
    await afterSteps(page, 2);
    // Any others would have been answered before this one.
    await page.press('x');
    expect(await afterSteps(page, 3)).toBe('nothing');
  });
});
