/** `npm run workbench`: writes the site without its slow parts, the API and the drawn diagrams, and opens the workbench. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { writeFiles } from '../labs/harness/book/book.ts';
import { readContents } from '../labs/harness/book/contents.ts';
import { openInBrowser } from '../reference/picture/show.ts';
import { reportFailure } from '../reference/terminal/exit.ts';
import { withPredictionLinks } from './playground/build.ts';
import { say } from './say.ts';
import { makeSite } from './site.ts';
import { makeWorkbench } from '../labs/workbench/workbench.ts';
import { ROOT } from '../reference/start/bundle.mjs';

const SITE = join(ROOT, 'site');

try {
  say('Building the site ...');
  const pages = readContents(ROOT).flatMap((part) => part.pages);
  const workbench = await makeWorkbench({ pages: withPredictionLinks(pages) });
  const { files } = await makeSite([], new Map(), workbench);
  rmSync(SITE, { recursive: true, force: true });
  writeFiles(SITE, files);
  for (const reason of workbench.leftOut) say(reason);

  const page = join(SITE, workbench.sheet.url);
  await openInBrowser(page);
  say(
    `If no browser shows the workbench,\npaste this address into one:\n${pathToFileURL(page).href}`,
  );
} catch (error) {
  process.exitCode = reportFailure(error, false);
}
