/**
 * Builds the HTML around the text of a page of the book: the header, the contents, and the links to the previous and
 * the next page.
 */
import { escaped } from '#reference/picture/document.ts';
import { hrefFrom, labelOf, withoutLab, type Page, type Part } from './contents.ts';
import type { Section } from './markdown.ts';

/** A file of the book, as a link names it. */
export type Place = Pick<Page, 'title' | 'url'>;

/** An HTML file of the book, with the content below its header. */
export interface Sheet extends Place {
  /**
   * The HTML below the header. Its `main` element has the id `_main`. The underscore keeps such ids apart from those of
   * headings.
   */
  readonly body: string;
  /** The page's Content Security Policy. */
  readonly policy?: string;
}

const linkTo = ({ title, url }: Place, from: string, isCurrent = url === from): string =>
  `<a href="${escaped(hrefFrom(from, url))}"${isCurrent ? ' aria-current="true"' : ''}>${escaped(title)}</a>`;

/** Lists the pages of a part, with the sections of the page at `from`. A lab is listed below its chapter. */
const listOf = (
  pages: readonly Place[],
  from: string,
  sections: readonly Section[] = [],
): string => {
  const inside = sections.map(({ id, title }) => `<li><a href="#${id}">${escaped(title)}</a>`);
  const items = pages.map((page) => {
    const below = page.url === from && inside.length > 0 ? `<ul>${inside.join('')}</ul>` : '';
    return `<li${page.url.startsWith('course/lab-') ? ' class="lab"' : ''}>${linkTo({ ...page, title: withoutLab(page.title) }, from)}${below}`;
  });
  return `<ul>${items.join('\n')}</ul>`;
};

/**
 * Builds the table of contents beside the text. In a narrow window, a button opens it. It always lists the current
 * page.
 */
const contentsOf = (
  parts: readonly Part[],
  page: Place,
  sections: readonly Section[],
  group?: Part,
): string => {
  const folded = (title: string, places: readonly Place[], isOpen: boolean): string =>
    `<details${isOpen ? ' open' : ''}><summary>${escaped(title)}</summary>
${listOf(places, page.url, sections)}</details>`;
  const lists = parts.map((part) => {
    const { title, pages } = part;
    const isHere = page.url.startsWith(`${title.toLowerCase()}/`);
    return folded(labelOf(part), isHere && !group ? [...new Set([...pages, page])] : pages, isHere);
  });
  if (group) lists.push(folded(group.title, group.pages, true));
  return `<nav class="contents" aria-label="Contents"><button popovertarget="_contents">Contents</button>
<div id="_contents" popover><button popovertarget="_contents">Close</button>${lists.join('\n')}</div></nav>`;
};

const neighboursOf = (parts: readonly Part[], from: string): string => {
  const pages = parts.flatMap((part) => part.pages);
  const place = pages.findIndex(({ url }) => url === from);
  if (place === -1) return '';
  const link = (rel: string, label: string, page: Page | undefined): string =>
    page
      ? `<a rel="${rel}" href="${escaped(hrefFrom(from, page.url))}"><small>${label}</small> ${escaped(page.title)}</a>`
      : '';
  return `<nav class="neighbours" aria-label="Previous and next">
${link('prev', 'Previous', pages[place - 1])}${link('next', 'Next', pages[place + 1])}</nav>`;
};

/**
 * Builds a page for reading. A source file gets no table of contents beside it, because it has long lines.
 * @param group The page and its siblings, if no part lists them. The contents show them below the parts.
 */
export const textSheet = (
  parts: readonly Part[],
  page: Place,
  html: string,
  sections: readonly Section[] = [],
  group?: Part,
): Sheet => ({
  ...page,
  body: `<div class="book">${page.url.startsWith('source/') ? '' : contentsOf(parts, page, sections, group)}
<main id="_main"><article>${html}</article>${neighboursOf(parts, page.url)}</main></div>`,
});

/** Returns a complete HTML document. The header has a link to each of `tabs`. */
export const documentOf = ({ title, url, body, policy }: Sheet, tabs: readonly Place[]): string => {
  const root = hrefFrom(url, '');
  const [folder] = url.split('/');
  const current =
    tabs.find((tab) => tab.url === url) ?? tabs.find((tab) => tab.url.startsWith(`${folder}/`));
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
${policy ? `<meta http-equiv="Content-Security-Policy" content="${policy}">\n` : ''}<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escaped(title)} | Murmuration</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${root}book.css">
<script defer src="${root}book.js"></script>
<header class="site">
<a class="skip button" href="#_main">Skip to the text</a>
<a class="name" href="${root}index.html">Murmuration</a>
<nav aria-label="Parts">${tabs.map((tab) => linkTo(tab, url, tab === current)).join('\n')}</nav>
<form role="search" action="${root}search.html"><input type="search" name="q" placeholder="Search" aria-label="Search" autocomplete="off"></form>
</header>
${body}
</html>
`;
};
