/**
 * Writes the playground: the pages of the site in which the kit's own code runs. They work as files, without a network.
 *
 *   worker-script.ts, stand-ins/   code for Node.js, bundled for a browser
 *   document.ts, nav.tsx           the file and the header of a page
 *   village/                       five simulated nodes on the live page
 *   predictions/                   the predictions of the chapters
 *
 * This folder needs only the packages of the root, so that tests can import it. Paths to the kit are relative,
 * because `.docs/package.json` hides names like `#reference`.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Page } from '../contents.ts';
import { predictionFiles } from './predictions/files.ts';
import { villageFile } from './village/file.ts';

/**
 * Writes all files of the playground into `folder`, which is a folder in the root of the site.
 *
 * @param pages The pages of the site.
 * @throws Error if the prediction of a chapter cannot be played in a browser.
 */
export const writePlayground = async (folder: string, pages: readonly Page[]): Promise<void> => {
  const files = {
    'index.html': await villageFile(),
    ...(await predictionFiles(pages)),
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
  }
};
