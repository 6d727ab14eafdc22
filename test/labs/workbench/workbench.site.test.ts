/** The workbench in Chromium, opened as a file. Each test has a browser profile of its own. */
import { renameSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { allLabs, findLab } from '#labs/catalog.ts';
import { writeFiles } from '#labs/harness/book/book.ts';
import { readContents } from '#labs/harness/book/contents.ts';
import { mutantsOf } from '#labs/harness/matrix/subjects.ts';
import { ROOT } from '#start/built.mjs';
import { browserMissing } from '#test/support/browser.ts';
import { launch, temporary } from '#test/support/command.ts';
import { makeSite } from '../../../.docs/site.ts';
import { makeWorkbench } from '#labs/workbench/workbench.ts';
import { expectAccessible } from './accessible.ts';
import { launchBrowser, openBench, solved } from './bench-page.ts';

const CLASS = {
  schema: 'murmuration/class/1',
  class: '</script><i>icn',
  seed: 'ab'.repeat(16),
  dates: { '02': '2027-03-15T12:00:00Z' },
  weights: { '02': 2 },
} as const;
const ONE = findLab('01')!;

describe.skipIf(browserMissing)('the workbench', () => {
  const [folder, downloads] = [temporary(), temporary()];
  let browser, workbench, site;

  beforeAll(async () => {
    const unbundled = { ...ONE, number: '99', name: 'lab-99-not-there', files: [] };
    workbench = await makeWorkbench([...allLabs(), unbundled], CLASS);
    site = await makeSite([], new Map(), workbench);
    // One build serves both kinds of site, because they differ only in this field.
    const ofClass = site.files['workbench/index.html'];
    const plain = ofClass.replace(/"class":\{.*?\]\},/, '');
    writeFiles(folder, {
      ...site.files,
      'workbench/class.html': ofClass,
      'workbench/index.html': plain,
    });
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  const addressOf = (url: string): string => `${pathToFileURL(folder).href}/${url}`;
  const open = async (url: string) => {
    const profile = await browser.createBrowserContext({
      downloadBehavior: { policy: 'allow', downloadPath: downloads },
    });
    onTestFinished(() => profile.close());
    return { ...(await openBench(profile, addressOf(url))), profile };
  };
  const inTerminal = async (program: string, ...words: string[]): Promise<string> => {
    const env = { MURMURATION_STATE: temporary(), MURMURATION_LABS: temporary() };
    return (
      await launch(process.execPath, ['reference/start/start.mjs', program, ...words], { env })
        .ended
    ).out;
  };
  const expectSameQuestions = async (bench, ...words: string[]): Promise<void> => {
    await bench.press('Questions');
    await bench.page.waitForSelector('details + details .asked');
    const printed = (await inTerminal('labs/cli.ts', '01', 'case', ...words)).replaceAll(/\s/g, '');
    for (const line of (await bench.text('.asked')).split('\n'))
      expect(printed).toContain(line.replaceAll(/\s/g, ''));
  };

  it('is linked from the page of each lab, and leaves out a lab that cannot be bundled', () => {
    for (const { name, number } of allLabs()) {
      expect(site.files[`course/${name}.html`]).toContain(
        `workbench/index.html#${number}">Try it in the browser`,
      );
    }
    expect(site.broken).toEqual([]);
    expect(workbench.leftOut).toEqual([expect.stringContaining('lab 99 cannot run in a browser')]);
  });

  it('is linked from the chapter of each lab, and from the first page', () => {
    const front = site.files['index.html'].split('<main')[1];
    const pages = readContents(ROOT).flatMap((part) => part.pages);
    for (const { chapter, number } of allLabs()) {
      expect(site.files[pages.find(({ path }) => path === chapter).url]).toContain(
        `workbench/index.html#${number}">Open lab ${number} in the browser`,
      );
      expect(front).toContain(`<li><a href="workbench/index.html#${number}">`);
    }
    expect(/href="(workbench[^"]*)/.exec(front)[1]).toBe(
      `workbench/index.html#${allLabs()[0].number}`,
    );
    // The lab that cannot be bundled has the chapter of lab 01.
    expect(site.files['course/02-content-addressing.html']).not.toContain('Open lab 99');
  });

  it('takes lab 01 from red to green, and the terminal gives its downloads the same points', async () => {
    const bench = await open('index.html');
    const { page, press, shows, check } = bench;
    await page.click('main a[href$="workbench/index.html#01"]');
    await shows('h1', 'Lab 01');
    await bench.ready();
    expect(await check()).toBe(0);
    await shows('.cm-line[data-verdict]', "todo('01.1')");

    await press('content.ts:17 canonical');
    await page.keyboard.type('console.log("<b>", "6" / 2), JSON.stringi');
    await shows('.cm-tooltip-autocomplete', 'stringify');
    await page.keyboard.type('fy(value, Object.keys(value).sort())');
    const points = await check();
    await shows('.detail', '01.2 FAIL');
    await shows('.passed', '01.1');
    expect(await bench.text('.score')).toMatch(/01\.1.* pass(?:es)? now.*01\.2 FAIL/);
    await shows('.detail pre', '<b> 3');
    await shows('.cm-lintRange-error', '"6"');
    await press(await bench.text('.detail .place + button'));
    await page.waitForSelector('.hints li');
    const red = await bench.download(downloads, 'red.zip');
    expect(points).toBeGreaterThan(0);
    expect(JSON.parse(await inTerminal('labs/cli.ts', '01', 'of', red, 'json')).points).toBe(
      points,
    );

    await bench.write(solved(ONE));
    await page.reload();
    await bench.ready();
    await shows('.score', `${points} of 100 points at the last check`);
    expect(await check()).toBe(100);
    await shows('.milestone', 'PASS');
    const green = await bench.download(downloads, 'green.zip');
    expect(
      JSON.parse(await inTerminal('labs/harness/class/cli.ts', '01', 'of', green, 'json')).points,
    ).toBe(100);
    await expectSameQuestions(bench, 'of', green);

    await press('Your work');
    await (await page.waitForSelector('input[multiple]')).uploadFile(red);
    await press('Import');
    await press('Close');
    expect(await check()).toBe(points);
    expect(bench.complaints).toEqual([]);
    expect(bench.requests.filter((url) => !/^(?:file|blob|data):/.test(url))).toEqual([]);
  });

  it('explains and draws a failure, by keyboard and at each width', async () => {
    const bench = await open('workbench/index.html#07');
    const { page, press, shows } = bench;
    const lab = findLab('07')!;
    await bench.write(
      solved(lab, (await mutantsOf(lab)).find(({ name }) => name === 'never-asks-by-name')!.edits),
    );
    await bench.check();
    await page.keyboard.press('F4');
    await shows('.cm-line[data-verdict=fail]', 'const take');
    await shows('details[open] > summary', 'Step 2');
    await shows('.milestone', 'Download');
    expect(await (await bench.picture()).evaluate('document.body.innerText')).toMatch(
      /The reference[^]*ann#1/,
    );

    for (const _ of '  const t') await page.keyboard.press('ArrowRight');
    await bench.control('i');
    await shows('.description', 'const take: (incoming');
    await bench.control('a');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    expect(await page.evaluate('document.activeElement.ariaLabel')).toContain('07.6 FAIL');
    await press('Enlarge');
    await page.waitForFunction("document.activeElement.matches('dialog iframe')");
    await page.keyboard.press('Escape');
    await press('their fields');
    await shows('details[open] > summary', 'Fields');
    await press('#given');
    await shows('.cm-content', 'Given: helpers');

    for (const [width, height, value] of [
      [1366, 768, 'light'],
      [820, 1180, 'dark'],
      [390, 844, 'dark'],
    ]) {
      await page.setViewport({ width, height });
      await page.emulateMediaFeatures([{ name: 'prefers-color-scheme', value }]);
      if (width === 390) await press('Checks');
      await expectAccessible(bench);
    }

    await page.setViewport({ width: 1366, height: 768 });
    await page.goto(addressOf('workbench/index.html#03'));
    await bench.write(solved(findLab('03')!));
    await bench.check();
    await page.click('.chips button');
    expect(await (await bench.picture()).$$('figure')).not.toEqual([]);
    expect(bench.complaints).toEqual([]);
  });

  it('loses nothing to an import, an endless loop, a second tab or a full storage', async () => {
    const bench = await open('workbench/index.html#01');
    const { page, press, shows } = bench;
    await bench.write({ 'content.ts': '// mine' });
    const course = temporary();
    writeFiles(course, {
      [`${ONE.name}/content.ts`]: 'export const canonical = () => { for (;;); };',
    });
    await press('Your work');
    for (const [answer, text] of [
      ['Cancel', '// mine'],
      ['Import', 'for (;;)'],
    ]) {
      await (await page.waitForSelector('[webkitdirectory]')).uploadFile(course);
      await shows('fieldset', 'This replaces content.ts');
      await press(answer);
      await shows('.cm-content', text);
    }
    await expectAccessible(bench);
    await press('Close');
    await bench.ready();
    expect(await bench.text('.score')).toBe('Not checked yet');
    await press('Check');
    await press('Stop');
    await shows('.score', 'You stopped');

    const second = await openBench(bench.profile, page.url());
    await second.press('Your work');
    await second.press('Swap with the earlier copy');
    await shows('.cm-content', '// mine');
    await second.page.close();

    await page.evaluate(
      `for (let size = 2 ** 23; size >= 1; size /= 2) try { localStorage[size] = 'x'.repeat(size); } catch {}`,
    );
    await bench.write(solved(ONE));
    await shows('[role=alert]', 'Your work is not saved');
    expect(await bench.check()).toBe(100);
  });

  it('lets a student type before the grader has come, and asks the questions of their name', async () => {
    const part = join(
      folder,
      Object.keys(workbench.files).find((name) => name.includes('esbuild'))!,
    );
    renameSync(part, `${part}.away`);
    const bench = await open('workbench/class.html#01');
    await bench.shows('[role=alert]', 'did not load');
    await bench.write({ 'content.ts': '// early' });
    renameSync(`${part}.away`, part);
    await bench.press('Try again');

    expect(await bench.text('.notices')).toContain(CLASS.class);
    await bench.page.type('[name=student]', ' Zoë.K \n');
    const zip = await bench.download(downloads, 'zoe.zip', 'Zoë.K');
    writeFiles(downloads, { 'class.json': JSON.stringify(CLASS) });
    await expectSameQuestions(bench, 'of', zip, 'as', 'zoë.k');
    await expectSameQuestions(bench, 'of', zip);

    const list = await open('workbench/class.html');
    await list.shows('.schedule', 'lab 02, weight 2, due');
  });
});
