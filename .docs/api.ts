/** The pages of the API. Typedoc writes them as Markdown, so that they are pages of the book like all others. */
import { mkdtempDisposable, readFile, readdir } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, posix } from 'node:path';
import {
  Application,
  Comment,
  ReflectionKind,
  type DeclarationReflection,
  type TypeDocOptions,
} from 'typedoc';
import { load, type PluginOptions } from 'typedoc-plugin-markdown';
import type { ApiPage } from '../labs/harness/book/book.ts';
import { linksOf, readText, type Page } from '../labs/harness/book/contents.ts';
import { headerOf, summaryOf } from './headers.ts';
import { withList, type Module } from './module-list.ts';

const CONTRACTS = 'reference/contracts';
const LIBRARY = 'reference/library';
const PACKAGE = 'murmuration-kit';
/** Entry points besides the library, the contracts and the factories of the layers. */
const OTHERS = ['node/node.ts', 'layers/layers.ts', 'config.ts', 'host/host.ts', 'sim/cluster.ts'];

/** What the reference opens to others: the factories of `layers.ts`, and what the pages point at. */
const entryPoints = async (pages: readonly Page[]): Promise<string[]> => {
  const layers = await readFile('reference/layers/layers.ts', 'utf8');
  const factories = [...layers.matchAll(/from '\.\/(.+)'/g)].map(([, path]) => `layers/${path}`);
  const linked = pages.flatMap(linksOf).filter((path) => path.endsWith('.ts'));
  const others = [...factories, ...OTHERS].map((path) => `reference/${path}`);
  const { exports } = JSON.parse(await readFile('package.json', 'utf8')) as { exports: object };
  const library = (await readdir(LIBRARY)).filter(
    (name) => `./${posix.basename(name, '.ts')}` in exports,
  );
  const paths = [
    ...new Set([...library.map((name) => `${LIBRARY}/${name}`), ...others, ...linked]),
  ];
  return [CONTRACTS, ...paths.filter((path) => !path.startsWith(CONTRACTS))];
};

/** Exports without a comment. What a module passes on is documented where it stands. */
const undocumentedIn = (module: DeclarationReflection): string[] =>
  (module.children ?? [])
    .filter((item) => !item.kindOf(ReflectionKind.Reference))
    .filter((item) => !item.hasComment() && !item.signatures?.some((each) => each.hasComment()))
    .map(({ name }) => `${name} in ${module.name}.ts`);

interface Options extends TypeDocOptions, PluginOptions {}

const OPTIONS: Options = {
  plugin: [load],
  readme: 'none',
  entryPointStrategy: 'expand',
  tsconfig: 'tsconfig.json',
  // `npm run check` checks the types.
  skipErrorChecking: true,
  excludeExternals: true,
  disableSources: true,
  displayBasePath: '.',
  sort: ['source-order'],
  logLevel: 'Warn',
  validation: { invalidLink: true, invalidPath: true, notDocumented: false, notExported: false },
  // Typedoc writes one page for each file.
  router: 'module',
  // Typedoc numbers equal names in its own way, so its links get their own anchors.
  useHTMLAnchors: true,
  anchorPrefix: 'api-',
  hidePageHeader: true,
  hidePageTitle: true,
  hideBreadcrumbs: true,
  useHTMLEncodedBrackets: true,
  expandObjects: true,
  parametersFormat: 'table',
  interfacePropertiesFormat: 'table',
  classPropertiesFormat: 'table',
  typeDeclarationFormat: 'table',
  propertyMembersFormat: 'table',
  tableColumnSettings: { hideModifiers: true, hideInherited: true, hideOverrides: true },
};

/** Others import a file of the library by the name of the package. */
const titleOf = (name: string): string =>
  name.replace(`${LIBRARY}/`, `${PACKAGE}/`).replace(/^reference\//, '');

/** @param name The path of the module's file, without `.ts`. */
const sourceOf = (name: string): string => readText('.', `${name}.ts`);

const pageOf = ({ name, children = [] }: DeclarationReflection, markdown: string): Module => ({
  path: `${name}.md`,
  title: titleOf(name),
  url: `api/${name}.html`,
  text: `# ${titleOf(name)}\n\nSource: [${name}.ts](${posix.basename(name)}.ts)\n\n${markdown}`,
  summary: summaryOf(
    sourceOf(name),
    children.map((item) => item.name),
  ),
});

export interface Api {
  /** The list of the modules, and then a page for each. */
  readonly pages: readonly ApiPage[];
  readonly undocumented: readonly string[];
  /** Links in comments that lead nowhere. Typedoc has printed them. */
  readonly brokenCount: number;
}

/** @throws Error if typedoc fails. */
export const readApi = async (book: readonly Page[]): Promise<Api> => {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'murmuration-api-'));
  const out = folder.path;
  const app = await Application.bootstrapWithPlugins({
    ...OPTIONS,
    out,
    entryPoints: await entryPoints(book),
  });
  const project = await app.convert();
  if (!project?.children) throw new Error('typedoc found nothing to document');
  const modules = project.children;
  for (const module of modules) {
    const text = headerOf(sourceOf(module.name));
    if (text !== undefined) module.comment = new Comment([{ kind: 'text', text }]);
  }
  app.validate(project);
  await app.generateOutputs(project);
  if (app.logger.hasErrors()) throw new Error('typedoc has failed; its reasons are above');
  const pages = modules.map((module) => pageOf(module, readText(out, `${module.name}.md`)));
  return {
    pages: withList(pages, readText('.', 'reference/README.md')),
    undocumented: modules.flatMap(undocumentedIn),
    brokenCount: app.logger.validationWarningCount,
  };
};
