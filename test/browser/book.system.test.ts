/** The site in a real browser: opened as files, with the network off. */
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { browserMissing, openPage, type Page } from '#test/support/browser.ts';
import { cleanUp, until } from '#test/support/command.ts';
import { overflowPx, seriousFindingsOn, showing, textsOf } from '#test/support/live-page.ts';
import { API, writtenSite } from '#test/docs/site.ts';

const CHAPTER = 'course/09-pull-protocol.html';

describe.skipIf(browserMissing)('the site', () => {
  let root: string;
  let page: Page;

  const waitFor = (condition: string) =>
    until(condition, async () => (await page.evaluate(condition).catch(() => false)) || undefined);
  const arrival = (url: string) =>
    waitFor(`!window.isLeft && location.href === '${root}/${url}' && document.readyState === 'complete' &&
      !document.querySelector('.diagram pre')`);
  const visit = async (url: string, widthPx = 1280) => {
    await page.resize(widthPx, 740);
    await page.evaluate(`window.isLeft = true; location = '${root}/${url}'`);
    await arrival(url);
  };
  const DEFINITION = '.definition:not([hidden])';

  beforeAll(async () => {
    root = pathToFileURL(await writtenSite()).href;
    page = await openPage(`${root}/search.html`, { offline: true });
    await arrival('search.html');
  });
  afterAll(async () => {
    await page?.close();
    cleanUp();
  });

  it('leads from the first page to the first chapter, and on through the book', async () => {
    await visit('index.html');
    await showing(page, '.ledgers', 'committed to the log');
    await page.click('Read the first chapter');
    await arrival('course/01-environment.html');
    await showing(page, '.diagram svg', 'write a function');
    await page.click('[rel=next]');
    await arrival('course/lab-00-rumor.html');
    await page.click('[rel=next]');
    await arrival('course/models.html');
    expect(await textsOf(page, '.neighbours a')).toEqual([
      'Previous Lab 00: Rumor',
      'Next Content Addressing (lab 01)',
    ]);
    expect(page.complaints).toEqual([]);
  });

  it('names its parts in the top bar, and keeps their addresses', async () => {
    await visit('teaching/teaching.html');
    const tabs = await page.evaluate<string[]>(
      `[...document.querySelectorAll('.site nav a')].map((tab) => tab.text + ': ' + tab.getAttribute('href'))`,
    );
    expect(tabs).toEqual([
      'Chapters: ../course/plan.html',
      'Quizzes: ../playground/predictions.html',
      'Live demo: ../playground/index.html',
      'For teachers: ../teaching/teaching.html',
      'Manual: ../manual/manual.html',
      'API: ../api/library.html',
    ]);
    expect(await textsOf(page, '.site [aria-current], .contents [open] > summary')).toEqual([
      'For teachers',
      'For teachers',
    ]);
  });

  it('finds "Bloom filter" in its chapter first and in the API last, by keyboard', async () => {
    await visit('manual/credits.html');
    for (const key of ['/', ...'Bloom filter'.split(''), 'Enter']) await page.press(key);
    await arrival('search.html?q=Bloom+filter');
    const found = await page.evaluate<string[]>(
      `[...document.querySelectorAll('.found a')].map(({ href }) => href)`,
    );
    expect(found.indexOf(`${root}/${API.url}`)).toBe(found.length - 1);
    await page.press('Enter');
    await arrival(`${CHAPTER}#bloom-filters`);
  });

  it('finds a chapter by the number that an old syllabus gives it', async () => {
    await visit('search.html?q=chapter+08');
    await showing(page, '.found', 'Network and Gossip (lab 07)');
    expect(await textsOf(page, '.found a')).toEqual(['Network and Gossip (lab 07)', 'The course']);
    await page.press('Enter');
    await arrival('course/08-network-and-gossip.html');
  });

  it('shows a query as text', async () => {
    await visit('search.html');
    await page.type('.site input', '<img src=x> (');
    await showing(page, '[role=status]', 'No section has “<img src=x> (”');
    expect(await textsOf(page, 'img')).toEqual([]);
  });

  it('skips to the text, and explains a term at the focus until Escape', async () => {
    await visit(CHAPTER);
    for (const key of ['Tab', 'Enter', 'Tab']) await page.press(key);
    expect(await textsOf(page, 'article :focus')).toEqual(['08 Pull protocol']);
    await page.evaluate(`document.querySelector('.term[href$="#anti-entropy"]').focus()`);
    await showing(page, DEFINITION, 'Gossip that never stops');
    await page.press('Escape');
    expect(await textsOf(page, DEFINITION)).toEqual([]);
    await page.press('Enter');
    await arrival('course/glossary.html#anti-entropy');
  });

  it('explains a term after a tap, and opens the contents with a button, on a phone', async () => {
    await visit(CHAPTER, 360);
    await page.click('.term[href$="#salt"]');
    await showing(page, DEFINITION, 'A random value');
    expect(await overflowPx(page)).toBe(0);
    await page.click('Contents');
    await page.click('.contents [href="#questions"]');
    await arrival(`${CHAPTER}#questions`);
    expect(await textsOf(page, `:popover-open, ${DEFINITION}`)).toEqual([]);
  });

  describe.each([
    ['light', 1280],
    ['dark', 360],
  ])('%s, at a width of %i', (scheme, widthPx) => {
    it.each([
      ['index.html', 'is committed to the log'],
      // After this payment, the village comes to rest.
      ['playground/index.html', 'bread for a week'],
      [CHAPTER, 'Bloom'],
      ['search.html?q=quorum', 'In the book'],
      ['playground/predictions.html', 'Run it'],
    ])('%s fits the window, and axe has no serious finding', async (url, words) => {
      await page.prefer({ 'prefers-color-scheme': scheme, 'prefers-reduced-motion': 'reduce' });
      await visit(url, widthPx);
      await showing(page, 'main', words);
      await waitFor(`!document.querySelector('.travel, .live h1:not([data-tone=good])')`);
      expect(await seriousFindingsOn(page)).toEqual([]);
      expect(await overflowPx(page)).toBe(0);
    });
  });
});
