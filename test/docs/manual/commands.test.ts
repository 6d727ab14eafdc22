/** The pages on commands and their JSON agree with the code. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { describe, expect, it } from 'vitest';
import { groups, subcommands } from '#reference/commands/node/node.ts';
import { plumbing } from '#reference/commands/node/plumbing/commands.ts';
import { plumbs } from '#reference/commands/node/plumbing/layers.ts';
import { subcommand, type Subcommand } from '#reference/commands/node/subcommand.ts';
import { methods } from '#reference/operations/methods.ts';
import { currentName, olderName } from '#reference/operations/shared/old-names.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import type { Word } from '#reference/terminal/words.ts';
import { ROOT } from '#test/support/command.ts';
import { textOf } from '#test/support/text.ts';
import { code, codesIn, hasTables, namesUnder, pageOf, rowsUnder, wordsOf } from './page.ts';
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

/** Phrases of the help, and what the page says instead, because its reader has not just typed the subcommand. */
const REWORDED = {
  'adds this option to the suggested': 'only adds "with ..." to the printed',
  'one invitation for all newcomers': 'an invitation that any newcomer can use',
  'invitation.txt, if it is long': 'invitation.txt, if too long to print',
  'runs your layers: those whose labs you have passed, or exactly these':
    'runs your code for the named layers; "mine" means all whose labs you have passed',
  'also in the background': 'even one in the background',
  'keeps the address from': 'hides its address from',
  'pays a replaced key, a DID that is very similar to a known DID, or a list a second time':
    'pays even a replaced key or a DID that resembles a known one; pays a paid list again',
  'begins after this entry, so it skips an older one that arrived late':
    'begins after this entry; older entries that arrive later are missed',
  'shows a currency, and stores its entries': 'starts to show a currency and to store its entries',
  'AUTHOR#NUMBER': 'AUTHOR#SEQUENCE, such as ann#3',
  'a number whose votes are split': 'a certificate whose votes are split',
  'entries after a fork that shall count': 'entries of the branches that shall win their forks',
  'the present or founding one': 'unchanged, or the usual one for a newcomer',
  'stewards who must agree, if not all': 'how many must agree (default: all)',
  'the wished one': 'the one that the newcomer asked for',
  'both generations of the snapshot': 'the current and the previous snapshot',
};

const listOfGroup = (group: { readonly [name: string]: Subcommand }): string =>
  Object.entries(group).map(entryOf).join('\n');

const reworded = (list: string): string =>
  Object.entries(REWORDED).reduce((text, [help, page]) => text.replaceAll(help, page), list);

it('rewords only phrases that the help has', () => {
  const help = Object.values(groups).map(listOfGroup).join();
  expect(Object.keys(REWORDED).filter((phrase) => !help.includes(phrase))).toEqual([]);
});

hasTables('commands', {
  common: () => wordsOf(COMMON),
  ...Object.fromEntries(
    Object.entries(groups).map(([heading, group]) => [heading, () => reworded(listOfGroup(group))]),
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

it('has every older name', () => {
  const older = [...Object.keys(subcommands), ...Object.keys(methods)].flatMap(
    (name) => olderName(name) ?? [],
  );
  const rows = rowsUnder('versions', 'Older names').map((row) => codesIn(row.join()));
  expect(new Set(rows)).toEqual(new Set(older.map((name) => [name, currentName(name)])));
});

it('shows the real output of canon', () => {
  const [, input = '', canonical] = /echo '(.+)' \| .* canon\n {4}(.+)/.exec(pageOf('json'))!;
  expect(plumbs.canon(Buffer.from(input))).toEqual({ ok: true, value: { canonical } });
});
