/** `workbench`: how much the page loads, and how long a learner waits in it, beside `watch` with the same mistakes. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import { allLabs, findLab, type Lab } from '#labs/catalog.ts';
import { ROOT } from '#start/built.mjs';
import { launchBrowser, openBench, solved } from '#test/labs/workbench/bench-page.ts';
import { mistakesOf, PAUSE_MS, REPETITIONS, REPETITIONS_OF_EACH_LAB, watched } from './lab.ts';
import { median } from './measure.ts';
import type { Bench, Figure } from './report.ts';

const PAGE = pathToFileURL(join(ROOT, 'site/workbench/index.html')).href;
const BARS = { typingBytes: 400_000, redMs: 500, verdictTimes: 1.5 };

/** Runs in the page: presses Check, and notes when the first result and the points are shown. */
const TIMED_CHECK = `new Promise((done) => {
  const beganMs = performance.now();
  let redMs;
  new MutationObserver((_, observer) => {
    const nowMs = performance.now() - beganMs;
    if (document.querySelector('.chips [data-verdict]')) redMs ??= nowMs;
    if (!document.querySelector('.score').textContent.includes(' points')) return;
    observer.disconnect();
    done({ redMs, verdictMs: nowMs });
  }).observe(document.querySelector('.checks'), { subtree: true, childList: true, characterData: true });
  document.querySelector('.toolbar .first').click();
})`;

const gzippedBytes = (urls: readonly string[]): number =>
  urls
    .filter((url) => url.startsWith('file:'))
    .reduce((sum, url) => sum + gzipSync(readFileSync(fileURLToPath(url))).length, 0);

const inPage = async (lab: Lab, count: number) => {
  const browser = await launchBrowser();
  try {
    const bench = await openBench(browser, `${PAGE}#${lab.number}`);
    await bench.ready();
    await bench.write(solved(lab));
    const saves = [];
    for (const edits of await mistakesOf(lab, count)) {
      const write = (files) =>
        bench.write(Object.fromEntries(edits.map(({ file }) => [file, files[file]])));
      await write(solved(lab, edits));
      await bench.check();
      await write(solved(lab));
      await sleep(PAUSE_MS);
      saves.push(await bench.page.evaluate(TIMED_CHECK));
    }
    return { saves, requests: bench.requests };
  } finally {
    await browser.close();
  }
};

const figuresOf = async (lab: Lab, count: number): Promise<Figure[]> => {
  const terminal = await watched(lab, count);
  const { saves, requests } = await inPage(lab, count);
  const timesOf = (name: 'redMs' | 'verdictMs') => ({
    value: median(saves.map((save) => save[name])),
    limit: median(terminal.map((save) => save[name])),
    unit: 'ms' as const,
  });
  // The editor appears with the lesson.
  const early = requests.filter((url) => /\/(?:index|book|lesson)[^/]*$/.test(url));
  return [
    {
      name: `${lab.number} to read and type`,
      value: gzippedBytes(early),
      unit: 'bytes',
      valueMax: BARS.typingBytes,
    },
    { name: `${lab.number} in all`, value: gzippedBytes(requests), unit: 'bytes' },
    { name: `${lab.number} to the red check`, ...timesOf('redMs'), valueMax: BARS.redMs },
    { name: `${lab.number} to the verdict`, ...timesOf('verdictMs'), timesMax: BARS.verdictTimes },
  ];
};

export const workbench: Bench = {
  summary: 'lab 07 in Chromium: the bytes of the page, and the time from Check to the verdict',
  async run({ full }) {
    // The workbench itself does not install puppeteer.
    execFileSync('npm', ['ci', '--include=dev', '--prefix', '.docs'], { cwd: ROOT });
    execFileSync('npm', ['run', 'workbench'], { cwd: ROOT });
    const count = full ? REPETITIONS_OF_EACH_LAB : REPETITIONS;
    const figures: Figure[] = [];
    for (const lab of full ? allLabs().filter(({ isWarmUp }) => !isWarmUp) : [findLab('07')!])
      figures.push(...(await figuresOf(lab, count)));
    return {
      name: 'workbench',
      about: [
        'bytes: the files that the page asks for, compressed by gzip as a web server sends them',
        `times: the solution is checked ${PAUSE_MS / 1_000} s after a mistake, beside the same in watch; medians of ${count} different mistakes`,
      ],
      figures,
    };
  },
};
