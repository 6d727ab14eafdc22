/** Makes the picture of the README, in light and dark: the workbench of `site/` as it opens the warm-up. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ROOT } from '../../reference/start/bundle.mjs';
import { launchBrowser, openBench } from '../../test/labs/workbench/bench-page.ts';
import { say } from '../say.ts';

const browser = await launchBrowser();
try {
  const bench = await openBench(
    browser,
    `${pathToFileURL(join(ROOT, 'site/workbench/index.html')).href}#00`,
  );
  const { page } = bench;
  await page.setViewport({ width: 1366, height: 768 });
  await bench.ready();
  await bench.picture();
  for (const frame of page.frames()) {
    // Each system has Arial, or a font with its widths.
    await frame.evaluate("document.documentElement.style.fontFamily = 'Arial'");
  }
  for (const value of ['light', 'dark']) {
    const path = `modules/pictures/workbench-${value}.webp`;
    await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value }]);
    await page.screenshot({ path: join(ROOT, path), quality: 75 });
    say(`wrote ${path}`);
  }
} finally {
  await browser.close();
}
