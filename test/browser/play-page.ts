/** Types `npm run lab NN play`, and opens its page in a real browser until the test ends. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { openPage } from '#test/support/browser.ts';
import { launch, ROOT, temporary, until } from '#test/support/command.ts';

/** `files` is a folder with the learner's files. Without it, the learner has not begun the lab. */
export const startPlay = async (lab, words, files?) => {
  const home = temporary();
  const folder = join(home, 'mine', lab.name);
  if (files) cpSync(files, folder, { recursive: true });
  const env = { MURMURATION_LABS: join(home, 'mine'), MURMURATION_STATE: join(home, 'state') };
  const typed = [join(ROOT, 'reference/start/start.mjs'), 'labs/cli.ts', ...words.split(' ')];
  const { child, said, ended } = launch(process.execPath, typed, { env, detached: true });
  const page = await openPage((await said(/(http:\/\/127\.0\.0\.1:\d+\/#\S+)\s/))[1]);
  onTestFinished(async () => {
    await page.close();
    process.kill(-child.pid!, 'SIGINT');
    await ended;
  });
  await page.resize(1280, 900);
  const holds = (expression) =>
    until(expression, async () => (await page.evaluate(expression)) || undefined);
  const showing = (text) => holds(`document.body?.innerText.includes(${JSON.stringify(text)})`);
  /** The side of the page scrolls by itself, and can hide a button. */
  const click = async (selector) => {
    await page.evaluate(
      `document.querySelector('aside ${selector}')?.scrollIntoView({ block: 'nearest' })`,
    );
    await page.click(selector);
  };
  /** Clicks the buttons whose names begin so, and waits for the step of each. */
  const take = async (...names) => {
    for (const name of names) {
      const STEPS = `document.querySelectorAll('.turn li').length`;
      const count = await page.evaluate<number>(STEPS);
      // The drawing scrolls to the last step in the frame that follows it.
      await page.evaluate(
        'new Promise((done) => requestAnimationFrame(() => setTimeout(done, 50)))',
      );
      await click(name === 'All arrive' ? '[aria-keyshortcuts=A]' : `[aria-label^="${name}"]`);
      await holds(`${STEPS} > ${count}`);
    }
  };
  await holds(`document.querySelector('.card') !== null`);
  return { page, click, folder, showing, take };
};
