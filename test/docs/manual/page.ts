/**
 * A page of the manual, as its test reads it. A table between `<!-- from the code: NAME -->` and `<!-- end -->` is made
 * from the code: `npm run renew` writes it into its page.
 */
import { expect, it } from 'vitest';
import type { OptionSpec } from '#reference/terminal/words.ts';
import { expectRecorded } from '#test/support/recorded.ts';
import { textOf } from '#test/support/text.ts';

export type Row = readonly string[];

const BLOCK = /<!-- from the code: (.+?) -->\n(.*?)<!-- end -->/gs;

/** `storage` is `modules/manual/storage.md`. A name with `.md` is a path from the root. */
const pathOf = (page: string): string =>
  page.endsWith('.md') ? page : `modules/manual/${page}.md`;

export const pageOf = (page: string): string => textOf(pathOf(page));

/** The text under a heading, up to the next heading of the same or a higher rank. */
export const sectionOf = (page: string, heading: string): string => {
  const lines = pageOf(page).split('\n');
  const rankOf = (line: string): number => /^#+(?= )/.exec(line)?.[0].length ?? Infinity;
  const first = lines.findIndex((line) => rankOf(line) < Infinity && line.endsWith(`# ${heading}`));
  if (first === -1) throw new Error(`${pathOf(page)} has no heading "${heading}"`);
  const rest = lines.slice(first + 1);
  const end = rest.findIndex((line) => rankOf(line) <= rankOf(lines[first]!));
  return rest.slice(0, end === -1 ? undefined : end).join('\n');
};

/** The tables of a text, each as its rows without the headings. */
export const tablesIn = (text: string): Row[][] =>
  (text.match(/^(?:\|.*\n?)+/gm) ?? []).map((lines) =>
    lines
      .trimEnd()
      .split('\n')
      .slice(2)
      .map((row) =>
        row
          .split(/(?<!\\)\|/)
          .slice(1, -1)
          .map((cell) => cell.trim()),
      ),
  );

/** The rows of all tables under a heading. */
export const rowsUnder = (page: string, heading: string): Row[] =>
  tablesIn(sectionOf(page, heading)).flat();

/** The first group of each match. */
export const matches = (text: string, pattern: RegExp): string[] =>
  [...text.matchAll(pattern)].map(([, found = '']) => found);

/** What a text has between backticks. */
export const codesIn = (text: string): string[] => matches(text, /`([^`\n]+)`/g);

/** The names in the first column of the tables under a heading: a test compares them with a list of the code. */
export const namesUnder = (page: string, heading: string): string[] =>
  rowsUnder(page, heading).flatMap(([first = '']) => codesIn(first));

export const code = (text: string): string => `\`${text}\``;

export const table = (headings: Row, rows: readonly Row[]): string =>
  [headings, headings.map(() => '---'), ...rows]
    .map((row) => `| ${row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n')
    .replaceAll('|  |', '| |');

export const fenced = (language: string, ...lines: readonly string[]): string =>
  [`\`\`\`${language}`, ...lines, '```'].join('\n');

/** A list of names with their meanings. */
export const listOf = (items: readonly Row[]): string =>
  items.map(([name = '', meaning]) => `- ${code(name)}: ${meaning}`).join('\n');

/** The words of a command, as its help explains them. */
export const wordsOf = (words: OptionSpec): string =>
  listOf(
    Object.entries(words).map(([word, { value, summary, byDefault }]) => [
      value === undefined ? word : `${word} ${value}`,
      byDefault === undefined ? summary : `${summary} (default: ${byDefault})`,
    ]),
  );

/** Adds the test that a page has exactly these generated tables. */
export const hasTables = (page: string, tables: { readonly [name: string]: () => string }): void =>
  it('has its tables as the code makes them', () => {
    const names = [...pageOf(page).matchAll(BLOCK)].map(([, name = '']) => name);
    expect(names.sort()).toEqual(Object.keys(tables).sort());
    const made = pageOf(page).replace(
      BLOCK,
      (_, name: string) => `<!-- from the code: ${name} -->\n\n${tables[name]!()}\n\n<!-- end -->`,
    );
    expectRecorded(pathOf(page), made);
  });
