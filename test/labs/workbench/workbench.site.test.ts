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
    workbench = await makeWorkbench({ labs: [...allLabs(), unbundled], classFile: CLASS });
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
  /** Hides a script of the site while `act` runs. */
  const withoutPart = async <Value>(name: string, act: () => Promise<Value>): Promise<Value> => {
    const part = join(
      folder,
      Object.keys(workbench.files).find((each) => each.includes(name))!,
    );
    renameSync(part, `${part}.away`);
    return act().finally(() => renameSync(`${part}.away`, part));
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
    expect(/href="(workbench[^"]*)/.exec(front)[1]).toBe('workbench/index.html#continue');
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

    await press('content.ts:25 canonical');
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
    await shows('.score', `Old ${points} of 100 points, before your last change`);
    await shows('.detail', '01.2 FAIL');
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
    await shows('.passed', 'Download');
    expect(await (await bench.picture()).evaluate('document.body.innerText')).toMatch(
      /The reference[^]*ann#1/,
    );

    for (const _ of '  const t') await page.keyboard.press('ArrowRight');
    await bench.control('i');
    await shows('.description', 'const take: (incoming');
    await bench.control('a');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Tab');
    expect(await page.evaluate('document.activeElement.ariaLabel')).toBe('Size of the checks');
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
      if (width < 1366) await press('Checks');
      const { top, bottom, right } = await bench.boxOf('iframe');
      expect([bottom - top > 350, bottom <= height, right <= width]).toEqual([true, true, true]);
      await expectAccessible(bench);
    }

    await page.setViewport({ width: 360, height: 640 });
    await press('Code');
    expect((await bench.boxOf('.editor')).height).toBeGreaterThanOrEqual((640 * 5) / 6);

    // A reopened lab has its picture without the grader.
    await page.setViewport({ width: 1366, height: 768 });
    await withoutPart('grader-07', async () => {
      await page.reload();
      await shows('[role=alert]', 'did not load');
      await shows('.score', 'points at the last check');
      expect(await (await bench.picture()).evaluate('document.body.innerText')).toContain('ann#1');
    });
    bench.complaints.length = 0;
    // Any other picture runs the learner's code, and so waits for a press.
    await page.click('[aria-label^="07.8"]');
    await press('Draw it');
    await bench.picture();

    await page.goto(addressOf('workbench/index.html#03'));
    await bench.write(solved(findLab('03')!));
    await bench.check();
    await expectAccessible(bench);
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
      [`${ONE.name}/content.ts`]:
        'export const canonical = () => { console.log("<in>"); for (;;); };',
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
    await bench.points();
    await shows('.detail', 'content.ts:1 is a loop that has not ended');
    await shows('.detail pre', '<in>');
    await bench.write({
      'content.ts': 'export const canonical = () => /(a+)+$/.test("a".repeat(99) + "b");',
    });
    await press('Check');
    await press('Stop');
    await shows('.score', 'You stopped');
    await expectAccessible(bench);

    const second = await openBench(bench.profile, page.url());
    await second.press('Your work');
    await second.press('Swap with the earlier copy');
    await shows('.cm-content', '// mine');
    await second.page.close();

    await page.evaluate(
      `for (let size = 2 ** 23; size >= 1; size /= 2) try { localStorage[size] = 'x'.repeat(size); } catch {}`,
    );
    // The page deletes its kept run to make room, so the work must be longer than any such run.
    const files = solved(ONE);
    await bench.write({ ...files, 'content.ts': files['content.ts'] + '// long\n'.repeat(7_000) });
    await shows('[role=alert]', 'Your work is not saved');
    expect(await bench.check()).toBe(100);
  });

  it('lets a student type before the grader has come, and asks the questions of their name', async () => {
    const bench = await withoutPart('esbuild', async () => {
      const early = await open('workbench/class.html#01');
      await early.shows('[role=alert]', 'did not load');
      await early.write({ 'content.ts': '// early' });
      return early;
    });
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

  it('wraps no line of a stub on a laptop, beside a scrollbar', async () => {
    const { page, press, shows } = await open('workbench/index.html');
    // In a window of this height, the editor draws all lines of a file.
    await page.setViewport({ width: 1366, height: 6_000 });
    await page.addStyleTag({ content: '.cm-scroller { border-right: 11px solid }' });
    for (const { number, files } of allLabs()) {
      await page.evaluate(`location.hash = '${number}'`);
      await shows('.toolbar h1', number);
      for (const file of files) {
        await press(file);
        await page.waitForSelector(`.cm-content[aria-label="${file}"]`);
        // The editor replaces lines when it colours them, so they are found and measured in one step.
        const heights = await page.evaluate(
          "[...document.querySelectorAll('.cm-line')].map((line) => line.offsetHeight)",
        );
        expect(Math.max(...heights), `${number} ${file}`).toBeLessThan(1.5 * Math.min(...heights));
      }
    }
  });

  it('has dividers for mouse and keyboard, and remembers them', async () => {
    const { page, boxOf } = await open('workbench/index.html#01');
    const widths = async () =>
      [(await boxOf('.book')).width, (await boxOf('.checks')).width].map(Math.round);
    const [text, checks] = await widths();
    await page.mouse.move(text, 400);
    await page.mouse.down();
    await page.mouse.move(text + 100, 420, { steps: 4 });
    await page.mouse.up();
    await page.focus('[aria-label="Size of the checks"]');
    await page.keyboard.press('ArrowRight');
    await page.reload();
    expect(await widths()).toEqual([
      expect.closeTo(text + 100, -1),
      expect.closeTo(checks - 27, -1),
    ]);
    await page.focus('[aria-label="Size of the text"]');
    await page.keyboard.press('Enter');
    expect((await widths())[0]).toBe(text);
  });

  it('shows the chapter beside the editor, and keeps the undo through a search and another lab', async () => {
    const bench = await open('workbench/index.html#01');
    const { page, press, shows, text } = bench;
    await press('Content Addressing');
    await page.waitForSelector('.chapter .diagram svg');
    await press("What You'll Build");
    expect((await bench.boxOf('[id="chapter:what-youll-build"]')).top).toBeLessThan(200);
    await expectAccessible(bench);
    await press('Steps');

    await bench.write({ 'content.ts': '// overwritten' });
    const results = bench.profile.waitForTarget((target) => target.url().endsWith('?q=hash'));
    await page.type('.toolbar [type=search]', 'hash\n');
    await (await (await results).page()).close();
    await page.click('[aria-label="All labs"]');
    await press('Continue lab 01: Content address');
    await shows('.cm-content', '// overwritten');
    await page.focus('.cm-content');
    await bench.control('z');
    expect(await text('.cm-content')).toContain("todo('01.1')");
    expect(bench.complaints).toEqual([]);
  });

  it('leads from the first page to the last edit, and removes work and name in all tabs', async () => {
    const bench = await open('workbench/class.html#13');
    const { page, press, shows } = bench;
    await page.type('[name=student]', 'Zoë\n');
    await bench.write(solved(findLab('13')!));
    await bench.check();
    await shows('.milestone .figure', 'The reference');
    const list = await openBench(bench.profile, addressOf('workbench/class.html'));
    await list.shows('.labs [data-verdict=pass]', findLab('13')!.question);
    await list.shows('.labs [data-verdict=pass]', 'hours · ✓ 100 of 100 points');
    await expectAccessible(list);

    // The page without a class has a storage of its own.
    const other = await openBench(bench.profile, addressOf('workbench/index.html#07'));
    await other.write({ 'log.ts': '// one\n// two' });
    await other.page.goto(addressOf('index.html'));
    await other.press('Continue your lab');
    await other.shows('.cm-content[aria-label="log.ts"]', '// two');
    await other.shows('.cm-activeLineGutter', '2');

    await page.bringToFront();
    for (const label of ['Your work', 'Remove my work and name']) await press(label);
    await shows('fieldset', 'your files of lab 13');
    await expectAccessible(bench);
    for (const label of ['Cancel', 'Remove my work and name', 'Remove']) await press(label);
    await shows('.notice', 'removed');
    await list.page.bringToFront();
    await list.shows('.notice', 'removed');
    expect(await list.text('main')).not.toMatch(/Zoë|of 100 points/);
    const stored = await page.evaluate('JSON.stringify(localStorage)');
    expect(stored).not.toMatch(/Zoë|lab-13/);
    expect(stored).toContain('// two');
  });
});
