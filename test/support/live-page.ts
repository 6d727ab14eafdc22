/** Reads the live page in a browser, and plays a partition on it. */
import axe from 'axe-core';
import { expect } from 'vitest';
import type { Page } from './browser.ts';
import { until } from './command.ts';

/** The text of each element that a selector finds. */
export const textsOf = (page: Page, selector: string): Promise<string[]> =>
  page.evaluate(
    `[...document.querySelectorAll(${JSON.stringify(selector)})].map((each) => each.textContent)`,
  );

/** Waits until an element that the selector finds has these words. */
export const showing = async (page: Page, selector: string, words: string): Promise<void> => {
  let texts: string[] = [];
  await until(
    () => `${selector} to show "${words}"; it shows ${JSON.stringify(texts)}`,
    async () => {
      // A page that is loading cannot be asked.
      texts = (await textsOf(page, selector).catch(() => undefined)) ?? [];
      return texts.find((text) => text.includes(words));
    },
  );
};

/** A row for each person, with an amount for each side: `ann +1.00 −2.00`. */
export const balancesOn = (page: Page): Promise<string[]> =>
  page.evaluate(`[...document.querySelectorAll('.people tbody tr')].map((row) =>
    [...row.cells].map((cell) => cell.textContent).join(' '))`);

/** How much wider than the window the page is. */
export const overflowPx = (page: Page): Promise<number> =>
  page.evaluate('document.documentElement.scrollWidth - document.documentElement.clientWidth');

/** What axe finds against the accessibility of the page. */
export const seriousFindingsOn = async (page: Page): Promise<string[]> => {
  await page.evaluate(axe.source);
  return page.evaluate(`axe.run({ preload: false, resultTypes: ['violations'] })
    .then(({ violations }) => violations.filter(({ impact }) => ['serious', 'critical'].includes(impact))
    .map(({ id, nodes }) => id + ': ' + nodes[0].html))`);
};

/** Fills the form on the page of a node. */
export const fillOn = async (page: Page, to: string, amount: string, memo = ''): Promise<void> => {
  await showing(page, '.pay form:not([hidden]) button', 'Review payment');
  for (const [name, text] of Object.entries({ to, amount, memo }))
    await page.type(`.pay [name=${name}]`, text);
  await showing(page, '.pay form button:not([aria-disabled])', 'Review payment');
};

/** Fills the form on the page of a node, and asks for the review. */
export const reviewOn = async (
  page: Page,
  to: string,
  amount: string,
  memo = '',
): Promise<void> => {
  await fillOn(page, to, amount, memo);
  await page.click('Review payment');
};

/** Clicks a button of a payment's panel. Tab ends the cooldown, so the test need not wait for it. */
export const chooseOn = async (page: Page, label: string): Promise<void> => {
  await showing(page, '.panel button', label);
  await page.press('Tab');
  await showing(page, '.panel button:not([aria-disabled])', label);
  await page.click(label);
};

/** Signs the payment under review. */
export const signOn = (page: Page): Promise<void> => chooseOn(page, 'Sign and pay');

/** A place in the window, in CSS pixels. */
export interface Place {
  readonly x: number;
  readonly y: number;
}

/** Scrolls to the button with this text, and returns its middle. */
export const placeOf = (page: Page, label: string): Promise<Place> =>
  page.evaluate(`{
    const button = [...document.querySelectorAll('button')]
      .find((each) => each.textContent === ${JSON.stringify(label)});
    button.scrollIntoView({ block: 'nearest' });
    const { x, y, width, height } = button.getBoundingClientRect();
    ({ x: x + width / 2, y: y + height / 2 });
  }`);

/**
 * Stops the page's timers until it is loaded again, so that the time between two presses is the same on every machine.
 * Returns the means to let time pass, to press, and to count the page's requests.
 */
export const slowMotionOn = async (page: Page) => {
  await page.evaluate(`{
    const [timers, clear, send] = [new Map(), clearTimeout, fetch];
    let [nowMs, lastId] = [0, 1e9];
    window.setTimeout = (run, ms = 0) => (timers.set(++lastId, { run, atMs: nowMs + ms }), lastId);
    window.clearTimeout = (id) => timers.delete(id) || clear(id);
    window.pass = (ms) => {
      nowMs += ms;
      for (const [id, { run, atMs }] of [...timers]) if (atMs <= nowMs && timers.delete(id)) run();
    };
    window.paths = [];
    window.fetch = (path, options) => (paths.push(path), send(path, options));
  }`);
  let timestamp = Date.now() / 1_000;
  /** Presses a place, and runs `meanwhile` before the release. The browser counts no two presses as a double click. */
  const press = async (by: 'touch' | 'mouse', place: Place, meanwhile?: () => Promise<void>) => {
    timestamp += 1;
    const send = (touch: string, mouse: string, touchPoints: readonly Place[]) =>
      by === 'touch'
        ? page.devtools('Input.dispatchTouchEvent', { type: touch, touchPoints, timestamp })
        : page.devtools('Input.dispatchMouseEvent', {
            type: mouse,
            ...place,
            button: 'left',
            clickCount: 1,
          });
    // The click of a tap comes some time after the browser has confirmed the touch.
    await page.evaluate(`void (window.clicked = new Promise((resolve) =>
      addEventListener('click', () => resolve(), { capture: true, once: true })))`);
    await send('touchStart', 'mousePressed', [place]);
    await meanwhile?.();
    await send('touchEnd', 'mouseReleased', []);
    await page.evaluate('clicked');
  };
  return {
    press,
    pass: (ms: number): Promise<void> => page.evaluate(`pass(${ms})`),
    requestsTo: (path: string): Promise<number> =>
      page.evaluate(`paths.filter((each) => each === ${JSON.stringify(path)}).length`),
  };
};

/** Notes each block that travels from now on. Returns a function that waits until one of these entries has travelled. */
export const travelsOn = async (page: Page) => {
  await page.evaluate(`{
    window.travelled = new Set();
    new MutationObserver(() => {
      for (const block of document.querySelectorAll('.travel .block')) travelled.add(block.textContent);
    }).observe(document.body, { childList: true, subtree: true });
  }`);
  return (...entries: string[]): Promise<string> =>
    until(`${entries.join(' or ')} to travel`, async () =>
      (await page.evaluate<string[]>('[...travelled]')).find((each) => entries.includes(each)),
    );
};

/**
 * Cuts the network in two. The first member pays the last one 2 hours, and the last one pays the first one 5 hours.
 * Then the cut heals. Returns the balances during and after the cut.
 */
export const playPartition = async (page: Page, first: string, last: string) => {
  await page.click('Cut in two');
  await showing(page, 'h1', 'The network is cut in two');
  await page.click('Pay');
  await showing(page, '.payments li', `${first} paid ${last} 2.00 hours`);
  // The second payment is made with the keyboard: End selects the last payer, and Enter in the amount's field pays.
  await page.evaluate(`document.querySelector('select').focus()`);
  await page.press('End');
  await page.type('.controls input', '5');
  await page.press('Enter');
  await showing(page, '.payments li', `${last} paid ${first} 5.00 hours`);
  await showing(page, '.controls [role=status]', `${last} paid ${first} 5 hours.`);
  await showing(page, '.payments em', `has not reached ${first}`);
  await showing(page, 'header', 'The sides hold different entries.');
  await until('each side to agree with itself', async () => {
    const lacking = (await textsOf(page, '.payments em')).join(' ').match(/ and |, |reached /g);
    return lacking?.length === (await textsOf(page, '.card')).length || undefined;
  });
  const during = await balancesOn(page);
  expect(await overflowPx(page)).toBe(0);

  const missing = await textsOf(page, '.payments li:has(em) .block');
  const short = missing.map((entry) => entry.replace(/(?<=.).*#/, ''));
  const travels = await travelsOn(page);
  await page.click('Heal');
  await showing(page, 'h1', 'nodes agree');
  await travels(...missing, ...short);
  await until('all links', async () => (await textsOf(page, '.break')).length === 0 || undefined);
  return { during, after: await balancesOn(page) };
};
