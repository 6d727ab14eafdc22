/**
 * Builds the book: the kit's Markdown pages as HTML files, which work in a browser without a network.
 * `npm run lab read` writes the plain book. `npm run docs` builds the site, which adds the workbench (the labs in a
 * browser), the playground and the API pages.
 *
 *   contents.ts   lists the pages, in order
 *   markdown.ts   turns their text into HTML;  links.ts   resolves its links;  glossary.ts   marks its terms
 *   exercises.ts  makes a sheet of questions for each week;  chapter.ts   finds the questions in a chapter
 *   layout.ts     the header and the navigation;  front.ts   the first page;  embed.ts   a page with a program
 *   page/         the code that runs in the browser: search, definitions, diagrams, printing and the style
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { allLabs } from '#labs/catalog.ts';
import { bundlePage, escaped } from '#reference/picture/document.ts';
import { GLOSSARY, labelOf, type Page, type Part } from './contents.ts';
import { withExercises } from './exercises.ts';
import { frontSheet, type FrontAdditions } from './front.ts';
import { createTermMarker, termsOf, type Term, type TermMarker } from './glossary.ts';
import { documentOf, textSheet, type Sheet } from './layout.ts';
import { createLinks, type Links } from './links.ts';
import { htmlOf, sectionsOf, type Section } from './markdown.ts';
import type { Entry } from './page/ranking.ts';

export interface ApiPage extends Page {
  /** The title of a module's group. The contents beside the page list all modules of that group. */
  readonly group?: string;
}

/** What the site adds to the book. */
export interface Additions extends FrontAdditions {
  /** Pages that the contents do not list. A search shows them after all others. */
  readonly api?: readonly ApiPage[];
  /** Diagrams as SVG, by their mermaid code. */
  readonly drawings?: ReadonlyMap<string, string>;
  /** The addresses of pages that the site makes itself, by the path of their source. */
  readonly elsewhere?: ReadonlyMap<string, string> | undefined;
  /** Extra HTML pages. Each of them gets a link in the header. */
  readonly sheets?: readonly Sheet[];
}

/** The content of each file, by its path. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

export interface Book {
  readonly files: Files;
  /** The links that are shown as text, because this kit lacks their files. */
  readonly broken: readonly string[];
}

/** Turns the terms in a page's HTML into links to the glossary, and appends their definitions as hidden elements. */
export const withDefinitions = (
  { path, url }: Page,
  html: string,
  markTerms: TermMarker,
  links: Links,
): string => {
  const hrefOf = (target: string) => links.follow({ path: GLOSSARY, url }, target);
  const used = new Set<Term>();
  const text = markTerms({ path, html }, (words, term) => {
    used.add(term);
    return `<a class="term" href="${hrefOf(`#${term.id}`)}" aria-describedby="term:${term.id}">${words}</a>`;
  });
  const definitionOf = ({ id, heading, definition }: Term): string =>
    `<div class="definition" id="term:${id}" role="tooltip" hidden>
<b>${escaped(heading)}</b> ${htmlOf(definition, { hrefOf })}</div>`;
  return text + [...used].map(definitionOf).join('\n');
};

const entriesOf = (page: Page, sections: readonly Section[], terms: readonly Term[]): Entry[] =>
  sections.map(({ level, id, title, text }) => {
    const anchor = level === 1 ? '' : `#${id}`;
    const explains = terms
      .filter((term) => term.path === page.path && term.anchor === anchor)
      .map(({ word }) => word);
    return { url: page.url + anchor, page: page.title, title, text, explains };
  });

/** Returns the group of an API page, with all its pages. Only the page of a module has a group. */
const groupOf = (page: Page, api: readonly ApiPage[]): Part | undefined => {
  const title = api.find((each) => each === page)?.group;
  return title ? { title, pages: api.filter(({ group }) => group === title) } : undefined;
};

const SEARCH = `<h1>Search</h1><noscript><p>The search needs scripts.</p></noscript>
<div id="_results"></div><script src="search-index.js"></script>`;

/** Returns the mermaid script for a browser, with its licence. */
export const mermaidScript = (): string => {
  const ofMermaid = (file: string): string =>
    readFileSync(createRequire(import.meta.url).resolve(`@mermaid-js/tiny/${file}`), 'utf8');
  return `/* ${ofMermaid('LICENSE')} */\n${ofMermaid('dist/mermaid.tiny.js')}`;
};

/** The scripts and the style of all pages. */
const assets = async (): Promise<Files> => {
  const { script, style } = await bundlePage(
    fileURLToPath(new URL('page/main.ts', import.meta.url)),
  );
  return { 'book.js': script, 'book.css': style, 'mermaid.js': mermaidScript() };
};

/**
 * Builds all files of the book in memory.
 *
 * @param root The folder of the kit.
 */
export const makeBook = async (
  root: string,
  contents: readonly Part[],
  { api = [], drawings, elsewhere, sheets: added = [], ...front }: Additions = {},
): Promise<Book> => {
  const { parts, ...exercises } = withExercises(contents);
  const listed = parts.flatMap(({ pages }) => pages);
  const links = createLinks(root, [...listed, ...exercises.pages, ...api], elsewhere);
  const terms = listed.filter(({ path }) => path === GLOSSARY).flatMap(termsOf);
  const markTerms = createTermMarker(terms);
  const index = { book: [] as Entry[], api: [] as Entry[] };
  const search = textSheet(parts, { title: 'Search', url: 'search.html' }, SEARCH);
  const sheets = [frontSheet(listed, allLabs(), front), search, ...added];

  // The loop also reaches the pages that its own links add.
  for (const page of links.pages.values()) {
    const html = htmlOf(page.text, { hrefOf: (...link) => links.follow(page, ...link), drawings });
    const sections = sectionsOf(html);
    const kind = api.includes(page) ? 'api' : listed.includes(page) ? 'book' : undefined;
    if (kind) index[kind].push(...entriesOf(page, sections, terms));
    const hasTerms = kind === 'book' && page.path !== GLOSSARY;
    const text = hasTerms ? withDefinitions(page, html, markTerms, links) : html;
    const group = groupOf(page, api);
    // The page of a module has its exports on the third level.
    const outline = sections.filter(({ level }) => level === (group ? 3 : 2));
    sheets.push(textSheet(parts, page, text, outline, group));
  }

  const ofParts = parts.map((part) => ({ title: labelOf(part), url: part.pages[0]!.url }));
  // The tabs for learners come first: the chapters, and what the site adds.
  const tabs = [...ofParts.slice(0, 1), ...added, ...ofParts.slice(1)];
  const files = {
    ...Object.fromEntries([...links.copies].map((path) => [path, readFileSync(join(root, path))])),
    ...Object.fromEntries(sheets.map((sheet) => [sheet.url, documentOf(sheet, tabs)])),
    ...(await assets()),
    // The index is a script, because a page that is opened as a file may not fetch data.
    'search-index.js': `const searchIndex = ${JSON.stringify(index)};\n`,
  };
  return { files, broken: [...exercises.broken, ...links.broken] };
};

/** Writes the files into the folder, and makes the folders that are missing. */
export const writeFiles = (folder: string, files: Files): void => {
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
};
