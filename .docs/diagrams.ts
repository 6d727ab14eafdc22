/** Draws the mermaid blocks of pages, with mermaid-cli in the browser of this machine. */
import { existsSync } from 'node:fs';
import { renderMermaid } from '@mermaid-js/mermaid-cli';
import puppeteer from 'puppeteer';
import type { Page } from './contents.ts';
import { say } from './say.ts';

const BROWSERS = [
  process.env['PUPPETEER_EXECUTABLE_PATH'],
  '/usr/bin/chromium',
  '/usr/bin/chromium-browser',
  '/usr/bin/google-chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
];

/** SVG text and no HTML in it, so that the style of the page around it changes nothing. */
const MERMAID = {
  theme: 'base',
  fontFamily: 'sans-serif',
  htmlLabels: false,
  flowchart: { htmlLabels: false },
  sequence: { width: 120, actorMargin: 24 },
  themeVariables: {
    primaryColor: '#e8f0fa',
    primaryBorderColor: '#7a92b0',
    lineColor: '#4a5a6a',
    noteBkgColor: '#fdf6dc',
    noteBorderColor: '#d8c88a',
    clusterBkg: '#fafafa',
    clusterBorder: '#b8b8b8',
    edgeLabelBackground: '#ffffff',
  },
} as const;

export const blocksOf = ({
  path,
  text,
}: Page): { readonly path: string; readonly block: string }[] =>
  [...text.matchAll(/^```mermaid\n(.*?)^```$/gms)].map(([, block = '']) => ({ path, block }));

const openBrowser = async () => {
  const executablePath = BROWSERS.find((path) => path !== undefined && existsSync(path));
  const fix = 'apt-get install chromium, or set PUPPETEER_EXECUTABLE_PATH';
  if (executablePath === undefined) {
    say(`no browser found, diagrams stay code: ${fix}`);
    return undefined;
  }
  // Chromium refuses to run as root inside its sandbox; what it draws here is our own.
  const args = process.getuid?.() === 0 ? ['--no-sandbox'] : [];
  try {
    return await puppeteer.launch({ executablePath, args });
  } catch (error) {
    say(`${executablePath} does not start (${String(error).split('\n')[0]}): ${fix}`);
    return undefined;
  }
};

/** Drawings by the text of their block. */
export const draw = async (pages: readonly Page[]): Promise<Map<string, string>> => {
  const drawings = new Map<string, string>();
  const browser = await openBrowser();
  if (!browser) return drawings;
  for (const { path, block } of pages.flatMap(blocksOf)) {
    const options = { mermaidConfig: MERMAID, svgId: `diagram-${drawings.size + 1}` };
    try {
      const { data } = await renderMermaid(browser, block, 'svg', options);
      const svg = Buffer.from(data).toString();
      const [, width] = /max-width: ([\d.]+px)/.exec(svg) ?? [];
      drawings.set(block, `<figure class="diagram" style="--width: ${width}">${svg}</figure>`);
    } catch (error) {
      const [type = 'diagram'] = block.split('\n', 1);
      const reason = String(error).split('\n').slice(0, 3).join('\n');
      say(`${path}: the ${type} cannot be drawn: ${reason}`);
      process.exitCode = 1;
    }
  }
  await browser.close();
  return drawings;
};
