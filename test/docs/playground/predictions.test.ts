/** How the playground reads the predictions of the chapters. `test/browser/predictions.system.test.ts` plays them. */
import { describe, expect, it } from 'vitest';
import { readContents } from '#labs/harness/book/contents.ts';
import { ROOT } from '#start/built.mjs';
import { scriptOf } from '../../../.docs/playground/predictions/script.ts';
import { sectionsIn } from '../../../.docs/playground/predictions/section.ts';

const pages = readContents(ROOT).flatMap((part) => part.pages);
const sections = sectionsIn(pages);

const chapterWith = (answer: string) => ({
  path: 'modules/16-new.md',
  title: 'New',
  url: 'course/16-new.html',
  text: `## Predict Before You Code\n\nWhat?\n\n<details>\n<summary>This</summary>\n\n${answer}\n\n</details>\n`,
});

describe('the predictions of the playground', () => {
  it('has one for each chapter but the first, with an explanation', () => {
    const chapters = pages.filter(({ path }) => /^modules\/\d\d-/.test(path));
    expect([...new Set(sections.map(({ chapter }) => chapter))]).toEqual(chapters.slice(1));
    expect(sections.filter(({ explanation }) => explanation.trim() === '')).toEqual([]);
  });

  it('does not repeat the output in the explanation', () => {
    expect(sections.filter(({ explanation }) => explanation.includes('<!--'))).toEqual([]);
  });

  it("gives each its own id, also if a teacher's chapter has a number of the kit", () => {
    const all = sectionsIn([...pages, chapterWith('<!-- ran: modules/run/02-names.ts -->')]);
    const ids = all.map(({ id }) => id);
    expect(ids).toEqual(
      expect.arrayContaining(['16', '16b', '17', '17b', '18', '18b', '19', '19b']),
    );
    expect(new Set(ids).size).toBe(ids.length);
  });

  it('names the chapter whose prediction has nothing to run', () => {
    expect(() => sectionsIn([chapterWith('Nothing.')])).toThrow(/16-new.md: .* cannot play/);
  });

  it('names the chapter whose program needs more than a browser has', async () => {
    const [section] = sectionsIn([chapterWith('<!-- ran: modules/run/11-killed.ts -->')]);
    await expect(scriptOf(section)).rejects.toThrow(/16-new.md: .*stand-in.*node:child_process/s);
  });
});
