/** The pages on commands and their JSON agree with the code. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { groups, subcommands } from '#reference/commands/node/node.ts';
import { plumbing } from '#reference/commands/node/plumbing/commands.ts';
import { plumbs } from '#reference/commands/node/plumbing/layers.ts';
import { subcommand, type Subcommand } from '#reference/commands/node/subcommand.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import type { Word } from '#reference/terminal/words.ts';
import { ROOT } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { code, hasTables, namesUnder, pageOf, rowsUnder, wordsOf } from './page.ts';
import { formsOf } from './forms.ts';

const COMMON = subcommand({ summary: '', run: () => Promise.resolve(EXIT.ok) }).words;

/** The words of a subcommand. Several words that an earlier one explains in the same way get one line together. */
const wordLinesOf = (name: string, own: readonly (readonly [string, Word])[]): string => {
  const all = Object.entries(subcommands);
  const [lender] = all
    .slice(
      0,
      all.findIndex(([each]) => each === name),
    )
    .map(([earlier, { words }]) => ({
      earlier,
      shared: own.filter(([word, meaning]) => isDeepStrictEqual(words[word], meaning)),
    }))
    .filter(({ shared }) => shared.length > 1);
  if (!lender) return wordsOf(Object.fromEntries(own));
  const rest = own.filter((each) => !lender.shared.includes(each));
  const names = lender.shared.map(([word]) => code(word)).join(', ');
  return `${wordsOf(Object.fromEntries(rest))}\n- ${names}: as for ${code(lender.earlier)}`.trim();
};

/** The forms of a subcommand, and below them its own words. */
const entryOf = ([name, command]: readonly [string, Subcommand]): string => {
  const forms = formsOf(name, command).map(
    ([typed, { usage, summary, verbs }]) =>
      `- **${code(verbs ? typed : `${typed} ${usage}`.trim())}** ${summary}`,
  );
  const own = Object.entries(command.words).filter(([word]) => !(word in COMMON));
  if (own.length === 0) return forms.join('\n');
  const heading = forms.length > 1 ? [`- Words of ${code(name)}:`] : [];
  return [...forms, ...heading, wordLinesOf(name, own).replace(/^/gm, '  ')].join('\n');
};

hasTables('commands', {
  common: () => wordsOf(COMMON),
  ...Object.fromEntries(
    Object.entries(groups).map(([heading, group]) => [
      heading,
      () => Object.entries(group).map(entryOf).join('\n'),
    ]),
  ),
});

describe('the page on JSON', () => {
  hasTables('json', { plumbing: () => wordsOf(plumbing.optionSpec) });
});

it('has every exit code', () => {
  const rows = rowsUnder('commands', 'Exit codes');
  expect(rows.map(([exit]) => Number(exit))).toEqual(Object.values(EXIT));
});

it('has every environment variable of the kit that a node command reads', () => {
  const sources = ['commands/node', 'daemon', 'operations'].flatMap((folder) =>
    readdirSync(join(ROOT, 'reference', folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => textOf(`reference/${folder}/${name}`)),
  );
  const read = [...sources, textOf('reference/main.ts')]
    .join()
    .match(/(?<=process\.env\[')[A-Z_]+/g);
  expect(new Set(namesUnder('commands', 'Environment variables'))).toEqual(new Set(read));
});

it('shows the real output of canon', () => {
  const [, input = '', canonical] = /echo '(.+)' \| .* canon\n {4}(.+)/.exec(pageOf('json'))!;
  expect(plumbs.canon(Buffer.from(input))).toEqual({ ok: true, value: { canonical } });
});
