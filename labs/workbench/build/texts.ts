/** Turns a lab's pages and its chapter into HTML for the workbench. Links among them stay in the workbench. */
import type { Lab } from '../../catalog.ts';
import { withDefinitions } from '../../harness/book/book.ts';
import { GLOSSARY, hrefFrom, type Page } from '../../harness/book/contents.ts';
import { createTermMarker, termsOf } from '../../harness/book/glossary.ts';
import { createLinks } from '../../harness/book/links.ts';
import { htmlOf, idOf, type Surroundings } from '../../harness/book/markdown.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import { CHAPTER_ID } from '../data.ts';

/** All labs share one page, because Firefox gives each page that is opened as a file its own storage. */
export const WORKBENCH = 'workbench/index.html';

export interface LabTexts {
  /** All pages in the lab's folder, as one text. */
  readonly lab: string;
  readonly chapter: string | undefined;
  /** The definitions of the terms in both, each once. */
  readonly definitions: string;
}

export const pageOf = ({ name }: Pick<Lab, 'name'>): string => `labs/${name}/README.md`;

/** @param pages The pages of the book. */
export const textsOf = (
  lab: Lab,
  pages: readonly Page[],
  drawings?: Surroundings['drawings'],
): LabTexts => {
  const own = pages.filter(({ path }) => path.startsWith(`labs/${lab.name}/`));
  const chapter = pages.find((page) => page.path === lab.chapter && !own.includes(page));
  const links = createLinks(ROOT, pages);
  const markTerms = createTermMarker(
    pages.filter(({ path }) => path === GLOSSARY).flatMap(termsOf),
  );
  const definitions = new Set<string>();

  const inWorkbench = (href: string | undefined): string | undefined => {
    const [file, id] = href?.split('#') ?? [];
    const isLinked = ({ url }: Page): boolean => hrefFrom(WORKBENCH, url) === file;
    if (chapter && isLinked(chapter)) return `#${CHAPTER_ID}${id ?? ''}`;
    const linked = own.find(isLinked);
    return linked ? `#${id ?? idOf(linked.title)}` : href;
  };
  const render = (path: string, text: string): string => {
    const page = { path, url: WORKBENCH, title: lab.title, text };
    const html = htmlOf(text, {
      hrefOf: (...link) => inWorkbench(links.follow(page, ...link)),
      drawings,
    });
    const marked = withDefinitions(page, html, markTerms, links);
    const [body = '', ...used] = marked.split(/\n?(?=<div class="definition")/);
    for (const definition of used) definitions.add(definition);
    return body;
  };

  return {
    lab: render(pageOf(lab), own.map(({ text }) => text).join('\n')),
    chapter:
      chapter && render(chapter.path, chapter.text).replaceAll(/(?<=<h\d id=")/g, CHAPTER_ID),
    definitions: [...definitions].join(''),
  };
};
