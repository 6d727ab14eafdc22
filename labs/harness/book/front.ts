/** The first page of the book: what the course is, its labs, and one link each for teachers and operators. */
import { CORE_PATH, PHASES, type Lab } from '#labs/catalog.ts';
import { escaped } from '#reference/picture/document.ts';
import { counted } from '#reference/terminal/printable.ts';
import type { Page } from './contents.ts';
import type { Place, Sheet } from './layout.ts';

/** What the site adds to the first page. The book of `npm run lab read` has none of it. */
export interface FrontAdditions {
  /** HTML that stands between the title and the labs. */
  readonly showpiece?: string;
  /** The first page offers this link before all others. The script stands right after the link. */
  readonly entrance?: (Place & { readonly script: string }) | undefined;
  /** Where a lab opens in the workbench, by its name. Any other lab links to its page in the book. */
  readonly labUrls?: ReadonlyMap<string, string> | undefined;
}

/** Returns the URL of the page with this path, or undefined if the kit lacks the page. */
type UrlOf = (path: string) => string | undefined;

/** Formats the total time of the labs: `10 minutes`, or `1.5 hours`, rounded up to half an hour. */
export const timeOf = (labs: readonly Lab[]): string => {
  const minutes = labs.reduce((sum, lab) => sum + lab.minutes, 0);
  return minutes < 60 ? counted(minutes, 'minute') : counted(Math.ceil(minutes / 30) / 2, 'hour');
};

/** Wraps the HTML in a link. Without a URL, the HTML is returned unchanged. */
const linked = (url: string | undefined, html: string): string =>
  url === undefined ? html : `<a href="${escaped(url)}">${html}</a>`;

const cardOf = (lab: Lab, url: string | undefined, isCore: boolean): string => {
  const name = `<b><span>${escaped(lab.number)}</span> ${escaped(lab.title)}</b>`;
  const question = lab.question ? `<p>${escaped(lab.question)}</p>` : '';
  const time = `<small>${timeOf([lab])}${isCore ? ' <mark>core path</mark>' : ''}</small>`;
  return `<li>${linked(url, `${name} ${question} ${time}`)}`;
};

/** Returns the heading under which a list of labs shows this one. */
export const groupOf = ({ isWarmUp, isElective, phase }: Lab): string => {
  if (isWarmUp) return 'Start here';
  if (isElective) return 'Electives';
  return PHASES.find(({ number }) => number === phase)?.name ?? 'More labs';
};

const labsOf = (labs: readonly Lab[], urlOfLab: (lab: Lab) => string | undefined): string => {
  const found = labs.filter(({ name }) => CORE_PATH.includes(name));
  // An incomplete core path does not build a ledger, so a kit that lacks one of its labs does not offer the path.
  const core = found.length === CORE_PATH.length ? found : [];
  const numbers = core.map((lab) => linked(urlOfLab(lab), escaped(lab.number)));
  const corePath = `<p class="core-path">If you have little time, take the <mark>core path</mark>: labs
${new Intl.ListFormat('en-GB').format(numbers)} make a replicated ledger in ${timeOf(core)}.</p>`;
  const groups = [...new Set(labs.map(groupOf))].map((group) => {
    const cards = labs
      .filter((lab) => groupOf(lab) === group)
      .map((lab) => cardOf(lab, urlOfLab(lab), core.includes(lab)));
    return `<div class="phase"><h3>${escaped(group)}</h3><ul>${cards.join('\n')}</ul></div>`;
  });
  return `<section class="syllabus"><h2>The labs</h2>
<p>In each lab, your code answers one question. You can take the labs in any order.</p>
${core.length > 0 ? corePath : ''}${groups.join('\n')}</section>`;
};

const OTHER_READERS = [
  {
    path: 'modules/teaching.md',
    title: 'Teach this course',
    text: 'Choose the labs, hand them out, and mark a whole class.',
  },
  {
    path: 'manual.md',
    title: 'Run a real node',
    text: 'The manual shows how to found a cooperative, pay, back up and monitor.',
  },
];

/** Returns the links for teachers and operators. The kit that a class gets lacks the page for teachers. */
const otherReadersOf = (urlOf: UrlOf): string => {
  const items = OTHER_READERS.filter(({ path }) => urlOf(path)).map(
    ({ path, title, text }) => `<p>${linked(urlOf(path), title)} ${text}</p>`,
  );
  return `<nav class="other-readers" aria-label="For other readers">${items.join('\n')}</nav>`;
};

/**
 * Builds the first page.
 *
 * @param pages The pages of the book.
 * @param labs The labs, in the order in which the page shows them.
 */
export const frontSheet = (
  pages: readonly Page[],
  labs: readonly Lab[],
  { showpiece = '', entrance, labUrls }: FrontAdditions = {},
): Sheet => {
  const urlOf: UrlOf = (path) => pages.find((page) => page.path === path)?.url;
  const urlOfLab = ({ name, chapter }: Lab): string | undefined =>
    labUrls?.get(name) ?? urlOf(`labs/${name}/README.md`) ?? urlOf(chapter);
  return {
    title: 'Distributed systems, by building one',
    url: 'index.html',
    body: `<main id="_main" class="front">
<header><div><h1>Learn distributed systems by building one</h1>
<p>You rebuild a replicated ledger in TypeScript, layer by layer. A grader shows the smallest run in which your code fails. JavaScript is enough to begin.</p></div>
<p>${entrance ? `<a class="button first" href="${escaped(entrance.url)}">${escaped(entrance.title)}</a><script>${entrance.script}</script>` : ''}
<a class="button${entrance ? '' : ' first'}" href="course/01-environment.html">Read the first chapter</a>
<a class="button" href="manual/readme.html">About the kit</a></p></header>
${showpiece}
${labsOf(labs, urlOfLab)}
${otherReadersOf(urlOf)}</main>`,
  };
};
