/**
 * Resolves the links in the kit's Markdown files to files of the book. A source file that a page links to gets a page
 * of its own.
 */
import { existsSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { unescape } from 'node:querystring';
import { hrefFrom, readText, type Page } from './contents.ts';

export interface Links {
  /** The pages by their paths. Following a link can add a page. */
  readonly pages: ReadonlyMap<string, Page>;
  /** The paths of pictures and other files that are copied into the book unchanged, under the same paths. */
  readonly copies: ReadonlySet<string>;
  /** Each link to a file that this kit lacks, as `PAGE: TARGET`. */
  readonly broken: readonly string[];
  /**
   * Returns the address for a link in the file `path`, which is shown at `url`. Returns undefined for a broken link,
   * and for a link to a folder.
   */
  follow(from: Pick<Page, 'path' | 'url'>, target: string, label?: string): string | undefined;
}

const IS_TEXT = /\.(?:json|md|m?[jt]sx?|ya?ml)$|^LICENSE$/;

const sourcePage = (root: string, path: string): Page => {
  const language = posix.extname(path).slice(1) || 'text';
  const source = readText(root, path);
  const text = language === 'md' ? source : `# ${path}\n\n~~~~~${language}\n${source}\n~~~~~`;
  return { path, text, title: path, url: `source/${path}.html` };
};

/**
 * If a link's label is a name in backticks, returns a URL text fragment with which the browser highlights the line that
 * declares the name.
 */
const declarationOf = (label: string, source: string): string => {
  const [, name] = /^`(\w+)`$/.exec(label) ?? [];
  if (name === undefined) return '';
  const [line] = [
    String.raw`\b(?:const|function\*?|class|interface|type) ${name}\b.*`,
    String.raw`^ +(?:async )?${name}(?:\(.*\{|: .*=>.*)$`,
  ].flatMap((pattern) => new RegExp(pattern, 'm').exec(source) ?? []);
  return line ? `#:~:text=${encodeURIComponent(line.trim()).replaceAll('-', '%2D')}` : '';
};

/** @param elsewhere The addresses of pages that are not made from `pages`, by the path of their source. */
export const createLinks = (
  root: string,
  known: readonly Page[],
  elsewhere: ReadonlyMap<string, string> = new Map(),
): Links => {
  const pages = new Map(known.map((page) => [page.path, page]));
  const copies = new Set<string>();
  const broken: string[] = [];

  const urlOf = (path: string): string | undefined => {
    if (elsewhere.has(path)) return elsewhere.get(path);
    if (pages.has(path)) return pages.get(path)!.url;
    const isFile = statSync(join(root, path), { throwIfNoEntry: false })?.isFile();
    if (path.startsWith('..') || !isFile) return undefined;
    if (IS_TEXT.test(path)) pages.set(path, sourcePage(root, path));
    else copies.add(path);
    return pages.get(path)?.url ?? path;
  };

  const follow: Links['follow'] = (from, target, label = '') => {
    if (/^\w+:/.test(target)) return target;
    const [, file = '', anchor = ''] = /^([^#]*)(.*)/.exec(target)!;
    const path = file ? posix.join(posix.dirname(from.path), unescape(file)) : from.path;
    const url = urlOf(path);
    const isBroken = url === undefined && (path.startsWith('..') || !existsSync(join(root, path)));
    if (isBroken) broken.push(`${from.path}: ${target}`);
    const place = url?.startsWith('source/') ? declarationOf(label, pages.get(path)!.text) : '';
    return url && hrefFrom(from.url, encodeURI(url)) + (anchor || place);
  };
  return { pages, copies, broken, follow };
};
