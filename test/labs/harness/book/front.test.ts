/** The first page of the book, for the kits that a teacher can make. */
import { expect, it } from 'vitest';
import { allLabs, findLab, LABS } from '#labs/catalog.ts';
import { readContents } from '#labs/harness/book/contents.ts';
import { frontSheet } from '#labs/harness/book/front.ts';
import { ROOT } from '#start/built.mjs';

const pages = readContents(ROOT).flatMap((part) => part.pages);
const ONE = findLab('01')!;
const hrefsIn = (html: string): string[] => html.match(/(?<=href=")[^"]+/g) ?? [];
const wordsOf = (html: string): string =>
  html
    .replaceAll(/<(?:li|h3)>/g, ' ')
    .replaceAll(/<[^>]+>/g, '')
    .replaceAll(/\s+/g, ' ');

it('shows each lab with its question and its time, and the core path', () => {
  const words = wordsOf(frontSheet(pages, allLabs()).body);
  for (const { number, title } of allLabs()) expect(words).toContain(`${number} ${title}`);
  expect(words).toContain(`01 Content address ${ONE.question} 1.5 hours core path 02 Frames`);
  expect(words).toContain('2 hours Architecture 03 Mailbox');
  expect(words).toContain('labs 01, 05, 06, 07 and 09 make a replicated ledger in 15.5 hours');
});

it('links only to pages that the kit has, without a workbench and without the page for teachers', () => {
  const ofClass = pages.filter(({ path }) => path !== 'modules/teaching.md');
  const { body } = frontSheet(ofClass, allLabs());
  expect(ofClass.map(({ url }) => url)).toEqual(expect.arrayContaining(hrefsIn(body)));
  expect(body).not.toContain('Teach this course');
  expect(hrefsIn(frontSheet(pages, allLabs()).body).slice(-2)).toEqual([
    'teaching/teaching.html',
    'manual/manual.html',
  ]);
});

it('opens a lab in the workbench, and in the book if the workbench lacks it', () => {
  const labUrls = new Map([[ONE.name, 'workbench/index.html#01']]);
  const hrefs = hrefsIn(frontSheet(pages, LABS, { labUrls }).body);
  expect(hrefs).toContain('workbench/index.html#01');
  expect(hrefs).not.toContain(`course/${ONE.name}.html`);
  expect(hrefs).toContain('course/lab-02-frames.html');
});

it('shows a warm-up first, and not among the electives', () => {
  const kind = { isWarmUp: true, isElective: true, phase: 0 };
  const warmUp = { ...ONE, ...kind, number: '00', name: 'lab-00-a', title: 'Hello', minutes: 10 };
  const words = wordsOf(frontSheet(pages, [warmUp, ONE, findLab('15')!]).body);
  expect(words).toMatch(/Start here 00 Hello .* 10 minutes Foundations 01 .* Electives 15 /);
});

it('shows a teacher’s lab without a question as text, and no core path that lacks a lab', () => {
  const own = { ...ONE, number: '20', name: 'lab-20-a', title: '<i>Mine', question: undefined };
  const { body } = frontSheet(pages, [ONE, own]);
  expect(wordsOf(body)).toContain('20 &#60;i&#62;Mine 1.5 hours');
  expect(body).not.toContain('core path');
});
