/**
 * Writes the site into `site/`: the book of `labs/harness/book/`, with `labs/workbench/`, the playground, the
 * decks and the API.
 *
 *   diagrams.ts   the diagrams, drawn by mermaid-cli
 *   api.ts        the pages of the API, written by typedoc;  headers.ts and module-list.ts   their list
 *   playground/   the pages in which the kit's code runs
 *   lectures/     the decks of `modules/lectures/`
 *   site.ts       puts them together, and checks the links
 *
 * The heavy packages are installed in this folder, so that `npm ci` at the root does not install them. The build fails
 * if a diagram or a slide is wrong, if a link is broken, or if an export has no comment.
 */
import { rmSync } from 'node:fs';
import { writeFiles } from '../labs/harness/book/book.ts';
import { readContents } from '../labs/harness/book/contents.ts';
import { readApi } from './api.ts';
import { blocksOf, draw, openBrowser } from './diagrams.ts';
import { misfitsIn } from './lectures/fit.ts';
import { makeLectures, readDecks } from './lectures/lectures.ts';
import { withPredictionLinks } from './playground/build.ts';
import { say } from './say.ts';
import { makeSite } from './site.ts';
import { makeWorkbench } from '../labs/workbench/workbench.ts';
import { ROOT } from '../reference/start/bundle.mjs';

process.chdir(ROOT);

const pages = readContents(ROOT).flatMap((part) => part.pages);
const lectures = await makeLectures(readDecks(pages));
const browser = await openBrowser();
const drawings = browser ? await draw(browser, pages) : new Map<string, string>();
const misfits = browser ? await misfitsIn(browser, lectures) : [];
await browser?.close();
const api = await readApi(pages);
const workbench = await makeWorkbench({ pages: withPredictionLinks(pages), drawings });
const { files, broken } = await makeSite(api.pages, drawings, workbench, lectures);
rmSync('site', { recursive: true, force: true });
writeFiles('site', files);

for (const reason of workbench.leftOut) say(reason);
for (const link of broken) say(`broken link in ${link}`);
const ofSlides = [...lectures.flatMap(({ problems }) => problems), ...misfits];
for (const problem of ofSlides) say(problem);
for (const name of api.undocumented) say(`no comment on ${name}`);
const blocks = new Set(pages.flatMap(blocksOf).map(({ block }) => block)).size;
// CI has installed a browser; elsewhere one may be missing.
const undrawn = process.env['CI'] === undefined ? 0 : blocks - drawings.size;
const brokenCount = broken.length + api.brokenCount;
if (brokenCount + api.undocumented.length + undrawn + ofSlides.length > 0) process.exitCode = 1;

const written = Object.keys(files).filter((name) => name.endsWith('.html')).length;
say(
  `${written} pages, ${drawings.size} of ${blocks} diagrams drawn, ${ofSlides.length} faults on slides, ` +
    `${brokenCount} broken links, ${api.undocumented.length} undocumented exports: site/index.html`,
);
