/** Groups the modules of the API by the map in `reference/README.md`, and writes the page "All modules". */
import type { ApiPage } from '../labs/harness/book/book.ts';
import type { Page } from '../labs/harness/book/contents.ts';

export interface Module extends Page {
  /** One line of Markdown. */
  readonly summary: string;
}

interface Group {
  readonly title: string;
  /** The description is Markdown. */
  readonly description: string;
  /** Its folders with a final slash, and its files, from the root of the kit. */
  readonly paths: readonly string[];
}

/** A row has the names of folders or files, and then their description. */
const ROW = /^ {6}((?:[\w-]+(?:\/|\.ts) +)+)(\S.*)$/gm;

const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** @throws Error if the page has no map. */
const groupsOnMap = (readme: string): Group[] => {
  const [, map = ''] = readme.split(/^## The map$/m);
  const groups = [...map.matchAll(ROW)].map(([, column = '', description = '']) => {
    const names = column.trim().split(/ +/);
    return {
      title: names.join(' and '),
      description: `${capitalized(description)}.`,
      paths: names.map((name) => `reference/${name}`),
    };
  });
  if (groups.length === 0) throw new Error('reference/README.md has no rows under "## The map"');
  return groups;
};

const isIn = ({ paths }: Group, { path }: Module): boolean =>
  paths.some((each) => path.replace(/\.md$/, '.ts').startsWith(each));

/** A module that is not on the map is listed under its folder at the root of the kit. */
const groupOutside = (folder: string): Group => ({
  title: folder,
  description: 'These files are outside of the reference. A page of the book links to each.',
  paths: [folder],
});

/** The header of a file of the library begins with the module's name, which the row already shows. */
const rowOf = ({ title, path, summary }: Module): string => {
  const name = `\`${title}\`: `;
  const text = summary.startsWith(name) ? capitalized(summary.slice(name.length)) : summary;
  return `| [${title}](${path}) | ${text.replaceAll('|', '\\|')} |`;
};

/**
 * The list of the modules, and then their pages in its order, each with its group. An empty group is left out.
 * @param readme The text of `reference/README.md`.
 */
export const withList = (modules: readonly Module[], readme: string): ApiPage[] => {
  const onMap = groupsOnMap(readme);
  const sorted = modules.toSorted((a, b) => (a.title < b.title ? -1 : 1));
  const outside = sorted.filter((module) => !onMap.some((group) => isIn(group, module)));
  const folders = new Set(outside.map(({ path }) => path.replace(/\/.*/, '/')));
  const groups = [...onMap, ...[...folders].map(groupOutside)]
    .map((group) => ({ ...group, members: sorted.filter((module) => isIn(group, module)) }))
    .filter(({ members }) => members.length > 0);

  const sections = groups.map(
    ({ title, description, members }) =>
      `## ${title}\n\n${description}\n\n| | |\n| --- | --- |\n${members.map(rowOf).join('\n')}`,
  );
  const title = 'All modules';
  const opening = `The groups follow [the map of the reference](reference/README.md#the-map). Your own programs import
from [the library](reference/library/README.md).`;
  const text = [`# ${title}`, opening, ...sections].join('\n\n');
  return [
    { path: 'modules.md', title, url: 'api/modules.html', text },
    ...groups.flatMap(({ title: group, members }) => members.map((page) => ({ ...page, group }))),
  ];
};
