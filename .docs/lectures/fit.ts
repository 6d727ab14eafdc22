/** Opens the decks in a browser, and reports each slide that overflows or has text that is too small. */
import { join } from 'node:path';
import type { Browser } from 'puppeteer';
import { bundlePage } from '../../reference/picture/document.ts';
import type { Lecture } from './lectures.ts';

/** Each finding begins with the file and the line of its slide. */
export const misfitsIn = async (
  browser: Browser,
  lectures: readonly Lecture[],
): Promise<string[]> => {
  const { script } = await bundlePage(join(import.meta.dirname, 'page/measure.ts'));
  const misfits: string[] = [];
  for (const { path, html } of lectures.filter(({ slides }) => slides.length > 0)) {
    const page = await browser.newPage();
    await page.setViewport({ width: 1280, height: 720 });
    await page.setContent(html);
    await page.waitForSelector('.reveal.ready');
    // The layout for printing is that of the screen, with all slides and all steps shown.
    await page.emulateMediaType('print');
    const found = (await page.evaluate(`${script}; misfits`)) as string[];
    misfits.push(...found.map((misfit) => `${path}:${misfit}`));
    await page.close();
  }
  return misfits;
};
