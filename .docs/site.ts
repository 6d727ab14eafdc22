/** Puts the parts of the site together. It needs only the packages of the root, so tests can import it. */
import { posix } from 'node:path';
import { makeBook, type ApiPage, type Book, type Files } from '../labs/harness/book/book.ts';
import { readContents } from '../labs/harness/book/contents.ts';
import type { Workbench } from '../labs/workbench/workbench.ts';
import { ROOT } from '../reference/start/bundle.mjs';
import type { Lecture } from './lectures/lectures.ts';
import { makePlayground, withPredictionLinks } from './playground/build.ts';

/** Each link to a file or a heading that the site lacks, as `PAGE: TARGET`. */
export const lostTargets = (files: Files): string[] => {
  const documents = Object.keys(files).filter((url) => url.endsWith('.html'));
  const valuesIn = (url: string, pattern: RegExp): string[] =>
    String(files[url])
      .replaceAll(/<script>.*?<\/script>/gs, '')
      .match(pattern) ?? [];
  const ids = new Map(documents.map((url) => [url, new Set(valuesIn(url, /(?<= id=")[^"]+/g))]));
  const isThere = (from: string, href: string): boolean => {
    const [file, id] = decodeURI(href).split('#');
    const url = file ? posix.join(posix.dirname(from), file) : from;
    // The scripts of the playground and the workbench read the fragment themselves.
    return (
      url in files &&
      (!id || /^(?:playground|workbench)\//.test(url) || ids.get(url)?.has(id) === true)
    );
  };
  return documents.flatMap((url) =>
    valuesIn(url, /(?<= href=")[^":]+(?=")/g)
      .filter((href) => !isThere(url, href))
      .map((href) => `${url}: ${href}`),
  );
};

/**
 * @param api The list of the modules, and then a page for each.
 * @param drawings Diagrams as SVG, by their mermaid code.
 */
export const makeSite = async (
  api: readonly ApiPage[] = [],
  drawings: ReadonlyMap<string, string> = new Map(),
  workbench?: Workbench,
  lectures: readonly Lecture[] = [],
): Promise<Book> => {
  const contents = readContents(ROOT);
  const playground = await makePlayground(contents.flatMap(({ pages }) => pages));
  const parts = contents.map(({ title, pages }) => ({
    title,
    pages:
      title === 'API'
        ? [...pages, ...api.slice(0, 1)]
        : withPredictionLinks(pages).map((page) => workbench?.withLink(page) ?? page),
  }));
  const book = await makeBook(ROOT, parts, {
    api,
    drawings,
    elsewhere: new Map(lectures.map(({ path, url }) => [path, url])),
    showpiece: playground.showpiece,
    entrance: workbench?.entrance,
    labUrls: workbench?.labUrls,
    sheets: [...(workbench ? [workbench.sheet] : []), ...playground.sheets],
  });
  const decks = Object.fromEntries(lectures.map(({ url, html }) => [url, html]));
  const files = { ...book.files, ...playground.files, ...workbench?.files, ...decks };
  return { files, broken: [...book.broken, ...lostTargets(files)] };
};
