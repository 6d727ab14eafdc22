/**
 * Lists the pages of the book (the kit's Markdown as HTML) in reading order. The order comes from the tables in the
 * plan of the course and on the first page of the manual.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { allLabs, type Lab } from '#labs/catalog.ts';

export interface Page {
  /** The page's file, as a path from the root of the kit. The page's links are relative to this path. */
  readonly path: string;
  /** The text of the page, as Markdown. */
  readonly text: string;
  /** The page's first heading, without a subtitle. A chapter's title names its lab: `Network and Gossip (lab 07)`. */
  readonly title: string;
  /** The address of the page, relative to the root of the book. */
  readonly url: string;
}

export interface Part {
  /** The title of the part. In lower case, it is also the name of the folder with the part's pages. */
  readonly title: string;
  readonly pages: readonly Page[];
}

const LABELS = new Map([
  ['Course', 'Chapters'],
  ['Teaching', 'For teachers'],
]);

/** The name that a reader sees. It can change while the URLs of the part stay. */
export const labelOf = ({ title }: Part): string => LABELS.get(title) ?? title;

export const GLOSSARY = 'modules/glossary.md';
export const TEACHING = 'modules/teaching.md';

/** The text of a file of the kit, with the line ends of Unix and without a byte order mark. */
export const readText = (root: string, path: string): string =>
  new TextDecoder().decode(readFileSync(join(root, path))).replaceAll('\r\n', '\n');

/** The paths, from the root of the kit, of the files that a text links to. */
export const linksOf = ({ path, text }: Pick<Page, 'path' | 'text'>): string[] =>
  [...text.matchAll(/\]\(([^:)#]+)(?:#[^)]*)?\)/g)].map(([, to = '']) =>
    posix.join(posix.dirname(path), to),
  );

/** The link from one file of the book to another. It is relative, so that the book works in any folder. */
export const hrefFrom = (from: string, to: string): string =>
  '../'.repeat(from.split('/').length - 1) + to;

/** `modules/manual/storage.md` is `storage`, `labs/README.md` is `labs`, and `labs/LAB/more.md` is `LAB-more`. */
const nameOf = (path: string): string =>
  posix
    .basename(path.replace(/(?:\/README)?\.md$/, '').replace(/^(labs\/[^/]+)\//, '$1-'))
    .toLowerCase()
    .replace(/^modules$/, 'plan');

const titleOf = (path: string, text: string): string =>
  path === 'README.md' ? 'About the kit' : (/^# (.+?)(?: — |$)/m.exec(text)?.[1] ?? nameOf(path));

/** The title of a chapter, for a place where its lab is named anyway. */
export const withoutLab = (title: string): string => title.replace(/ \(lab \d+\)$/, '');

/** The title of a lab's chapter; undefined if this kit lacks the file. */
export const chapterTitleOf = (root: string, { chapter }: Lab): string | undefined =>
  existsSync(join(root, chapter))
    ? withoutLab(titleOf(chapter, readText(root, chapter)))
    : undefined;

/**
 * Reads the parts of the book. Pages that this kit lacks are left out: the kit that a class gets has no pages for
 * teachers.
 */
export const readContents = (root: string): readonly Part[] => {
  const withItsTable = (path: string): string[] => {
    const rows = readText(root, path).match(/^\| \[.*$/gm) ?? [];
    return [path, ...linksOf({ path, text: rows.join('\n') })];
  };
  /** The other pages in a lab's folder follow its first page. */
  const withItsSiblings = (path: string): string[] => {
    if (!/^labs\/[^/]+\/README\.md$/.test(path)) return [path];
    const folder = posix.dirname(path);
    const names = readdirSync(join(root, folder)).filter((name) => name.endsWith('.md'));
    return [path, ...names.sort().map((name) => `${folder}/${name}`)];
  };
  const isThere = (path: string): boolean => existsSync(join(root, path));
  const partOf = (title: string, paths: readonly string[]): Part => ({
    title,
    pages: [...new Set(paths.filter(isThere).flatMap(withItsSiblings))].map((path) => {
      const text = readText(root, path);
      const url = `${title.toLowerCase()}/${nameOf(path)}.html`;
      return { path, text, title: titleOf(path, text), url };
    }),
  });
  return [
    partOf('Course', [
      ...withItsTable('modules/README.md'),
      // A teacher's own lab need not be in the plan.
      ...allLabs().flatMap(({ chapter, name }) => [chapter, `labs/${name}/README.md`]),
      'labs/marks.md',
      'reference/README.md',
      'modules/gossip-without-consensus.md',
      GLOSSARY,
    ]),
    partOf('Teaching', [TEACHING, 'labs/README.md']),
    partOf('Manual', [...withItsTable('manual.md'), 'README.md']),
    partOf('API', ['reference/library/README.md']),
  ].filter(({ pages }) => pages.length > 0);
};
