/** Makes what the workbench shows of a lab before any grading: the sections of its pages, its checks and its hints. */
import type { Lab } from '../../catalog.ts';
import type { Check } from '../../checkpoint.ts';
import { withDefinitions } from '../../harness/book/book.ts';
import { GLOSSARY, hrefFrom, type Page } from '../../harness/book/contents.ts';
import { createTermMarker, termsOf } from '../../harness/book/glossary.ts';
import { createLinks } from '../../harness/book/links.ts';
import { htmlOf, idOf, sectionsOf } from '../../harness/book/markdown.ts';
import { stubText } from '../../harness/class/submissions/sources.ts';
import { editionOf } from '../../harness/context/edition.ts';
import { targetOf } from '../../harness/grading/import-paths.ts';
import { ROOT } from '../../../reference/start/bundle.mjs';
import { picturesFileOf } from '../grader/build.ts';
import type { CheckEntry, Lesson, Section } from '../data.ts';
import { lessonInPageWords } from '../page-words.ts';
import { openingOf } from './opening.ts';

/** All labs share one page, because Firefox gives each page that is opened as a file its own storage. */
export const WORKBENCH = 'workbench/index.html';

export const pageOf = ({ name }: Pick<Lab, 'name'>): string => `labs/${name}/README.md`;

/** Returns the pages in the lab's folder as one text. Links among them stay in the workbench. */
const htmlOfLab = (lab: Lab, pages: readonly Page[]): string => {
  const own = pages.filter(({ path }) => path.startsWith(`labs/${lab.name}/`));
  const text = own.map((page) => lessonInPageWords(page.text)).join('\n');
  const page = { path: pageOf(lab), url: WORKBENCH, title: lab.title, text };
  const links = createLinks(ROOT, pages);
  const hrefOf = (target: string, label?: string): string | undefined => {
    const href = links.follow(page, target, label);
    const [file, id] = href?.split('#') ?? [];
    const linked = own.find(({ url }) => hrefFrom(WORKBENCH, url) === file);
    return linked ? `#${id ?? idOf(linked.title)}` : href;
  };
  const terms = pages.filter(({ path }) => path === GLOSSARY).flatMap(termsOf);
  return withDefinitions(page, htmlOf(text, { hrefOf }), createTermMarker(terms), links);
};

const sectionOf = (html: string, index: number): Section => {
  const { id = '', title = '' } = sectionsOf(html)[0] ?? {};
  return { id, title: index === 0 ? 'Introduction' : title, html: html.replace(/^<h[12].*\n/, '') };
};

const givenOf = (lab: Lab): Lesson['given'] => {
  const specifiers = lab.files.flatMap(
    (file) => stubText(lab, file).match(/(?<=from ')#(?:given|contracts)[^']*/g) ?? [],
  );
  return Object.fromEntries(
    specifiers.sort().map((name) => [name, targetOf(lab.name, '', name)!.file]),
  );
};

/** @param pages The pages of the book. */
export const lessonOf = async (lab: Lab, pages: readonly Page[]): Promise<Lesson> => {
  const [html = '', ...definitions] = htmlOfLab(lab, pages).split(/(?=<div class="definition")/);
  const all = html.split(/(?=<h[12] )/).map(sectionOf);
  const { checks, own, hintsByDiagnosis = {} } = await lab.checkpoint();
  const pictures = picturesFileOf(lab) === undefined ? undefined : await lab.pictures!();
  const entryOf = ({ id, law, hints, question, recording }: Check): CheckEntry => ({
    id,
    law,
    hints,
    asks: question !== undefined,
    isDrawn: (recording ?? pictures?.checks[id]) !== undefined,
  });
  const sections = all.filter(
    ({ id }, index) => !lab.steps || index === 0 || /^(?:step-\d+-|after-the-steps$)/.test(id),
  );
  const { isWarmUp = false } = lab;
  return {
    isWarmUp,
    ...(isWarmUp && { opening: await openingOf(lab) }),
    sections,
    steps: lab.steps?.map((step) => step.checks) ?? [],
    lookups: all.filter((section) => !sections.includes(section)),
    definitions: definitions.join(''),
    given: givenOf(lab),
    checks: checks.map(entryOf),
    ...(own && { own: { file: own.file, check: entryOf(own.check) } }),
    hintsByDiagnosis,
    edition: editionOf(lab.name),
  };
};
