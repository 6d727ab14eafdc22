/** Plays in the workbench, in Chromium and by keyboard. Each test has a browser profile of its own. */
import { readFile } from 'node:fs/promises';
import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { findLab } from '#labs/catalog.ts';
import { writeFiles } from '#labs/harness/book/book.ts';
import { makeWorkbench } from '#labs/workbench/workbench.ts';
import { unpacked } from '#labs/workbench/work/zip.ts';
import { editsOf } from '#test/labs/lab-16-register/edits.ts';
import { browserMissing } from '#test/support/browser.ts';
import { launch, temporary } from '#test/support/command.ts';
import { itSampled } from '#test/support/variants.ts';
import { makeSite } from '../../../.docs/site.ts';
import { expectAccessible } from './accessible.ts';
import { launchBrowser, openBench, solved } from './bench-page.ts';
import { playIn } from './play-frame.ts';

const registerWith = (...mistakes) => solved(findLab('16'), editsOf(...mistakes))['register.ts'];
const STORE = 'host.store(version);';
const STORE_LINE = registerWith().split(STORE)[0].split('\n').length;

describe.skipIf(browserMissing)('a play in the workbench', () => {
  const [folder, downloads] = [temporary(), temporary()];
  let browser;

  beforeAll(async () => {
    const workbench = await makeWorkbench({ labs: ['07', '15', '16'].map(findLab) });
    writeFiles(folder, (await makeSite([], new Map(), workbench)).files);
    browser = await launchBrowser();
  });
  afterAll(() => browser?.close());

  const open = async (number, files = {}) => {
    const profile = await browser.createBrowserContext({
      downloadBehavior: { policy: 'allow', downloadPath: downloads },
    });
    onTestFinished(() => profile.close());
    const address = `${pathToFileURL(join(folder, 'workbench/index.html')).href}#${number}`;
    const bench = await openBench(profile, address);
    await bench.write(files);
    return bench;
  };

  it('breaks a wrong register by hand, and the terminal finds the same law broken', async () => {
    const bench = await open('16', { 'register.ts': registerWith('no-write-back') });
    await bench.ready();
    expect(bench.requests.filter((url) => url.includes('/play-'))).toEqual([]);
    await bench.press('Play');
    const play = await playIn(bench);
    const round = (client, ...replicas) => [
      ...replicas.map((replica) => `${client} → ${replica}`),
      ...replicas.map((replica) => `${replica} → ${client}`),
    ];
    await play.deliver(...round('ann', 's1', 's2'), 'ann → s1');
    await play.take('Read: ben');
    await play.deliver(...round('ben', 's1', 's2'));
    await play.take('Read: cleo');
    await play.deliver(...round('cleo', 's2', 's3'));
    await play.shows('h1', 'A law is broken');
    await play.shows('.news h2', 'The history is not linearizable');
    await expectAccessible(bench);
    await expectAccessible({ page: play.frame });

    await play.press('Keep as a test');
    await play.shows('.kept', 'schedules.txt has this line now');
    const zip = await bench.download(downloads, 'work.zip');
    const mine = temporary();
    const entries = await unpacked({ path: 'work.zip', bytes: 0, read: () => readFile(zip) });
    for (const { path, read } of entries)
      writeFiles(mine, { [relative('work.zip', path)]: Buffer.from(await read()).toString() });
    const inTerminal = async (...words) => {
      const env = { MURMURATION_STATE: temporary(), MURMURATION_LABS: mine };
      const typed = ['reference/start/start.mjs', 'labs/cli.ts', ...words, 'json'];
      return JSON.parse((await launch(process.execPath, typed, { env }).ended).out);
    };
    expect((await inTerminal('16.8', 'of', zip)).reason).toContain('unpack it');
    const { checks } = await inTerminal('16.8');
    expect(checks.find(({ id }) => id === '16.8').finding).toMatchObject({
      headline: 'The history is not linearizable',
      input: await play.text('.kept pre'),
    });

    await bench.press('Code');
    await bench.write({ 'register.ts': registerWith() });
    await play.shows('.news', 'Played again with your new code: no law is broken');
    expect(bench.complaints).toEqual([]);
  });

  it('begins with a failing run, goes another way from one of its steps, and survives bad code', async () => {
    const bench = await open('16', { 'register.ts': registerWith('no-write-back') });
    await bench.check();
    await bench.press('Play this run');
    let play = await playIn(bench);
    await play.shows('h1', 'A law is broken');
    await play.press('Reference');
    await play.shows('h1', 'wait');
    await play.press('Your code');
    await play.shows('h1', 'A law is broken');

    const [first] = await play.steps();
    await play.press(first);
    await play.shows('.letters', 'query');
    await bench.page.keyboard.press('x');
    await play.shows('.turn', 'Turn 2');
    await play.type('Round ann s1 s2, round ann s1 s2');
    const steps = await play.steps();
    expect(steps).toEqual([first, 'lose ann s3', 'round ann s1 s2', 'round ann s1 s2']);

    const writeBeforeStore = (code) =>
      bench.write({ 'register.ts': registerWith().replace(STORE, `${code} ${STORE}`) });
    await writeBeforeStore('if (');
    await bench.shows('.behind', 'syntax error');
    await writeBeforeStore("throw new Error('boom');");
    await play.shows('.news', 'Error: boom');
    await play.press(`register.ts:${STORE_LINE}`);
    await bench.page.waitForFunction(
      `getSelection().anchorNode?.parentElement.closest('.cm-line')?.innerText.includes('boom')`,
    );
    await writeBeforeStore('for (;;);');
    await play.shows('.news', 'That happens in the step round ann s1 s2');

    await bench.page.reload();
    await writeBeforeStore('');
    await bench.press('Play');
    play = await playIn(bench);
    await play.shows('h1', 'wait');
    expect(await play.steps()).toEqual(steps);
    expect(bench.complaints).toEqual([]);
  });

  it('keeps the answers to a question, and its check accepts them', async () => {
    const bench = await open('16');
    await bench.page.setViewport({ width: 820, height: 1180 });
    await bench.press('Questions');
    for (const fault of ['counts-replies', 'acknowledges-first']) {
      await bench.press('Read');
      await bench.press(`Play ${fault}`);
      const play = await playIn(bench, fault);
      const [, reader, holder] = /(\w+) reads 0.* only (\w+)/.exec(await play.text('.because'));
      const [one, other] = ['s1', 's2', 's3'].filter((name) => name !== holder);
      const acknowledge = {
        'counts-replies': `round ann ${holder}, copy ${holder} ann`,
        'acknowledges-first': `trip ${one} 1, round ann ${holder} ${one}, restart ${one}`,
      };
      await play.type(acknowledge[fault]);
      await play.shows('.answer', 'The goal is not reached yet');
      await play.type(`ask ${reader} read, round ${reader} ${one} ${other}`);
      await play.press('Keep as my answer');
      await play.shows('.kept', 'answers.ts has this answer now');
      await expectAccessible({ page: play.frame });
    }
    expect(await bench.check()).toBe(5);
    expect(bench.complaints).toEqual([]);
  });

  itSampled([
    ['07', 'Cut the connection between ann and ben', 'is not written yet', 'ann#1 arrives at cleo'],
    ['15', 'Cut the connection between s1 and s2', 'is not written yet', 'arrives at s3'],
  ])('plays the stub and the reference of lab %s', async (number, cut, unwritten, arrival) => {
    const bench = await open(number);
    await bench.press('Play');
    const play = await playIn(bench);
    await play.shows('.news', unwritten);
    await play.press('Reference');
    await play.shows('h1', 'Two messages wait');
    await play.take(cut);
    await bench.page.keyboard.press('d');
    await play.shows('.turn li', arrival);
    await play.press('Keep these steps');
    await play.shows('.kept pre', 'cut');
    expect(bench.complaints).toEqual([]);
  });
});
