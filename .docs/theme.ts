/** What the site changes in typedoc's own theme: addresses, the menu, and links to the playground and to neighbouring pages. */
import {
  DefaultTheme,
  JSX,
  KindRouter,
  PageEvent,
  ReflectionKind,
  type Application,
  type NavigationElement,
  type ProjectReflection,
  type Reflection,
} from 'typedoc';
import { PACKAGE } from './api.ts';
import { PLAYGROUND, type Page, type Part } from './contents.ts';
import { sectionOf } from './playground/predictions/section.ts';

/** The library comes first, then the interfaces of the layers, then the rest of the node. */
const rankOf = ({ text }: NavigationElement): number => [PACKAGE, 'contracts', text].indexOf(text);

/** Defines the router and the theme with the name `kit`. A document is known by its title. */
export const defineTheme = ({ renderer }: Application, parts: readonly Part[]): void => {
  const pages = parts.flatMap((part) => part.pages);
  const pageOf = (model: Reflection): Page | undefined =>
    model.isDocument() ? pages.find(({ title }) => title === model.name) : undefined;

  renderer.defineRouter(
    'kit',
    class extends KindRouter {
      protected override getIdealBaseName(model: Reflection): string {
        return pageOf(model)?.url.replace(/\.html$/, '') ?? super.getIdealBaseName(model);
      }
    },
  );

  renderer.defineTheme(
    'kit',
    class extends DefaultTheme {
      override buildNavigation(project: ProjectReflection): NavigationElement[] {
        const modules = super
          .buildNavigation(project)
          .filter(({ kind }) => kind !== ReflectionKind.Document)
          .sort((a, b) => rankOf(a) - rankOf(b));
        const playground = Object.entries(PLAYGROUND).map(([text, path]) => ({ text, path }));
        const written = parts.map(({ title, pages: own }) => ({
          text: title,
          children: [
            ...own.map((page) => ({ text: page.title, path: page.url })),
            ...(title === 'API' ? modules : []),
          ],
        }));
        return [{ text: 'Playground', children: playground }, ...written];
      }
    },
  );

  renderer.on(PageEvent.END, (event) => {
    const page = pageOf(event.model as Reflection);
    const section = page && sectionOf(page);
    if (!section) return;
    const href = `../${PLAYGROUND.Predictions}#${section.number}`;
    const link = `<p class="play"><a href="${href}">Play this prediction in your browser</a></p>`;
    const heading = /<h2 id="predict-before-you-code".*?<\/h2>/s;
    const { contents = '' } = event;
    if (!heading.test(contents)) throw new Error(`${page.url} has no place for its link`);
    event.contents = contents.replace(heading, `$&${link}`);
  });

  renderer.hooks.on('content.end', (context) => {
    const here = pageOf(context.page.model);
    const link = (rel: string, label: string, step: number): JSX.Children => {
      const page = here && pages[pages.indexOf(here) + step];
      if (!page) return undefined;
      const href = context.relativeURL(page.url);
      return JSX.createElement('a', { rel, href }, `${label}: ${page.title}`);
    };
    const links = [link('prev', 'Previous', -1), link('next', 'Next', 1)];
    return here
      ? JSX.createElement('nav', { class: 'neighbours', 'aria-label': 'Pages' }, ...links)
      : JSX.createElement(JSX.Fragment, null);
  });
};
