/** The click with which the other tests use a page. Pages move when news arrives, at a time that no test controls. */
import { describe, expect, it, onTestFinished } from 'vitest';
import { browserMissing, openPage } from '#test/support/browser.ts';

/** The first press of the mouse puts a box above the buttons. */
const MOVING = `
  window.clicks = [];
  document.body.innerHTML = '<button style="display: block">Meant</button>';
  document.body.onclick = ({ target }) => clicks.push(target.textContent);
  const news = '<div style="height: 100px">News</div>';
  addEventListener('mousedown', () => document.body.insertAdjacentHTML('afterbegin', news), { once: true });
`;

describe.skipIf(browserMissing)('a click of a test', () => {
  it('reaches its button once, and nothing else, on a page that moves', async () => {
    const page = await openPage('about:blank');
    onTestFinished(() => page.close());
    await page.evaluate(MOVING);
    await page.click('Meant');
    expect(await page.evaluate('clicks')).toEqual(['Meant']);
  });
});
