/** The decks in Chromium: whether a hall can read them, and how a lecturer presents and prints them. */
import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { readContents } from '#labs/harness/book/contents.ts';
import { ROOT } from '#start/built.mjs';
import { launchBrowser } from '#test/labs/workbench/bench-page.ts';
import { browserMissing } from '#test/support/browser.ts';
import { temporary } from '#test/support/command.ts';
import { pagesOf, pdftotextMissing } from '#test/support/pdf.ts';
import { readDeck } from '../../../.docs/lectures/deck.ts';
import { misfitsIn } from '../../../.docs/lectures/fit.ts';
import { makeLectures, readDecks } from '../../../.docs/lectures/lectures.ts';

const pages = readContents(ROOT).flatMap((part) => part.pages);
const lecturesOf = (...lines: string[]) =>
  makeLectures([readDeck('modules/lectures/d.md', lines.join('\n'), pages)]);
const diagram = (code: string) => `~~~mermaid\n${code}\n~~~`;

const PREDICTION = '../16-replicated-log.md#predict-before-you-run-a-leader-is-cut-off';

describe.skipIf(browserMissing)('a deck', () => {
  const folder = temporary();
  let browser;
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  /** The file is alone in its folder, and the network is off. */
  const open = async ({ html }) => {
    const file = join(folder, 'deck.html');
    writeFileSync(file, html);
    const page = await browser.newPage();
    onTestFinished(() => page.close());
    await page.setOfflineMode(true);
    await page.goto(pathToFileURL(file).href);
    await page.waitForSelector('.reveal.ready');
    return page;
  };
  const shownIn = (page) => page.$eval('section.present', (slide) => slide.innerText.trim());

  it('of the kit fits 1280 by 720, and has no text below 20 px', async () => {
    const lectures = await makeLectures(readDecks(pages));
    expect(lectures).not.toEqual([]);
    expect(lectures.flatMap(({ problems }) => problems)).toEqual([]);
    expect(await misfitsIn(browser, lectures)).toEqual([]);
  });

  it('is told which slides do not', async () => {
    const picture = join(folder, 'tall.svg');
    writeFileSync(
      picture,
      '<svg xmlns="http://www.w3.org/2000/svg" width="400" height="680"><text y="20" font-size="13.5">a</text></svg>',
    );
    const path = relative(join(ROOT, 'modules/lectures'), picture).replaceAll('\\', '/');
    const slides = [
      ['. . .\n' + 'A line.\n\n'.repeat(14), /overflows by \d+ px/],
      [`    ${'wide '.repeat(20)}`, /overflows by \d+ px/],
      ['<sub><sub><sub><sub>fine print</sub></sub></sub></sub>', /"fine print" is 19 px/],
      [`![](${encodeURI(path)})`, /is 13 px/],
      [diagram(`sequenceDiagram\n${'a->>b: m\n'.repeat(30)}`), /is \d px/],
      [diagram('flowchart TB\na -->'), /cannot be drawn/],
      ['![](../pictures/quorums.svg)\n\n![](../pictures/one-vote.svg)', /cover each other/],
    ];
    const lectures = await lecturesOf('# Fits', ...slides.map(([text]) => `## Bad\n${text}`));
    const lines = lectures[0].slides.slice(1).map(({ line }) => line);
    const misfits = await misfitsIn(browser, lectures);
    expect(misfits.map((misfit) => Number(misfit.split(':')[1]))).toEqual(lines);
    expect(misfits).toEqual(slides.map(([, reason]) => expect.stringMatching(reason)));
  });

  it.each([
    ['PageDown', 'PageUp'],
    ['ArrowDown', 'ArrowUp'],
    ['Space', 'ArrowLeft'],
  ])('goes through each step by %s, and back by %s', async (next, back) => {
    const [lecture] = await lecturesOf(
      '# A',
      'b',
      '. . .',
      'c',
      '## D',
      diagram('sequenceDiagram\ne->>e: f\nNote over e: g'),
    );
    const page = await open(lecture);
    const seen = [];
    for (const key of [next, next, next, next, back]) {
      await page.keyboard.press(key);
      seen.push((await shownIn(page)).replaceAll(/\s/g, ''));
    }
    expect(seen).toEqual(['Abc', 'De', 'Def', 'Defg', 'Def']);
  });

  it('runs a program after a click, and says if the output is only recorded', async () => {
    const quoted = (file: string) =>
      `<!-- ran: modules/run/${file} -->\n\n\`\`\`text\nquoted\n\`\`\``;
    const [lecture] = await lecturesOf(
      '# A',
      quoted('16-election.ts'),
      '## B',
      quoted('11-killed.ts'),
    );
    const page = await open(lecture);
    const afterRun = async () => {
      expect(await shownIn(page)).not.toMatch(/quoted|leader/);
      await page.keyboard.press('PageDown');
      await page.waitForSelector('.present .run[aria-busy=false]');
      return shownIn(page);
    };
    expect(await afterRun()).toMatch(/run in this browser\s+after the election\s+s1 leader/);
    await page.keyboard.press('PageDown');
    expect(await afterRun()).toMatch(/recorded output\s+quoted/);
  });

  it('shows its notes in a second window', async () => {
    const [lecture] = await lecturesOf('# A', 'Notes: 2 min.', '## B', 'Notes: 3 min. Ask why.');
    const page = await open(lecture);
    const opened = new Promise((resolve) => page.once('popup', resolve));
    await page.keyboard.press('PageDown');
    await page.keyboard.press('s');
    const speaker = await opened;
    onTestFinished(() => speaker.close());
    await expect
      .poll(() => speaker.evaluate('document.body.innerText'))
      .toContain('Minutes 2 to 5. Ask why.');
    expect(await shownIn(page)).toBe('B');
  });

  it.skipIf(pdftotextMissing)(
    'prints a page for each slide, with the outcome and without notes',
    async () => {
      const [lecture] = await lecturesOf(
        '# A',
        `[prediction](${PREDICTION})`,
        '## B',
        `[run](${PREDICTION})`,
        '. . .',
        'So.',
        'Notes: Aside.',
      );
      const page = await open(lecture);
      const printed = pagesOf(Buffer.from(await page.pdf({ preferCSSPageSize: true })));
      expect(printed.join()).not.toContain('Aside');
      expect(printed).toEqual([
        expect.stringContaining('Threecorrectservers'),
        expect.stringMatching(/(?=.*So\.).*afterthecuts1leaderterm1/),
      ]);
    },
  );
});
