/**
 * Makes the lecture decks of the site, one from each Markdown file in `modules/lectures/`.
 *
 *   deck.ts       reads a file into slides;  references.ts   finds the parts of chapters that it names
 *   document.ts   writes the slides as one HTML file
 *   page/         runs in the browser: reveal.js, the figures, the runs and the style
 *   fit.ts        finds the slides that a hall cannot read
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mermaidScript } from '../../labs/harness/book/book.ts';
import type { Page } from '../../labs/harness/book/contents.ts';
import { decodeText } from '../../reference/host/text-encoding.ts';
import { bundlePage, type PageBundle } from '../../reference/picture/document.ts';
import { ROOT } from '../../reference/start/bundle.mjs';
import { readDeck, type Deck } from './deck.ts';
import { documentOf, type DeckFile } from './document.ts';

const FOLDER = 'modules/lectures';

/** A deck with its file in the site. */
export interface Lecture extends Deck, DeckFile {
  readonly url: string;
}

/** The decks of the kit. That of a class has none. */
export const readDecks = (pages: readonly Page[]): Deck[] =>
  (existsSync(join(ROOT, FOLDER)) ? readdirSync(join(ROOT, FOLDER)) : [])
    .filter((name) => /^[^.].*\.md$/i.test(name))
    .sort()
    .map((name) => {
      const text = decodeText(readFileSync(join(ROOT, FOLDER, name)));
      return readDeck(`${FOLDER}/${name}`, text, pages);
    });

const bundleOfDecks = async (): Promise<PageBundle> => {
  const { script, style } = await bundlePage(join(import.meta.dirname, 'page/main.ts'));
  const licence = readFileSync(join(ROOT, '.docs/node_modules/reveal.js/LICENSE'), 'utf8');
  return { script: `${mermaidScript()}\n/* reveal.js: ${licence} */\n${script}`, style };
};

export const makeLectures = async (decks: readonly Deck[]): Promise<Lecture[]> => {
  const bundle = await bundleOfDecks();
  return Promise.all(
    decks.map(async (deck) => {
      const { html, problems } = await documentOf(deck, bundle);
      const url = deck.path.replace(/^modules\/(.*)\.md$/i, '$1.html');
      return { ...deck, url, html, problems: [...deck.problems, ...problems] };
    }),
  );
};
