/**
 * Makes the picture of the README, in light and dark: grades a mutant of lab 07 with the word `html`, and takes a
 * screenshot of a part of that page. It needs Chromium.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { mutants } from '../../solutions/lab-07-gossip-sync/mutants/mutants.ts';
import { browserMissing, openPage, type Clip } from '../../test/support/browser.ts';
import { ROOT, until } from '../../test/support/command.ts';

const LAB = 'lab-07-gossip-sync';
const MUTANT = 'never-asks-by-name';
const FIRST_STEP = 'ann writes an entry';

/** About the width of a phone, so that the picture can be read on one. */
const WIDTH_PX = 420;
const HEIGHT_PX = 900;

/**
 * Runs in the page. The cards of the nodes stay at the top of the window: this scrolls the first step up to them, and
 * returns the part from the cards to the grader's note.
 */
const CROP = `(async () => {
  const drawn = () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
  const boxOf = (selector) => document.querySelector(selector).getBoundingClientRect();
  // Each system has Arial, or a font with its widths.
  document.documentElement.style.cssText = 'font-family: Arial; scrollbar-width: none';
  document.querySelector('main').style.minHeight = '200vh';
  await drawn();
  await drawn();
  const step = [...document.querySelectorAll('.step')].find((each) => each.textContent === '${FIRST_STEP}');
  scrollBy(0, step.getBoundingClientRect().top - boxOf('.top').height + 4);
  await drawn();
  await drawn();
  return { x: 0, y: scrollY, width: innerWidth, height: Math.ceil(boxOf('.note').bottom) + 12, scale: 2 };
})()`;

/** Grades the mutant in this folder, and returns the path of the page with its failing run. */
const gradeMutant = (folder: string): string => {
  cpSync(join(ROOT, 'solutions', LAB), join(folder, LAB), { recursive: true });
  for (const { file, find, replace } of mutants.find(({ name }) => name === MUTANT)!.edits) {
    const path = join(folder, LAB, file);
    writeFileSync(
      path,
      readFileSync(path, 'utf8').replace(find, () => replace),
    );
  }
  const html = join(folder, 'run.html');
  const { stdout, stderr } = spawnSync(
    process.execPath,
    ['reference/start/start.mjs', 'labs/cli.ts', '07', 'seed', '1', 'html', 'to', html],
    {
      cwd: ROOT,
      encoding: 'utf8',
      env: { ...process.env, MURMURATION_LABS: folder, MURMURATION_STATE: join(folder, 'state') },
    },
  );
  if (!existsSync(html)) throw new Error(`the grader drew no run:\n${stdout}${stderr}`);
  return html;
};

const writePictures = async (html: string): Promise<void> => {
  const page = await openPage(pathToFileURL(html).href, { offline: true });
  try {
    await page.resize(WIDTH_PX, HEIGHT_PX);
    await until("the grader's note", () =>
      page.evaluate("document.querySelector('.note')?.textContent"),
    );
    const clip = await page.evaluate<Clip>(CROP);
    if (!clip.height) throw new Error(`the run has no step "${FIRST_STEP}"`);
    for (const scheme of ['light', 'dark']) {
      const path = `modules/pictures/failing-run-${scheme}.webp`;
      await page.prefer({ 'prefers-color-scheme': scheme });
      await page.screenshot(join(ROOT, path), clip);
      process.stdout.write(`wrote ${path}\n`);
    }
  } finally {
    await page.close();
  }
};

// browser.ts has printed what to install.
if (browserMissing !== undefined) process.exit(4);

const folder = mkdtempSync(join(tmpdir(), 'murmuration-picture-'));
try {
  await writePictures(gradeMutant(folder));
} finally {
  rmSync(folder, { recursive: true, force: true });
}
