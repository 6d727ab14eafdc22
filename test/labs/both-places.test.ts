/** The pages and stubs of the kit's labs suit a terminal and the workbench, which shows them as they are written. */
import { readdirSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { ELECTIVES, LABS, WARM_UP } from '#labs/catalog.ts';
import { textOf } from '#test/support/text.ts';

/** What the workbench's editor shows without wrapping on a screen of 1366 by 768. */
const COLUMNS_MAX = 72;

/** A teacher's own labs follow these, and may be written for a terminal alone. */
const OF_KIT = [WARM_UP, ...LABS.filter(({ number }) => Number(number) <= 13), ...ELECTIVES];

const filesIn = (folder: string): string[] =>
  readdirSync(folder).map((name) => `${folder}/${name}`);

/** A table counts as a part of the paragraph that introduces it. */
const paragraphsOf = (page: string): string[] => textOf(page).split(/\n\n(?!\|)/);

const commentsOf = (file: string): string[] =>
  textOf(file).match(/\/\*.*?\*\/|(?:\/\/[^\n]*\n\s*)+/gs) ?? [];

describe.each(OF_KIT)('$name', ({ name }) => {
  const files = filesIn(`labs/${name}`);
  const stubs = filesIn(`labs/${name}/stub`);

  it(`has no stub with a line of more than ${COLUMNS_MAX} columns`, () => {
    const lines = stubs.flatMap((file) => textOf(file).split('\n'));
    expect(lines.filter((line) => line.length > COLUMNS_MAX)).toEqual([]);
  });

  it('says "terminal" wherever a page or a comment names a command', () => {
    const texts = [
      ...files.filter((file) => file.endsWith('.md')).flatMap(paragraphsOf),
      ...[...stubs, ...files.filter((file) => file.endsWith('/given.ts'))].flatMap(commentsOf),
    ];
    const naming = texts.filter((text) => /npm[\s*/]+run/.test(text));
    expect(naming).not.toEqual([]);
    expect(naming.filter((text) => !text.includes('terminal'))).toEqual([]);
  });
});
