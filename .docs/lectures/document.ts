/** Turns a deck into one HTML file. Its scripts, pictures and programs are inside, so it works anywhere, and offline. */
import { existsSync, readFileSync } from 'node:fs';
import { extname, join, posix } from 'node:path';
import { unescape } from 'node:querystring';
import { blocksOf } from '../../labs/harness/book/chapter.ts';
import { htmlOf } from '../../labs/harness/book/markdown.ts';
import { messageOf } from '../../reference/contracts/faults.ts';
import { escaped, type PageBundle } from '../../reference/picture/document.ts';
import { ROOT } from '../../reference/start/bundle.mjs';
import { commandOf } from '../playground/predictions/files.ts';
import { needsOf, scriptOf } from '../playground/predictions/script.ts';
import { experimentOf, type Experiment } from '../playground/predictions/section.ts';
import type { Deck, Slide } from './deck.ts';
import { outputOf, type Excerpt } from './references.ts';

export interface DeckFile {
  readonly html: string;
  /** Each problem begins with the file and the line. */
  readonly problems: readonly string[];
}

const dataUrlOf = (type: string, content: string | Buffer): string =>
  `data:${type};base64,${Buffer.from(content).toString('base64')}`;

/** A slide shows `Promise<void>` as it is written. An unclosed tag would also swallow the slides after it. */
const KEPT_HTML = /^ *<(?:!--|\/?(?:br|sub|sup) ?\/?>)/i;

const PICTURE = /\.(?:avif|gif|jpe?g|png|svg|webp)$/i;

const pictureUrlOf = (file: string): string => {
  const type = extname(file).slice(1).toLowerCase().replace('svg', 'svg+xml');
  return dataUrlOf(`image/${type}`, readFileSync(file));
};

export const minutesOf = (slides: readonly Slide[]): number =>
  slides.reduce((sum, { minutes }) => sum + minutes, 0);

/** @param bundle The script and the style of the page, with the notices of their licences. */
export const documentOf = async (deck: Deck, bundle: PageBundle): Promise<DeckFile> => {
  const problems: string[] = [];
  /** The script of each program that a slide runs, by its command. */
  const workers = new Map<string, Promise<string | null>>();

  /** The deck can be copied away from the site, so a chapter's link into the kit becomes its text. */
  const textHtml = (markdown: string, path: string, { line }: Slide): string => {
    const report = (reason: string): undefined =>
      void problems.push(`${deck.path}:${line}: ${reason}`);
    const linkTo = (target: string): string | undefined => {
      if (/^\w+:/.test(target)) return target;
      if (path !== deck.path) return undefined;
      return report(
        `the link to ${target} is no reference. A reference names a .md file, and stands alone on its line`,
      );
    };
    const pictureAt = (target: string): string | undefined => {
      const folder = posix.dirname(path);
      const file = join(ROOT, folder, unescape(target));
      if (PICTURE.test(file) && existsSync(file)) return pictureUrlOf(file);
      return report(
        `there is no picture ${target}. Save it as PNG, JPEG or SVG, and give its path from ${folder}/`,
      );
    };
    return htmlOf(markdown, {
      keptHtml: KEPT_HTML,
      hrefOf: (target, label) => (label === undefined ? pictureAt(target) : linkTo(target)),
    });
  };

  /** Returns null for a program that needs more than a browser has. Its slide then says that the output is recorded. */
  const workerOf = async (experiment: Experiment, { line }: Slide): Promise<string | null> => {
    if (needsOf(experiment)) return null;
    try {
      return await scriptOf({ chapter: { path: `${deck.path}:${line}` }, experiment });
    } catch (error) {
      problems.push(messageOf(error));
      return null;
    }
  };

  /** The page has the output that the chapter quotes, for printing. `page/runs.ts` replaces it by that of a new run. */
  const runHtml = (run: string, { lines }: Excerpt, slide: Slide): string => {
    const experiment = experimentOf('', run);
    const command = experiment ? commandOf(experiment) : '';
    if (experiment && !workers.has(command)) workers.set(command, workerOf(experiment, slide));
    const output = outputOf(run).slice(lines && lines[0] - 1, lines?.[1]);
    return `<figure class="run"${lines ? ` data-first="${lines[0]}" data-last="${lines[1]}"` : ''}>
<figcaption><code>${escaped(command)}</code><output></output></figcaption>
<pre class="fragment">${output.map((text) => `<span>${escaped(text)}\n</span>`).join('')}</pre></figure>\n`;
  };

  const slideHtml = (slide: Slide, index: number): string => {
    const excerptHtml = (excerpt: Excerpt): string[] =>
      blocksOf(excerpt.markdown).map(({ kind, markdown }) =>
        kind === 'run'
          ? runHtml(markdown, excerpt, slide)
          : textHtml(markdown, excerpt.path, slide),
      );
    const steps = slide.steps.map(
      (step, number) =>
        `<div class="step${number > 0 ? ' fragment' : ''}">${step.flatMap(excerptHtml).join('')}</div>`,
    );
    // Without its id, a heading cannot be mistaken for the address of a slide.
    const heading = textHtml(`${index === 0 ? '#' : '##'} ${slide.title}`, deck.path, slide);
    const start = minutesOf(deck.slides.slice(0, index));
    const time = slide.minutes > 0 ? `**Minutes ${start} to ${start + slide.minutes}.** ` : '';
    return `<section data-line="${slide.line}" data-timing="${60 * slide.minutes}">
${heading.replace(/ id=".*?"/, '')}${steps.join('\n')}
<aside class="notes">${textHtml(time + slide.notes, deck.path, slide)}</aside></section>`;
  };

  const slides = deck.slides.map(slideHtml);
  const scripts = await Promise.all(
    [...workers].map(async ([command, script]) => [command, await script]),
  );
  // With the class `print-pdf`, reveal.js leaves printing to `deck.css`.
  const html = `<!doctype html>
<html lang="en" class="print-pdf">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(deck.slides[0]?.title ?? '')}</title>
<link rel="icon" href="data:,">
<style>${bundle.style}</style>
<noscript><p>These slides need scripts.</p></noscript>
<div class="reveal"><div class="slides">${slides.join('\n')}</div></div>
<script type="application/json" id="workers">${JSON.stringify(scripts).replaceAll('<', '\\u003c')}</script>
<script src="${dataUrlOf('text/javascript;charset=utf-8', bundle.script)}"></script>
</html>
`;
  return { html, problems };
};
