/** A member's daily work on the live page: Chromium, and the nodes of ann and ben as processes. */
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import {
  cleanUp,
  inProcess,
  resultOf,
  start,
  temporary,
  until,
  type Started,
} from '#test/support/command.ts';
import {
  chooseOn,
  fillOn,
  overflowPx,
  placeOf,
  reviewOn,
  seriousFindingsOn,
  showing,
  signOn,
  slowMotionOn,
  textsOf,
} from '#test/support/live-page.ts';

let folder: string;
let page: Page;
let ann: Started;
/** The address of ann's page, with the token. */
let address: URL;

const type = async (member: string, ...words: string[]) => {
  const ran = await inProcess(...words, 'data', join(folder, member));
  expect(ran).toMatchObject({ code: 0 });
  return ran;
};

const startNode = async (member: string, ...words: string[]) => {
  const node = start([
    'node',
    'start',
    'alone',
    'host',
    '127.0.0.1',
    ...words,
    'data',
    join(folder, member),
  ]);
  await node.said(/Ctrl-C/);
  return node;
};

const startAnn = async (port = '0') => {
  ann = await startNode('ann', 'control', port);
  address = new URL((await type('ann', 'page')).out.trim());
};

const killAnn = async () => {
  ann.child.kill('SIGKILL');
  await ann.ended;
};

const load = async (method: string, params = {}) => {
  const loaded = page.next('Page.loadEventFired');
  await page.devtools(method, params);
  await loaded;
};

const visit = async (url: string) => {
  await load('Page.navigate', { url: 'about:blank' });
  await load('Page.navigate', { url });
};

const entries = async () =>
  resultOf<{ entries: { id: string; memo: string; refunds: string }[] }>(
    await type('ann', 'history', 'json'),
  ).entries;
const timesPaid = async (memo: string) =>
  (await entries()).filter((each) => each.memo === memo).length;

const atStep = (name: string, words = '') => showing(page, `[data-step=${name}]`, words);

/** Expects that the review is still open. A press that signs or cancels replaces it without waiting for the node. */
const expectUntouched = async (title = 'Check before you sign') =>
  expect(await textsOf(page, '#step')).toEqual([title]);

/** Signs, and holds back the request or its answer. The returned function loses it. */
const signAndHold = async (requestStage: string) => {
  await page.devtools('Fetch.enable', { patterns: [{ urlPattern: '*/sign', requestStage }] });
  const paused = page.next<{ requestId: string }>('Fetch.requestPaused');
  await signOn(page);
  const { requestId } = await paused;
  return async () => {
    await page.devtools('Fetch.failRequest', { requestId, errorReason: 'ConnectionReset' });
    await page.devtools('Fetch.disable');
  };
};

/** Clicks of the mouse on the button that signs. The second click of a double click has the count 2. */
const clickSign = async (...clickCounts: number[]) => {
  const place = await page.evaluate<object>(`(({ x, y }) => ({ x: x + 9, y: y + 9 }))(
    document.querySelector('.panel .main').getBoundingClientRect())`);
  const events = clickCounts.flatMap((clickCount) =>
    ['mousePressed', 'mouseReleased'].map((type) => ({
      type,
      ...place,
      button: 'left',
      clickCount,
    })),
  );
  await Promise.all(events.map((each) => page.devtools('Input.dispatchMouseEvent', each)));
};

describe.skipIf(browserMissing)('the page of a member', () => {
  beforeAll(async () => {
    folder = temporary();
    await type('ann', 'init', 'network', 'garden', 'name', 'ann', 'currency', 'hours,eur');
    await startAnn();
    await type('ben', 'join', (await type('ann', 'invite')).out.trim(), 'name', 'ben');
    const ben = await startNode('ben');
    const [, fingerprint] = await ann.said(/(\w+) asks to join/);
    page = await openPage((await type('ben', 'page')).out.trim());
    await showing(page, '.attention', `fingerprint to a steward: ${fingerprint}`);
    await type('ann', 'council', 'propose', 'member', fingerprint);
    await ben.said(/may owe/);
    await showing(page, '.figures', '100.00');
  });
  beforeEach(async () => {
    await page.devtools('Fetch.disable');
    await page.resize(1280, 900);
    await visit(address.href);
    await showing(page, 'h2', 'Your account');
  });
  afterAll(async () => {
    await page?.close();
    cleanUp();
  });

  it('begins with her account, pays by keyboard, and follows the payment until it is final', async () => {
    expect((await textsOf(page, 'h2'))[0]).toBe('Your account');
    expect(await textsOf(page, '.figures dd')).toEqual(['0.00 hours', '100.00 hours']);
    await page.click('hours');
    await page.press('Tab');
    for (const text of ['BEN', '2.5', 'eggs']) {
      await page.press('Tab');
      await page.devtools('Input.insertText', { text });
    }
    await type('ann', 'fault', 'cut', 'ben');
    await page.press('Enter');
    await atStep('review', 'You pay ben 2.50 hours. eggs');
    await page.press('Enter', 5);
    expect(await timesPaid('eggs')).toBe(0);
    await page.press('Tab');
    await page.press('Enter', 5);
    await atStep('paid', 'You paid ben 2.50 hours.');
    await showing(page, '.own-payments li', 'to ben eggs  −2.50 only on this computer');
    expect(await textsOf(page, '.figures dd')).toEqual(['−2.50 hours', '97.50 hours']);
    await type('ann', 'fault', 'heal');
    await showing(page, '[data-reach]', 'with peers');
    await type('ann', 'council', 'propose', 'checkpoint');
    await showing(page, '[data-reach]', 'final');
    expect(await timesPaid('eggs')).toBe(1);
    expect(page.complaints).toEqual([]);
  });

  it.each([
    ['bne', '1'],
    ['ben', '2,50'],
    ['ben', '5000'],
  ])('refuses to pay %s %s with the reason of the command', async (to, amount) => {
    const { err } = await inProcess('pay', to, amount, 'data', join(folder, 'ann'));
    await reviewOn(page, to, amount);
    await atStep('refused', /^\w+: .(.+)/.exec(err)![1]);
    expect(await page.evaluate(`document.querySelector('[name=amount]').value`)).toBe(amount);
  });

  it('pays in the chosen currency, and downloads the statement of the command', async () => {
    await page.click('eur');
    await showing(page, '.pay', 'Amount in eur');
    await reviewOn(page, 'ben', '3', '=1+1');
    await signOn(page);
    await atStep('paid', '3.00 eur');
    await page.devtools('Page.setDownloadBehavior', { behavior: 'allow', downloadPath: folder });
    await page.click('Download a statement');
    await page.click('[name=semicolon]');
    await page.click('Download CSV');
    const file = join(folder, 'statement.csv');
    const csv = await until(
      file,
      () => (existsSync(file) && readFileSync(file, 'utf8')) || undefined,
    );
    expect(csv).toBe((await type('ann', 'history', 'ann', 'semicolon')).out);
    expect(csv).toContain("-3,00;eur;ann;ben;'=1+1");
  });

  it('pays once for a double click, and again if she means it', async () => {
    await reviewOn(page, 'ben', '1', 'double');
    await atStep('review');
    await showing(page, '.panel button:not([aria-disabled])', 'Sign and pay');
    // This is the second click of a very slow double click, whose first click asked for the review.
    await clickSign(2);
    expect(await textsOf(page, '#step')).toEqual(['Check before you sign']);
    await page.press('Tab');
    await clickSign(1, 2);
    await atStep('paid');
    expect(await timesPaid('double')).toBe(1);
    await reviewOn(page, 'ben', '1', 'double');
    await atStep('review', 'Warning: you paid ben the same');
    await page.press('Tab');
    await page.evaluate(
      `{ const sign = document.querySelector('.panel .main'); sign.click(); sign.click(); }`,
    );
    await atStep('paid');
    expect(await timesPaid('double')).toBe(2);
  });

  it.each([
    [320, 'touch', 150],
    [390, 'touch', 0],
    [1280, 'mouse', 0],
  ] as const)(
    'ignores repeated presses at %i px by %s, and pays after a pause',
    async (widthPx, by, words) => {
      const memo = `twice at ${widthPx}${' word'.repeat(words)}`;
      await page.resize(widthPx, 740);
      await reviewOn(page, 'ben', '1', memo);
      await signOn(page);
      await atStep('paid');
      await fillOn(page, 'ben', '1', memo);
      const { press, pass, requestsTo } = await slowMotionOn(page);
      const place = await placeOf(page, 'Review payment');
      await press(by, place);
      await atStep('review', 'Warning: you paid ben the same');
      expect(
        await page.evaluate(`document.querySelector('.transfer').getBoundingClientRect().top`),
      ).toBeGreaterThan(0);
      await pass(100);
      await press(by, place);
      // Another layout could put either button under the finger.
      for (const gapMs of [0, 550, 1_000]) {
        for (const label of ['Sign and pay', 'Cancel']) {
          await expectUntouched();
          await pass(gapMs);
          await press(by, await placeOf(page, label));
        }
      }
      // This press begins too early, and ends late.
      await press(by, await placeOf(page, 'Sign and pay'), () => pass(2_000));
      await expectUntouched();
      expect(await requestsTo('/review')).toBe(1);

      await pass(1_200);
      await press(by, await placeOf(page, 'Sign and pay'));
      await atStep('paid');
      expect(await timesPaid(memo)).toBe(2);
    },
  );

  it('counts the pause from the answer of a slow node, and from each new review', async () => {
    await fillOn(page, 'ben', '1', 'slow');
    const { press, pass } = await slowMotionOn(page);
    const tap = async (label: string) => press('touch', await placeOf(page, label));
    const tapTooSoon = async (title?: string) => {
      await atStep('review');
      await pass(1_000);
      await tap('Sign and pay');
      await expectUntouched(title);
      await pass(1_200);
    };
    await page.devtools('Fetch.enable', { patterns: [{ urlPattern: '*/review' }] });
    const paused = page.next('Fetch.requestPaused');
    await tap('Review payment');
    await paused;
    await pass(5_000);
    await page.devtools('Fetch.disable');
    await tapTooSoon();

    await type('ann', 'pay', 'ben', '1', 'memo', 'slow');
    await tap('Sign and pay');
    await atStep('duplicate');
    await tap('Close');
    await pass(1_200);
    await tap('Review a second payment');
    await tapTooSoon();

    // The page finds out by itself that the request was lost, and shows the review again.
    await (
      await signAndHold('Request')
    )();
    await atStep('unknown');
    await until('the new review', async () => {
      await page.evaluate(`document.querySelector('[data-step=unknown]') && pass(1_000)`);
      return (await textsOf(page, '[data-step=review]'))[0];
    });
    await tapTooSoon('Nothing is paid yet');
    expect(await timesPaid('slow')).toBe(1);
  });

  it('signs nothing for a held or repeated key, and needs no pause after Tab', async () => {
    await fillOn(page, 'ben', '1', 'keys');
    const { pass, requestsTo } = await slowMotionOn(page);
    await page.press('Enter', 5);
    await atStep('review');
    for (const key of ['Enter', ' ', 'Enter', ' ']) {
      await page.press(key, 2);
      await pass(1_000);
    }
    await expectUntouched();
    // Cancel returns the focus to the form, where the repeated key must not ask for the review again.
    for (const key of ['Tab', 'Tab', 'Enter', 'Enter']) await page.press(key);
    expect(await requestsTo('/review')).toBe(1);
    await pass(1_200);
    await page.press('Enter');
    await atStep('review');
    for (const key of ['Tab', ' ']) await page.press(key);
    await atStep('paid');
    expect(await timesPaid('keys')).toBe(1);
  });

  it('asks if an equal payment was signed during the review', async () => {
    await reviewOn(page, 'ben', '1', 'elsewhere');
    await atStep('review');
    await type('ann', 'pay', 'ben', '1', 'memo', 'elsewhere');
    await signOn(page);
    await atStep('duplicate');
    expect(await timesPaid('elsewhere')).toBe(1);
    await chooseOn(page, 'Review a second payment');
    await signOn(page);
    await atStep('paid');
    expect(await timesPaid('elsewhere')).toBe(2);
  });

  it.each(['a reload', 'a lost connection'])(
    'finds out that it has paid, after %s',
    async (event) => {
      await reviewOn(page, 'ben', '1', event);
      const lose = await signAndHold('Response');
      await (event === 'a reload' ? load('Page.reload') : lose());
      await atStep('paid', 'has paid it');
      await load('Page.reload');
      await showing(page, '.own-payments li', event);
      expect(await textsOf(page, '.panel')).toEqual([]);
      expect(await timesPaid(event)).toBe(1);
    },
  );

  it('finds out that a request was lost, and pays only at the next click', async () => {
    await reviewOn(page, 'ben', '1', 'lost request');
    await (
      await signAndHold('Request')
    )();
    await atStep('review', 'Nothing is paid yet');
    expect(await timesPaid('lost request')).toBe(0);
    await signOn(page);
    await atStep('paid');
    expect(await timesPaid('lost request')).toBe(1);
  });

  it('refunds once, also if the answer is lost', async () => {
    await type('ben', 'pay', 'ann', '4', 'memo', 'by mistake');
    await showing(page, '.own-payments li', 'from ben by mistake  +4.00 with peers');
    const { id } = (await entries()).find(({ memo }) => memo === 'by mistake')!;
    await page.click('Refund');
    await atStep('review');
    // Cancel returns the focus to the button of the payment.
    for (const key of ['Tab', 'Tab', 'Enter']) await page.press(key);
    await showing(page, 'button:focus:not([aria-disabled])', 'Refund');
    await page.press('Enter');
    await atStep('review', `You pay ben 4.00 hours back, for entry ${id.slice(0, 8)}.`);
    await (
      await signAndHold('Response')
    )();
    await atStep('paid', 'gave it back');
    await showing(page, '.own-payments li', 'refunded');
    expect((await entries()).filter(({ refunds }) => refunds === id)).toHaveLength(1);
  });

  it('names the command for the rest of a partial refund', async () => {
    await type('ben', 'pay', 'ann', '3', 'memo', 'in part');
    await showing(page, '.own-payments li', 'in part');
    const { id } = (await entries()).find(({ memo }) => memo === 'in part')!;
    await type('ann', 'pay', 'ben', '1', 'refunds', id);
    await showing(page, '.own-payments li', 'partly refunded');
    await page.click('Refund');
    await atStep('refused', `npm run node pay ben 2.00 hours refunds ${id.slice(0, 16)} data `);
    expect((await entries()).filter(({ refunds }) => refunds === id)).toHaveLength(1);
  });

  it.each([
    [320, 'dark'],
    [1280, 'light'],
  ])(
    'keeps texts as text, fits %i px, and has no serious finding in %s',
    async (widthPx, scheme) => {
      await page.resize(widthPx, 800);
      await page.prefer({ 'prefers-color-scheme': scheme, 'prefers-reduced-motion': 'reduce' });
      await page.click('Download a statement');
      const markup = '<img src=x onerror=alert(1)>';
      const expectFine = async (step: string) => {
        await atStep(step, markup);
        expect(await textsOf(page, 'img')).toEqual([]);
        expect(await seriousFindingsOn(page)).toEqual([]);
        expect(await overflowPx(page)).toBe(0);
      };
      await reviewOn(page, markup, '1');
      await expectFine('refused');
      await reviewOn(page, 'ben', '1', markup + 'x'.repeat(4_000));
      await expectFine('review');
      await signOn(page);
      await expectFine('paid');
    },
  );

  it('obeys no other site, no frame and no link, even if they know the token', async () => {
    const params = { to: 'ben', amount: '1', memo: 'foreign' };
    const site = createServer((_request, response) =>
      response.writeHead(200, { 'content-type': 'text/html' }).end(`
        <iframe src="${address.href}"></iframe>
        <button onclick="window.opened = window.open('${address.href}')">Open</button>
        <form method="post" enctype="text/plain" action="${address.origin}/sign">
          <input name='{"method":"ledger.pay","params":{"to":"ben","amount":"1","memo":"' value='"}}'>
        </form>`),
    ).listen(0, '127.0.0.1');
    onTestFinished(() => site.close().closeAllConnections());
    await once(site, 'listening');
    const before = await entries();

    await visit(`http://127.0.0.1:${(site.address() as AddressInfo).port}/`);
    await until('the refusal of the frame', () =>
      page.complaints.find((each) => each.includes('frame-ancestors')),
    );
    const order = { method: 'ledger.pay', params };
    const headers = { authorization: `Bearer ${address.hash.slice(1)}` };
    for (const [path, body] of Object.entries({
      sign: order,
      rpc: { jsonrpc: '2.0', id: 1, ...order },
    })) {
      const send = (mode: string) => {
        const request = JSON.stringify({
          method: 'POST',
          mode,
          headers,
          body: JSON.stringify(body),
        });
        return page.evaluate(
          `fetch('${address.origin}/${path}', ${request}).then(({ type }) => type, () => 'blocked')`,
        );
      };
      expect([await send('cors'), await send('no-cors')]).toEqual(['blocked', 'opaque']);
    }
    await page.click('Open');
    await until(
      'the site to lose its window',
      async () => (await page.evaluate('opened.closed')) || undefined,
    );
    await page.devtools('Page.bringToFront');
    await page.evaluate('document.forms[0].submit()');
    await showing(page, 'body', 'are not served');

    const fields = new URLSearchParams(params).toString();
    for (const [link, words] of [
      [`${address.origin}/?${fields}${address.hash}`, 'expected the bearer token'],
      [`${address.origin}/sign?${fields}`, 'expected the bearer token'],
      [`${address.href}&${fields}`, 'The token was refused'],
    ]) {
      await visit(link);
      await showing(page, 'pre, main', words);
      expect(await textsOf(page, '.pay, .panel')).toEqual([]);
    }
    expect(await entries()).toEqual(before);
    // Linux has this address on its loopback too, so a server on all addresses would answer.
    await expect(fetch(`http://127.0.0.2:${address.port}/`)).rejects.toThrow('fetch failed');
  });

  it('says whether the outcome is known if the node is gone, and learns it after a restart', async () => {
    await reviewOn(page, 'ben', '1', 'crash');
    const lose = await signAndHold('Response');
    await killAnn();
    await lose();
    await atStep('unknown', 'The outcome is not known');
    expect(await seriousFindingsOn(page)).toEqual([]);
    await startAnn(address.port);
    await showing(page, 'h1', 'needs the token');
    await atStep('unknown', 'You may have paid ben 1.00 hours.');
    await page.devtools('Page.navigate', { url: address.href });
    await atStep('paid');

    await reviewOn(page, 'ben', '1', 'crash');
    await atStep('review');
    await killAnn();
    await signOn(page);
    await atStep('review', 'Nothing is paid yetThe node does not answer');
    expect(await timesPaid('crash')).toBe(1);
  });
});
