/**
 * The pages of the site, in the order in which they are read. The plan of the course and the first page of the manual
 * give that order by their tables.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path/posix';

export interface Page {
  /** From the root of the kit. */
  readonly path: string;
  readonly text: string;
  /** Its first heading, without a subtitle. */
  readonly title: string;
  /** From the root of the site. */
  readonly url: string;
}

export interface Part {
  readonly title: string;
  readonly pages: readonly Page[];
}

/** The pages of the playground, from the root of the site. */
export const PLAYGROUND = {
  Village: 'playground/index.html',
  Predictions: 'playground/predictions.html',
};

/** The paths, from the root of the kit, of the files that a text links to. */
export const linksOf = ({ path, text }: Pick<Page, 'path' | 'text'>): string[] =>
  [...text.matchAll(/\]\(([^:)#]+)(?:#[^)]*)?\)/g)].map(([, to = '']) => join(dirname(path), to));

/** A page, and then the pages that its tables link to. */
const withItsTable = (path: string): string[] => {
  const rows = readFileSync(path, 'utf8').match(/^\| \[.*$/gm) ?? [];
  return [path, ...linksOf({ path, text: rows.join('\n') })];
};

/** `modules/manual/storage.md` is `storage`, and `labs/README.md` is `labs`. */
const nameOf = (path: string): string =>
  /([^/]+?)(?:\/README)?\.md$/
    .exec(path)![1]!
    .toLowerCase()
    .replace(/^modules$/, 'plan');

/** A class's kit lacks the pages for teachers. */
const partOf = (title: string, paths: readonly string[]): Part => ({
  title,
  pages: paths.filter(existsSync).map((path) => {
    const text = readFileSync(path, 'utf8');
    const heading = path === 'README.md' ? 'About the kit' : /^# (.+?)(?: — |$)/m.exec(text)![1]!;
    return { path, text, title: heading, url: `${title.toLowerCase()}/${nameOf(path)}.html` };
  }),
});

export const readContents = (): readonly Part[] =>
  [
    partOf('Course', [
      ...withItsTable('modules/README.md'),
      'reference/README.md',
      'modules/gossip-without-consensus.md',
      'modules/glossary.md',
    ]),
    partOf('Teaching', ['modules/teaching.md', 'labs/README.md']),
    partOf('Manual', ['README.md', ...withItsTable('manual.md')]),
    partOf('API', ['reference/library/README.md']),
  ].filter(({ pages }) => pages.length > 0);

/** The first page of the site, as Markdown: the introduction of the README, and the contents. */
export const frontPage = (parts: readonly Part[]): string => {
  const [introduction] = readFileSync('README.md', 'utf8').split(/^## /m);
  const itemOf = ({ title, url }: Page): string =>
    `${/^Lab \d/.test(title) ? '  ' : ''}- [${title}](${url})`;
  const urlOf = (path: string): string =>
    parts.flatMap(({ pages }) => pages).find((page) => page.path === path)!.url;
  return [
    introduction,
    `**[Try it in your browser](${PLAYGROUND.Village})**, with nothing to install: cut a village of five nodes in two,`,
    `and see how they agree again. Or [predict what a program does](${PLAYGROUND.Predictions}), and then run it.\n`,
    `[Get the kit](${urlOf('README.md')}), and begin with [chapter 01](${urlOf('modules/01-environment.md')}).`,
    ...parts.map(({ title, pages }) => `\n## ${title}\n\n${pages.map(itemOf).join('\n')}`),
    '- [All modules](modules.html): the library, the interface of each layer, and the node',
  ].join('\n');
};
