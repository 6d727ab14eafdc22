/** How the playground reads the predictions of the chapters. `test/browser/predictions.system.test.ts` plays them. */
import { describe, expect, it } from 'vitest';
import { readContents } from '#labs/harness/book/contents.ts';
import { ROOT } from '#start/built.mjs';
import { scriptOf } from '../../../.docs/playground/predictions/script.ts';
import { sectionOf } from '../../../.docs/playground/predictions/section.ts';

const pages = readContents(ROOT).flatMap((part) => part.pages);
const sections = pages.flatMap((page) => sectionOf(page) ?? []);

const chapterWith = (answer: string) => ({
  path: 'modules/16-new.md',
  title: '16: New',
  url: 'course/16-new.html',
  text: `## Predict Before You Code\n\nWhat?\n\n<details>\n<summary>This</summary>\n\n${answer}\n\n</details>\n`,
});

describe('the predictions of the playground', () => {
  it('has one for each chapter but the first, with an explanation', () => {
    const chapters = pages.filter(({ path }) => /^modules\/\d\d-/.test(path));
    const explained = sections.filter(({ explanation }) => explanation.trim() !== '');
    expect(explained.map(({ chapter }) => chapter)).toEqual(chapters.slice(1));
  });

  it('names the chapter whose prediction has nothing to run', () => {
    expect(() => sectionOf(chapterWith('Nothing.'))).toThrow(/16-new.md: .* cannot play/);
  });

  it('names the chapter whose program needs more than a browser has', async () => {
    const section = sectionOf(chapterWith('<!-- ran: modules/run/11-killed.ts -->'))!;
    await expect(scriptOf(section)).rejects.toThrow(/16-new.md: .*stand-in.*node:child_process/s);
  });
});
