/** Each link and picture leads to a file and a heading that its reader has: in a clone, the package and a handout. */
import { dirname, join } from 'node:path/posix';
import { unescape } from 'node:querystring';
import { expect, it } from 'vitest';
import { htmlOf } from '#labs/harness/book/markdown.ts';
import { classOf } from '#labs/harness/class/handout/class-of.ts';
import { isForStudents } from '#labs/harness/class/handout/kit-files.ts';
import { studentPages } from '#labs/harness/class/handout/write.ts';
import { ROOT } from '#start/built.mjs';
import { CLONE_FILES, PACKAGE_FILES } from '#test/support/clone-files.ts';
import { textOf } from '#test/support/text.ts';

/** Most pages are the same for all readers, and are parsed once. */
const parsed = new Map<string, { targets: string[]; ids: string[] }>();

/** The targets of a page's links, and the ids of its headings. */
const parse = (text: string) => {
  if (!parsed.has(text)) {
    const targets: string[] = [];
    const html = htmlOf(text, { hrefOf: (target) => void targets.push(target) });
    parsed.set(text, { targets, ids: html.match(/(?<= id=")[^"]+/g) ?? [] });
  }
  return parsed.get(text)!;
};

/** The small lab's pages link to the kit into which a teacher copies them. Notes at the top are no part of the kit. */
const isPage = (file: string): boolean =>
  /^(?:README|manual|(?!test\/labs\/small-lab\/).+\/.+)\.md$/.test(file);

/** The links that a reader with only these files cannot follow, as `PAGE: TARGET`. */
const brokenLinks = (files: readonly string[], read: (page: string) => string): string[] => {
  const pages = new Map(files.filter(isPage).map((page) => [page, parse(read(page))]));
  expect([...pages.keys()]).toContain('README.md');
  const isThere = (page: string, target: string): boolean => {
    const [to, id] = target.split('#').map((part) => unescape(part));
    const path = to ? join(dirname(page), to).replace(/\/$/, '') : page;
    if (id && pages.has(path)) return pages.get(path)!.ids.includes(id);
    return (
      path === '.' || files.includes(path) || files.some((file) => file.startsWith(`${path}/`))
    );
  };
  return [...pages].flatMap(([page, { targets }]) =>
    targets
      .filter((target) => !/^\w+:/.test(target) && !isThere(page, target))
      .map((target) => `${page}: ${target}`),
  );
};

it('finds missing files, headings and pictures, and accepts the others', () => {
  const pages = {
    'README.md': '# A\n[1](#a) [2](a/) [3](a/b.md#b-1) [4](https://example.org) `[5](code)`',
    'a/b.md': '# B\n#### B\n[1](#a) [2](../README.md#b) [3](B.md) ![4](c.svg) <img src="d.svg">',
  };
  expect(brokenLinks(Object.keys(pages), (page) => pages[page])).toEqual(
    ['#a', '../README.md#b', 'B.md', 'c.svg', 'd.svg'].map((target) => `a/b.md: ${target}`),
  );
});

it('a clone has no broken link', () => {
  expect(brokenLinks(CLONE_FILES, textOf)).toEqual([]);
});

it('the package has no broken link', () => {
  expect(brokenLinks(PACKAGE_FILES, textOf)).toEqual([]);
});

const handoutFiles = CLONE_FILES.filter(isForStudents);
const handout = studentPages(ROOT, handoutFiles, classOf(undefined, { out: 'icn-2027' }));

it('a handout has no broken link', () => {
  expect(brokenLinks(handoutFiles, (page) => handout.get(page)!)).toEqual([]);
});

it('a handout names no command or folder that students lack', () => {
  const lacking = /npm run (?:bench|ci|matrix|renew)\b|of solution|`solutions\//g;
  const named = [...handout].flatMap(([page, text]) =>
    (text.match(lacking) ?? []).map((words) => `${page}: ${words}`),
  );
  expect(named).toEqual([]);
});
