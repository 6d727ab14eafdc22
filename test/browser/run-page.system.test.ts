/** The page of a recorded run in a real browser, from a file: its own policy lets it run, and nothing else. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { pageFile } from '#reference/picture/document.ts';
import { sample } from '#test/reference/picture/sample.ts';
import { browserMissing, openPage } from '#test/support/browser.ts';
import { cleanUp, temporary, until } from '#test/support/command.ts';

afterAll(cleanUp);

describe.skipIf(browserMissing)('the page of a run', () => {
  it('shows the fault, and makes text of every name', async () => {
    const file = join(temporary(), 'run.html');
    writeFileSync(file, await pageFile([{ label: 'Run', recording: sample }]));
    const page = await openPage(pathToFileURL(file).href);
    try {
      const text = await until('the page to show the run', async () => {
        const shown = await page.evaluate<string>(
          `document.getElementById('page')?.textContent ?? ''`,
        );
        return shown.includes('p->>q') ? shown : undefined;
      });
      expect(text).toContain('never reaches');
      expect(text).not.toContain('If no picture appears');
      expect(await page.evaluate('document.title')).toBe('end#1 never reaches a;b');
      expect(await page.evaluate(`document.querySelectorAll('img').length`)).toBe(0);
      expect(page.complaints).toEqual([]);
    } finally {
      await page.close();
    }
  });
});
