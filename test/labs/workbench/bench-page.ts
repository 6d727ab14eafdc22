/** Uses the workbench as a learner does. It takes puppeteer from `.docs`, for tabs, downloads and uploads. */
import { existsSync, readFileSync, renameSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import type { Lab } from '#labs/catalog.ts';
import { downloadName } from '#labs/harness/context/download-name.ts';
import type { Edit } from '#labs/harness/grading/subject.ts';
import { solutionOf } from '#labs/harness/matrix/subjects.ts';
import { ROOT, until } from '#test/support/command.ts';
import { DEADLINE_MS } from '#test/support/deadline.ts';
import { adviceFor, findBrowser } from '../../../.docs/browser.ts';

/** The files of a lab's solution, with these edits. */
export const solved = (lab: Lab, edits: readonly Edit[] = []): Record<string, string> => {
  const files = Object.fromEntries(
    lab.files.map((file) => [file, readFileSync(join(solutionOf(lab), file), 'utf8')]),
  );
  for (const { file, find, replace } of edits) files[file] = files[file]!.split(find).join(replace);
  return files;
};

export const launchBrowser = () => {
  const executablePath = findBrowser(process.env);
  if (executablePath === undefined) throw new Error(adviceFor(process.platform));
  return createRequire(join(ROOT, '.docs/package.json'))('puppeteer').launch({
    executablePath,
    args: ['--no-sandbox'],
    pipe: true,
    timeout: DEADLINE_MS,
    protocolTimeout: DEADLINE_MS,
    defaultViewport: { width: 1366, height: 768 },
  });
};

/** @param browser A browser of puppeteer, or one of its contexts. */
export const openBench = async (browser, address: string, deadlineMs = DEADLINE_MS) => {
  const page = await browser.newPage();
  page.setDefaultTimeout(deadlineMs);
  const [complaints, requests] = [[] as string[], [] as string[]];
  page.on('pageerror', (error) => complaints.push(String(error)));
  page.on('console', (message) => message.type() === 'error' && complaints.push(message.text()));
  page.on('request', (request) => requests.push(request.url()));
  await page.goto(address);
  await page.waitForSelector('h1');

  const textIn = (selector: string) =>
    `[...document.querySelectorAll(${JSON.stringify(selector)})].map((each) => each.innerText).join('\\n')`;
  const waitFor = (expression: string) => page.waitForFunction(expression, { polling: 20 });
  const text = (selector: string): Promise<string> => page.evaluate(textIn(selector));
  const shows = async (selector: string, words: string): Promise<void> => {
    await waitFor(`${textIn(selector)}.includes(${JSON.stringify(words)})`).catch(async () => {
      throw new Error(`${selector} lacks "${words}": ${await text(selector)}`);
    });
  };
  /** Presses a button or a link by keyboard, which reaches it even while the page moves. */
  const press = async (label: string): Promise<void> => {
    await waitFor(`[...document.querySelectorAll('button, summary, a')].some((each) =>
      each.textContent.trim() === ${JSON.stringify(label)} && (each.focus(), document.activeElement === each))`);
    await page.keyboard.press('Enter');
  };
  const control = async (key: string): Promise<void> => {
    await page.keyboard.down('Control');
    await page.keyboard.press(key);
    await page.keyboard.up('Control');
  };
  /** Waits for the verdict, and returns its points. */
  const points = async (): Promise<number> => {
    await shows('.score', ' points');
    return Number.parseInt(await text('.score'));
  };

  return {
    page,
    complaints,
    requests,
    text,
    shows,
    press,
    control,
    points,
    /** Waits for an element, and returns where it is. */
    boxOf: async (selector: string): Promise<DOMRect> =>
      (await page.waitForSelector(selector)).evaluate((each) =>
        each.getBoundingClientRect().toJSON(),
      ),
    ready: () =>
      waitFor(`document.querySelector('.checks') && !document.querySelector('progress')`),
    /** Replaces the text of each file, by select all and paste. */
    async write(files: Record<string, string>): Promise<void> {
      for (const [name, code] of Object.entries(files)) {
        await press(name);
        const editor = await page.waitForSelector(`.cm-content[aria-label="${name}"]`);
        await editor.focus();
        await control('a');
        await editor.evaluate((element, pasted) => {
          const clipboardData = new DataTransfer();
          clipboardData.setData('text/plain', pasted);
          element.dispatchEvent(
            Object.assign(new Event('paste', { bubbles: true }), { clipboardData }),
          );
        }, code);
      }
    },
    check: () => control('s').then(points),
    /** Waits for the picture, and returns its frame. */
    async picture() {
      const frame = await (await page.waitForSelector('iframe')).contentFrame();
      await frame.waitForSelector('.view, .illustration');
      return frame;
    },
    /** Returns the path of the download, which gets this name. `typed` is the name of the student. */
    async download(downloads: string, name: string, typed?: string): Promise<string> {
      await press('Download');
      const file = join(downloads, downloadName(typed));
      await until(
        'the download',
        () => (existsSync(file) && readFileSync(file).length > 0) || undefined,
      );
      renameSync(file, join(downloads, name));
      return join(downloads, name);
    },
  };
};
