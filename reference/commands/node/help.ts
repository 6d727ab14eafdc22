/** The help of `npm run node`: the list of all subcommands, and the options of each. */
import { explained, fitted } from '#reference/terminal/fitted.ts';
import { describeWords, type OptionSpec } from '#reference/terminal/words.ts';
import { plumbing } from './plumbing/commands.ts';
import { common, type Subcommand } from './subcommand.ts';

export type Described = Pick<Subcommand, 'usage' | 'summary' | 'verbs' | 'forms'>;

/** Commands by their names, under headings. */
export type Groups<Command> = { readonly [heading: string]: { readonly [name: string]: Command } };

/** The width of the first column. Most subcommands fit into it with their arguments. */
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

/**
 * The help of one verb (the second word of a subcommand), as for `vote help`. Where `help` can be the name of a file, a
 * member or a currency, it is read as that name: `export help`, `propose currency help`.
 */
export const helpOfVerb = (
  name: string,
  { verbs = {} }: Described,
  [verb = '', word, ...later]: readonly string[],
): string | undefined => {
  const chosen = Object.hasOwn(verbs, verb) ? verbs[verb] : undefined;
  if (!chosen) return undefined;
  const cannotBeName = ['', 'ID', 'WHAT'].includes(chosen.usage) || chosen.restMin > 1;
  const isHelp =
    cannotBeName &&
    word === 'help' &&
    later.every((each, at) => Object.hasOwn(common, each) || later[at - 1] === 'data');
  return isHelp ? helpOf(`${name} ${verb}`, chosen, chosen.words) : undefined;
};

export const helpOf = (
  name: string,
  { usage, summary, verbs, forms }: Described,
  optionSpec: OptionSpec,
): string =>
  [
    ...fitted([`npm run node ${name} ${usage}`.trimEnd(), `  ${summary}`]),
    '',
    ...(verbs ? [...inRows(verbs), ''] : []),
    ...(forms ? [...fitted(forms.map((form) => `  ${form}`)), ''] : []),
    ...fitted(['Options (no dashes needed), with defaults in brackets:']),
    ...describeWords(optionSpec),
  ].join('\n');
