/**
 * The figures in `modules/pictures/` are what `.docs/figures/` draws from today's code. After a change, draw them again
 * and look at them:
 *
 *     npm run renew figures
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { ROOT } from '#test/support/command.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';
import { PAGES } from './pages.ts';

const namesIn = (folder: string, ending: string) =>
  readdirSync(join(ROOT, folder))
    .filter((file) => file.endsWith(ending))
    .map((file) => file.slice(0, -ending.length));

const FIGURES = namesIn('.docs/figures', '.ts');
const shown = PAGES.flatMap((page) => [
  ...textOf(page).matchAll(/!\[([^\]]*)\]\(pictures\/([\w-]+)\.svg\)/g),
]);

describe.each(FIGURES)('the figure %s', (name) => {
  it('is up to date', async () => {
    // Some figures import a chapter's program, which prints its run.
    const log = vi.spyOn(console, 'log').mockReturnValue();
    onTestFinished(() => log.mockRestore());
    const { draw } = await import(join(ROOT, '.docs/figures', `${name}.ts`));
    expectRecorded(`modules/pictures/${name}.svg`, await draw());
  });

  it('stands in one page, with a text for those who cannot see it', () => {
    const texts = shown.filter(([, , file]) => file === name).map(([, text]) => text);
    expect(texts).toHaveLength(1);
    expect(texts[0].split(/\s+/).length).toBeGreaterThan(15);
  });
});

it('no figure is left over from a program that is gone', () => {
  expect(namesIn('modules/pictures', '.svg').toSorted()).toEqual(FIGURES.toSorted());
});
