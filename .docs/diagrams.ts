/** Draws the mermaid blocks of pages, with mermaid-cli in the browser of this machine. */
import { renderMermaid } from '@mermaid-js/mermaid-cli';
import puppeteer, { type Browser } from 'puppeteer';
import type { Page } from '../labs/harness/book/contents.ts';
import { MERMAID, withLeastWidth } from '../labs/harness/book/page/diagram-style.ts';
import { adviceFor, findBrowser } from './browser.ts';
import { say } from './say.ts';

/** The mermaid code of each diagram of a page. */
export const blocksOf = ({
  path,
  text,
}: Page): { readonly path: string; readonly block: string }[] =>
  [...text.matchAll(/^```mermaid\n(.*?)\n```$/gms)].map(([, block = '']) => ({ path, block }));

/** Prints what to install, and returns undefined, if there is no browser that starts. */
export const openBrowser = async () => {
  const executablePath = findBrowser(process.env);
  if (executablePath === undefined) {
    say(`No browser for the checks was found.\n${adviceFor(process.platform)}`);
    return undefined;
  }
  // Chromium refuses to run as root inside its sandbox; what it draws here is our own.
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  try {
    return await puppeteer.launch({ executablePath, args });
  } catch (error) {
    const [reason] = String(error).split('\n');
    say(`${executablePath} does not start.\n${reason}\n${adviceFor(process.platform)}`);
    return undefined;
  }
};

/** Drawings by the text of their block. */
export const draw = async (
  browser: Browser,
  pages: readonly Page[],
): Promise<Map<string, string>> => {
  const drawings = new Map<string, string>();
  for (const { path, block } of pages.flatMap(blocksOf)) {
    const options = {
      mermaidConfig: MERMAID,
      backgroundColor: 'transparent',
      svgId: `_drawing-${drawings.size + 1}`,
    };
    try {
      const { data } = await renderMermaid(browser, block, 'svg', options);
      drawings.set(block, withLeastWidth(Buffer.from(data).toString()));
    } catch (error) {
      const [type = 'diagram'] = block.split('\n', 1);
      const reason = String(error).split('\n').slice(0, 3).join('\n');
      say(`${path}: the ${type} cannot be drawn: ${reason}`);
      process.exitCode = 1;
    }
  }
  return drawings;
};
