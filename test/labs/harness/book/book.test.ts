/** The parts of the book that need no browser: HTML, links, terms and the order of search results. */
import { describe, expect, it } from 'vitest';
import { GLOSSARY, readContents } from '#labs/harness/book/contents.ts';
import { createTermMarker, termsOf } from '#labs/harness/book/glossary.ts';
import { createLinks } from '#labs/harness/book/links.ts';
import { htmlOf, sectionsOf } from '#labs/harness/book/markdown.ts';
import { excerptOf, rank } from '#labs/harness/book/page/ranking.ts';
import { ROOT } from '#start/built.mjs';
import { adviceFor, findBrowser } from '../../../../.docs/browser.ts';
import { lostTargets } from '../../../../.docs/site.ts';
import { PAGES } from '#test/docs/pages.ts';

const pages = readContents(ROOT).flatMap((part) => part.pages);
const rendered = (markdown: string) => htmlOf(markdown, { hrefOf: (target) => target });

it('has every page of the kit, each at its own address', () => {
  expect(pages.map(({ path }) => path).sort()).toEqual([...PAGES].sort());
  expect(new Set(pages.map(({ url }) => url)).size).toBe(pages.length);
});

it.each([
  ['[a](x?b&amp;c&d)', 'href="x?b&amp;c&#38;d"'],
  ['<https://example.org/?b&amp;c>', 'href="https://example.org/?b&#38;amp;c"'],
  ['![*ann* &amp; "ben"](a&amp;b.svg)', '<img src="a&amp;b.svg" alt="ann &amp; &#34;ben&#34;">'],
  ['```ts title="a"\nconst a = 1;\n```', 'data-language="ts"><code><span class="keyword">'],
  ['```mermaid wide\nflowchart TB\n```', '<figure class="diagram"'],
])('reads %j as CommonMark does', (markdown, html) => {
  expect(rendered(markdown)).toContain(html);
});

it('puts the second page of a lab behind its first', () => {
  const urls = pages.map(({ url }) => url);
  const first = urls.indexOf('course/lab-07-gossip-sync.html');
  expect(urls[first + 1]).toBe('course/lab-07-gossip-sync-lookup.html');
});

describe('the HTML of a page', () => {
  it('has the ids of GitHub', () => {
    const html = rendered("# A — B\n## What You'll Build\n## `a_b` & c\n## What You'll Build");
    expect(sectionsOf(html).map(({ id }) => id)).toEqual([
      'a--b',
      'what-youll-build',
      'a_b--c',
      'what-youll-build-1',
    ]);
  });

  it('gives no folded answer to the search', () => {
    expect(sectionsOf(rendered('# A\nWhy?\n\n<details>\n\nBecause.\n\n</details>'))[0].text).toBe(
      'Why?',
    );
  });

  it.each(['ts', 'text'])('shows code in %s as it is written', (language) => {
    const code = 'const a = <T>(b: T) => "</pre>&amp;"; // <b>';
    expect(sectionsOf(rendered(`# A\n~~~${language}\n${code}\n~~~`))[0].text).toBe(code);
  });
});

describe('a link', () => {
  const from = { path: 'modules/models.md', url: 'course/models.html' };

  it.each([
    ['manual/storage.md#backup', '../manual/storage.html#backup'],
    ['../reference/config.ts', '../source/reference/config.ts.html'],
    ['https://example.org/a.md', 'https://example.org/a.md'],
    ['nothing.md', undefined],
    ['../..', undefined],
  ])('to %s leads to %s', (target, href) => {
    const links = createLinks(ROOT, pages);
    expect(links.follow(from, target)).toBe(href);
    expect(links.broken).toEqual(href ? [] : [`modules/models.md: ${target}`]);
  });

  it('with the name of a function leads to its declaration', () => {
    const href = createLinks(ROOT, pages).follow(from, '../reference/node/node.ts', '`createNode`');
    expect(href).toContain('node.ts.html#:~:text=const%20createNode');
  });

  it('to a folder is no link in the book, and is not broken', () => {
    const links = createLinks(ROOT, pages);
    expect([links.follow(from, 'run/'), links.broken]).toEqual([undefined, []]);
  });

  it('to a missing file or heading is reported by the site', () => {
    const files = {
      'a/b.html': rendered('[1](../c.html#c) [2](../c.html#d) [3](c.html)'),
      'c.html': rendered('# C'),
    };
    expect(lostTargets(files)).toEqual(['a/b.html: ../c.html#d', 'a/b.html: c.html']);
  });
});

describe('the terms that explain themselves', () => {
  const markTerms = createTermMarker(termsOf(pages.find(({ path }) => path === GLOSSARY)));

  it.each([
    [
      'manual.md',
      'Quorums of Bloom\nfilters in a hash graph',
      ['quorum', 'Bloom filter', 'hash graph'],
    ],
    ['manual.md', 'quorum, quorum\n## B\nquorum', ['quorum', 'quorum']],
    ['manual.md', '## quorum\n`quorum` [quorum](a.html) did quorum-free', []],
    ['manual.md', 'a round, the site, a note', []],
    ['manual.md', '[notes](../course/glossary.html#note)', ['note']],
    ['modules/13-swarm-consensus.md', 'a round', ['round (of a swarm)']],
    ['modules/13-swarm-consensus.md', 'round it up', []],
    ['labs/lab-08-pull-protocol/README.md', 'a round', ['round (of the pull protocol)']],
  ])('in %s, %j has %j', (path, text, expected) => {
    const marked = [];
    const html = markTerms({ path, html: rendered(`# A\n${text}`) }, (words, { heading }) => {
      marked.push(heading);
      return words;
    });
    expect(marked).toEqual(expected);
    expect(sectionsOf(html)).toEqual(sectionsOf(rendered(`# A\n${text}`)));
  });
});

describe('a search', () => {
  const entries = [
    ['apart', 'Flowers', 'They bloom, and filter light.'],
    ['phrase', 'Pull', 'One Bloom filter has the hash of an entry. It is over_limit.'],
    ['name', 'createBloomFilter()', ''],
    ['title', 'Bloom filter', ''],
    ['course/07-identity.html', 'Identity (lab 06)', ''],
    ['course/07-identity.html#keys', 'Keys', ''],
    ['course/08-gossip.html', 'Gossip (lab 07)', 'This chapter prepares lab 07.'],
    ['course/17-quorums.html', 'Quorums', ''],
    ['lab', 'Lab 07: gossip', ''],
    ['chapter', 'Summaries', '', 'Bloom filter'],
  ].map(([url, title, text, ...explains]) => ({ url, title, text, explains, page: '' }));

  it.each([
    [' BLOOM-filters ', ['chapter', 'title', 'name', 'phrase', 'apart']],
    ['hashes entries', ['phrase']],
    ['over_limit', ['phrase']],
    ['createbloom', ['name']],
    ['What is a hash?', ['phrase']],
    ['lab 7', ['lab']],
    ['Chapter 07', ['course/07-identity.html']],
    ['module 17', ['course/17-quorums.html']],
    ['loom', []],
    ['bloom raft', []],
    ['.*', []],
  ])('for "%s" finds %j', (query, expected) => {
    expect(rank(entries, query).map(({ url }) => url)).toEqual(expected);
  });

  it('shows the words where they stand together', () => {
    expect(excerptOf('A name. This name is taken.', 'name is taken')[1]).toBe('name is taken');
    expect(excerptOf('They bloom. A Bloom filter.', 'bloom filters')).toEqual([
      'They bloom. A ',
      'Bloom filter',
      '.',
    ]);
  });
});

describe('the browser for the diagrams', () => {
  it('is the one that is named, so that a wrong name is reported', () => {
    expect(findBrowser({ ...process.env, PUPPETEER_EXECUTABLE_PATH: 'nowhere' })).toBe('nowhere');
  });

  it.each([
    ['linux', 'apt'],
    ['darwin', 'brew'],
    ['win32', 'winget'],
  ])('is installed on %s with %s', (platform, tool) => {
    expect(adviceFor(platform)).toContain(`${tool} install`);
    expect(adviceFor(platform)).not.toMatch(/.{41}/);
  });
});
