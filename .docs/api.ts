/** The API pages: which files get one, how they are named, and what introduces them. */
import { readFileSync } from 'node:fs';
import { readFile, readdir } from 'node:fs/promises';
import { Comment, ReflectionKind, type DeclarationReflection } from 'typedoc';
import { linksOf, type Page } from './contents.ts';

const CONTRACTS = 'reference/contracts';
const LIBRARY = 'reference/library';
const READING_PATH = 'reference/README.md';
export const PACKAGE = 'murmuration-kit';
/** Entry points besides the library, the contracts and the factories of the layers. */
const OTHERS = ['node/node.ts', 'layers/layers.ts', 'config.ts', 'host/host.ts', 'sim/cluster.ts'];

/** What the reference opens to others: the factories of `layers.ts`, and what the pages point at. */
export const entryPoints = async (pages: readonly Page[]): Promise<string[]> => {
  const layers = await readFile('reference/layers/layers.ts', 'utf8');
  const factories = [...layers.matchAll(/from '\.\/(.+)'/g)].map(([, path]) => `layers/${path}`);
  const linked = pages.flatMap(linksOf).filter((path) => path.endsWith('.ts'));
  const others = [...factories, ...OTHERS].map((path) => `reference/${path}`);
  const library = (await readdir(LIBRARY)).filter((name) => name.endsWith('.ts'));
  const paths = [
    ...new Set([...library.map((name) => `${LIBRARY}/${name}`), ...others, ...linked]),
  ];
  return [CONTRACTS, ...paths.filter((path) => !path.startsWith(CONTRACTS))];
};

/**
 * The first comment of a file, as Markdown, if it speaks of the whole file. Typedoc takes it for one of
 * the first import. What it draws by indenting stays as drawn.
 */
const headerOf = (source: string): string | undefined =>
  /^\/\*\*(.*?)\*\/\s*(?:import|export (?:type )?\{|\/\*\*)/s
    .exec(source)?.[1]
    ?.replace(/^ *\* ?/gm, '')
    .replace(/(?<=\n\n)(?! +(?:-|\d+\.) )(?: {2}.*(?:\n|$))+/g, '```text\n$&```\n');

/** Exports without a comment. What a module passes on is documented where it stands. */
export const undocumentedIn = (module: DeclarationReflection): string[] =>
  (module.children ?? [])
    .filter((item) => !item.kindOf(ReflectionKind.Reference))
    .filter((item) => !item.hasComment() && !item.signatures?.some((each) => each.hasComment()))
    .map(({ name }) => name);

/** The files that the reading path sends its reader to. */
export const filesToRead = (pages: readonly Page[]): ReadonlySet<string> =>
  new Set(pages.filter(({ path }) => path === READING_PATH).flatMap(linksOf));

/**
 * Gives a module the name by which readers know it, and the first comment of its file. A file to read is shown whole.
 */
export const introduce = (module: DeclarationReflection, toRead: ReadonlySet<string>): void => {
  const file = `${module.name}.ts`;
  const source = readFileSync(file, 'utf8');
  const text = toRead.has(file) ? `\`\`\`\`ts\n${source}\`\`\`\`` : headerOf(source);
  if (text !== undefined) module.comment = new Comment([{ kind: 'text', text }]);
  // Others import a file of the library by the name of the package.
  module.name = module.name.replace(`${LIBRARY}/`, `${PACKAGE}/`).replace(/^reference\//, '');
};
