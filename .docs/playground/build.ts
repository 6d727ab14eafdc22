/**
 * Makes the playground: the parts of the site in which the kit's own code runs. They work as files, without a network.
 *
 *   worker-script.ts, stand-ins/   code for Node.js, bundled for a browser
 *   village/                       five simulated nodes in a worker, drawn by the live page
 *   predictions/                   the predictions of the chapters
 *
 * This folder needs only the packages of the root, so that tests can import it. Paths to the kit are relative,
 * because `.docs/package.json` hides names like `#reference`.
 */
import { join } from 'node:path';
import type { Files } from '../../labs/harness/book/book.ts';
import { hrefFrom, type Page } from '../../labs/harness/book/contents.ts';
import type { Sheet } from '../../labs/harness/book/layout.ts';
import { bundlePage } from '../../reference/picture/document.ts';
import { predictionOf, programFiles } from './predictions/files.ts';
import { HEADING, sectionOf } from './predictions/section.ts';
import { workerScript } from './worker-script.ts';

export interface Playground {
  /** HTML for the first page of the site. */
  readonly village: string;
  readonly predictions: Sheet;
  readonly files: Files;
}

const PREDICTIONS = 'playground/predictions.html';

/** Teachers have links to the village at `playground/`. */
const TO_THE_VILLAGE = `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta http-equiv="refresh" content="0; url=../index.html">
<title>Murmuration</title><a href="../index.html">The village</a></html>
`;

/** HTML with the script that begins at `entry`. It draws into the element `page`, and finds JSON in the element `data`. */
const embedded = async (entry: string, data: unknown): Promise<string> => {
  const { script, style } = await bundlePage(join(import.meta.dirname, entry));
  // No text of the data may end its element.
  const json = JSON.stringify(data).replaceAll('<', '\\u003c');
  return `<style>${style}</style>
<noscript><p>The playground needs scripts. The chapters work without them.</p></noscript>
<div id="page"></div>
<script type="application/json" id="data">${json}</script>
<script>${script}</script>`;
};

/** A chapter with a link to its prediction. Any other page stays as it is. */
export const withPlayLink = (page: Page): Page => {
  const section = sectionOf(page);
  if (!section) return page;
  const href = `${hrefFrom(page.url, PREDICTIONS)}#${section.number}`;
  const link = `<a class="button" href="${href}">Play this prediction in your browser</a>`;
  return { ...page, text: page.text.replace(HEADING, `$&\n${link}\n`) };
};

/**
 * @param pages The pages of the book.
 * @throws Error if the prediction of a chapter cannot be played in a browser.
 */
export const makePlayground = async (pages: readonly Page[]): Promise<Playground> => {
  const sections = pages.flatMap((page) => sectionOf(page) ?? []);
  const worker = await workerScript(join(import.meta.dirname, 'village/worker.ts'));
  const body = await embedded('predictions/page/main.tsx', sections.map(predictionOf));
  return {
    village: await embedded('village/main.tsx', worker),
    predictions: { title: 'Predictions', url: PREDICTIONS, body },
    files: { 'playground/index.html': TO_THE_VILLAGE, ...(await programFiles(sections)) },
  };
};
