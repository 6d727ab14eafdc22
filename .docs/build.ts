/**
 * Writes the site into `site/`: the playground, the course, the manual and the API.
 *
 *   contents.ts   the pages, in order
 *   diagrams.ts   their diagrams, drawn by mermaid-cli
 *   api.ts        the source files that get a page
 *   markdown.ts, theme.ts, site.css
 *                 how typedoc shows all of them
 *   playground/   the pages in which the kit's code runs
 *
 * The heavy packages are installed in this folder, so that `npm ci` at the root does not install them. The build fails
 * if a diagram is wrong, if a link is broken, or if an export has no comment. Without a browser, diagrams stay code.
 */
import { Application, Converter, PageEvent, ReflectionKind } from 'typedoc';
import { entryPoints, filesToRead, introduce, undocumentedIn } from './api.ts';
import { frontPage, linksOf, readContents } from './contents.ts';
import { blocksOf, draw } from './diagrams.ts';
import { extendMarkdown, type Markdown } from './markdown.ts';
import { writePlayground } from './playground/build.ts';
import { say } from './say.ts';
import { defineTheme } from './theme.ts';

process.chdir(`${import.meta.dirname}/..`);

const parts = readContents();
const pages = parts.flatMap((part) => part.pages);
const toRead = filesToRead(pages);
const drawings = await draw(pages);

const app = await Application.bootstrap({
  name: 'Murmuration',
  readme: 'none',
  projectDocuments: pages.map(({ path }) => path),
  entryPoints: await entryPoints(pages),
  entryPointStrategy: 'expand',
  tsconfig: 'tsconfig.json',
  // `npm run check` checks the types.
  skipErrorChecking: true,
  excludeExternals: true,
  basePath: '.',
  displayBasePath: '.',
  sort: ['documents-first', 'source-order'],
  groupOrder: ['*', 'Documents'],
  headings: { readme: false, document: false },
  searchInDocuments: true,
  hideGenerator: true,
  router: 'kit',
  theme: 'kit',
  customCss: '.docs/site.css',
  ignoredHighlightLanguages: ['mermaid'],
  validation: { invalidLink: true, invalidPath: true, notDocumented: false, notExported: false },
  markdownItLoader: (markdown: Markdown) => extendMarkdown(markdown, drawings),
});
defineTheme(app, parts);
let written = 0;
app.renderer.on(PageEvent.END, () => void (written += 1));
app.converter.on(Converter.EVENT_CREATE_DOCUMENT, (_context, document) => {
  document.name = pages.find(({ path }) => path === `${document.name}.md`)!.title;
});
app.converter.on(Converter.EVENT_CREATE_DECLARATION, (_context, module) => {
  if (module.kindOf(ReflectionKind.Module)) introduce(module, toRead);
});

const project = await app.convert();
if (!project) throw new Error('typedoc found nothing to document');
project.readme = [{ kind: 'text', text: frontPage(parts) }];
app.validate(project);
let undocumented = 0;
for (const module of project.children ?? []) {
  const names = undocumentedIn(module);
  undocumented += names.length;
  if (names.length > 0) app.logger.error(`${module.name}: no documentation of ${names.join(', ')}`);
}
// While typedoc writes the pages, it warns of each link to a heading that is not there.
const { validationWarningCount, warningCount } = app.logger;
await app.generateDocs(project, 'site');
const lostHeadings = app.logger.warningCount - warningCount;
await writePlayground('site/playground', pages);
const leftOut = pages
  .flatMap(linksOf)
  .filter((to) => to.endsWith('.md') && pages.every(({ path }) => path !== to));
for (const path of leftOut) app.logger.error(`${path} is linked, but contents.ts does not have it`);

const blocks = pages.flatMap(blocksOf).length;
const broken = validationWarningCount + lostHeadings + leftOut.length;
// CI has installed a browser; elsewhere one may be missing.
const undrawn = process.env['CI'] === undefined ? 0 : blocks - drawings.size;
if (app.logger.hasErrors() || broken + undrawn > 0) process.exitCode = 1;

say(
  `${written} pages, ${drawings.size} of ${blocks} diagrams drawn, ` +
    `${broken} broken links, ${undocumented} undocumented exports: site/index.html`,
);
