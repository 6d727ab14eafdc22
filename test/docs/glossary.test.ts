/** The glossary: each term once, with the page that explains it. Links from page to page lead to headings. */
import { dirname, join } from 'node:path/posix';
import { describe, expect, it } from 'vitest';
import { textOf } from '#test/support/text.ts';
import { PAGES } from './pages.ts';

const GLOSSARY = 'modules/glossary.md';
const terms = textOf(GLOSSARY)
  .split('## Other words')[0]
  .split(/^## /m)
  .slice(1)
  .map((section) => {
    const [heading = '', ...lines] = section.split('\n');
    return { heading, text: lines.join(' ').trim() };
  });

/** The name of a heading in a link. */
const anchorOf = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');

const anchorsIn = (path: string): readonly string[] =>
  [...textOf(path).matchAll(/^#+ (.+)$/gm)].map(([, heading = '']) => anchorOf(heading));

describe('the glossary', () => {
  it('has each term once, in order', () => {
    const headings = terms.map(({ heading }) => heading.toLowerCase());
    expect(headings.length).toBeGreaterThan(0);
    expect(headings).toEqual([...new Set(headings)].sort());
  });

  it('explains each term in one to three sentences, and then names a page that has the term', () => {
    const wrong = terms.filter(({ heading, text }) => {
      const [, words = '', link = ''] =
        /^(.+[.)]) \[[\w ()-]+\]\(([\w./-]+\.md)(?:#[\w-]+)?\)$/.exec(text) ?? [];
      const page = join('modules', link);
      if (!PAGES.includes(page) || words.split(/[.] /).length > 3) return true;
      const [term = ''] = heading.toLowerCase().split(' (');
      const said = textOf(page)
        .toLowerCase()
        .replace(/[\s_*]+/g, ' ');
      return !new RegExp(`\\b${term}`).test(said);
    });
    expect(wrong).toEqual([]);
  });
});

describe('links to a heading', () => {
  it.each(PAGES)('%s', (page) => {
    // An example of Markdown has the links of another folder.
    const text = textOf(page).replaceAll(/^```markdown$.*?^```$/gms, '');
    const links = [...text.matchAll(/\]\((?!https?:)([^)#]+\.md)?#([^)]+)\)/g)];
    const wrong = links.filter(
      ([, path, anchor = '']) =>
        !anchorsIn(path ? join(dirname(page), path) : page).includes(anchor),
    );
    expect(wrong.map(([link]) => link)).toEqual([]);
  });
});
