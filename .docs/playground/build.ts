/**
 * Makes the playground: the parts of the site in which the kit's own code runs. They work as files, without a network.
 *
 *   ask-worker.ts, answer-page.ts  how a page and its simulation talk
 *   ledgers/                       the first page: gossip, a quorum and Raft side by side
 *   village/                       five simulated nodes in a worker, drawn by the live page
 *   predictions/                   the predictions of the chapters
 *
 * This folder needs only the packages of the root, so that tests can import it. Paths to the kit are relative,
 * because `.docs/package.json` hides names like `#reference`.
 */
import { join } from 'node:path';
import type { Files } from '../../labs/harness/book/book.ts';
import { hrefFrom, type Page } from '../../labs/harness/book/contents.ts';
import { embed } from '../../labs/harness/book/embed.ts';
import type { Sheet } from '../../labs/harness/book/layout.ts';
import { workerScript } from '../../labs/workbench/build/worker-script.ts';
import { bundlePage } from '../../reference/picture/document.ts';
import { INTRODUCTION } from './ledgers/introduction.ts';
import { predictionOf, programFiles } from './predictions/files.ts';
import { sectionsIn, type Section } from './predictions/section.ts';

export interface Playground {
  /** HTML for the first page of the site. */
  readonly showpiece: string;
  readonly sheets: readonly Sheet[];
  readonly files: Files;
}

const PREDICTIONS = 'playground/predictions.html';

/** Teachers have links to `playground/`. */
const VILLAGE = 'playground/index.html';

const embedded = async (entry: string, data: unknown, whileLoading: string): Promise<string> =>
  embed(await bundlePage(join(import.meta.dirname, entry)), data, whileLoading);

/** The page of a folder, with the script of its worker as its data. */
const simulated = async (folder: string, whileLoading: string): Promise<string> =>
  embedded(
    `${folder}/main.tsx`,
    await workerScript(join(import.meta.dirname, folder, 'worker.ts')),
    whileLoading,
  );

const withLink = (page: Page, { chapter, id, heading }: Section): Page => {
  if (chapter.path !== page.path) return page;
  const href = `${hrefFrom(page.url, PREDICTIONS)}#${id}`;
  const link = `<a class="button" href="${href}">Play this prediction in your browser</a>`;
  return { ...page, text: page.text.replace(`\n## ${heading}\n`, `$&\n${link}\n`) };
};

/** Returns the pages of the book, with a link to each prediction in its chapter. */
export const withPredictionLinks = (pages: readonly Page[]): Page[] => {
  const sections = sectionsIn(pages);
  return pages.map((page) => sections.reduce(withLink, page));
};

/**
 * @param pages The pages of the book.
 * @throws Error if the prediction of a chapter cannot be played in a browser.
 */
export const makePlayground = async (pages: readonly Page[]): Promise<Playground> => {
  const sections = sectionsIn(pages);
  const body = await embedded(
    'predictions/page/main.tsx',
    sections.map(predictionOf),
    'Loading the quizzes …',
  );
  return {
    showpiece:
      INTRODUCTION + (await simulated('ledgers', 'Starting three ledgers in your browser …')),
    sheets: [
      { title: 'Quizzes', url: PREDICTIONS, body },
      {
        title: 'Live demo',
        url: VILLAGE,
        body: await simulated('village', 'Starting five nodes in your browser …'),
      },
    ],
    files: await programFiles(sections),
  };
};
