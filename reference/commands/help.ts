/** The help of `npm run node`: all subcommands, and the words of one. */
import { plumbing } from '#reference/operations/plumbing/commands.ts';
import type { Subcommand } from '#reference/operations/subcommand.ts';
import { explained, fitted } from '../terminal/fitted.ts';
import { describeWords, type OptionSpec } from '../terminal/words.ts';

export type Described = Pick<Subcommand, 'usage' | 'summary' | 'verbs'>;

/** Commands by their names, under headings. */
export type Groups<Command> = { readonly [heading: string]: { readonly [name: string]: Command } };

/** Most subcommands with what follows them are not longer. */
const NAME_COLUMNS = 30;

const inRows = (commands: { readonly [name: string]: Partial<Described> }): string[] =>
  Object.entries(commands).flatMap(([name, { usage = '', summary = '' }]) =>
    explained(`${name} ${usage}`.trimEnd(), summary, NAME_COLUMNS),
  );

const underHeadings = (groups: Groups<Partial<Described>>): string[] =>
  Object.entries(groups).flatMap(([heading, commands]) => [
    ...fitted([`${heading}:`]),
    ...inRows(commands),
    '',
  ]);

export const overview = (groups: Groups<Described>): string =>
  [
    'npm run node SUBCOMMAND [OPTIONS]',
    '',
    ...underHeadings({ ...groups, 'Plumbing, with JSON on standard input': plumbing.commands }),
    ...fitted(['For the options of a subcommand: npm run node SUBCOMMAND help']),
  ].join('\n');

export const helpOf = (
  name: string,
  { usage, summary, verbs }: Described,
  optionSpec: OptionSpec,
): string =>
  [
    ...fitted([`npm run node ${name} ${usage}`.trimEnd(), `  ${summary}`]),
    '',
    ...(verbs ? [...inRows(verbs), ''] : []),
    ...fitted(['Options (no dashes needed), with defaults in brackets:']),
    ...describeWords(optionSpec),
  ].join('\n');
