/**
 * Suggests what the user meant by an unknown or misplaced subcommand of `npm run node`: `ledger quarantine list` means
 * `quarantine list`.
 */
import { Fault } from '#contracts/faults.ts';
import { nearest } from '#reference/terminal/words.ts';
import type { Subcommand } from './subcommand.ts';

type Subcommands = { readonly [name: string]: Pick<Subcommand, 'verbs'> };

const hasVerb = ({ verbs = {} }: Pick<Subcommand, 'verbs'>, word: string): boolean =>
  Object.hasOwn(verbs, word);

/** The subcommand that these words begin with. If there is none, the subcommands that have the first word as a verb. */
const commandsWith = (
  subcommands: Subcommands,
  [word = '', next = '']: readonly string[],
): readonly string[] => {
  if (!Object.hasOwn(subcommands, word)) {
    const owners = Object.keys(subcommands).filter((name) => hasVerb(subcommands[name]!, word));
    return owners.map((name) => `${name} ${word}`);
  }
  return [hasVerb(subcommands[word]!, next) ? `${word} ${next}` : word];
};

const question = (commands: readonly string[]): string =>
  `did you mean ${commands.map((each) => `"npm run node ${each}"`).join(' or ')}?`;

/** Throws Fault `usage` if the second word is not a verb of this subcommand, and belongs to another subcommand. */
export const refuseMisplaced = (
  name: string,
  words: readonly string[],
  subcommands: Subcommands,
): void => {
  const { verbs } = subcommands[name]!;
  const [word = ''] = words;
  if (!verbs || Object.hasOwn(verbs, word)) return;
  const meant = commandsWith(subcommands, words);
  if (meant.length === 0) return;
  throw new Fault('usage', `${name}: unknown command "${word}"; ${question(meant)}`);
};

/** The refusal of a first word that no subcommand and no plumbing command has. */
export const unknownName = (
  name: string,
  words: readonly string[],
  subcommands: Subcommands,
  plumbing: readonly string[],
): Fault => {
  const meant = commandsWith(subcommands, [name, ...words]);
  const near = nearest(name, [...Object.keys(subcommands), ...plumbing]);
  const typo = near === undefined ? undefined : `did you mean "${near}"?`;
  const hint = meant.length > 0 ? question(meant) : (typo ?? '"npm run node" lists the commands');
  return new Fault('usage', `unknown command "${name}"; ${hint}`);
};
