/** Turns the flags of `npm run lab` into words, and chooses the help that `--help` shows. */
import { readFlags, type Flags } from '#reference/terminal/words.ts';
import { hasGraft } from '../graft/layer-labs.ts';
import { optionSpec } from './grammar.ts';
import { labOf } from '../context/lab-name.ts';

/** With `--help`, the words are `help`, `07 help` or `07 graft help`, whatever else was typed. */
export const labFlags = (typed: readonly string[]): Flags => {
  const flags = readFlags(typed, optionSpec);
  // These two are subcommands, and are left out here so that `gate --help` asks for help and does not name a gate.
  const { gate: _gate, replay: _replay, ...options } = optionSpec;
  const { asksFor } = readFlags(typed, options);
  if (asksFor !== 'help') return { ...flags, asksFor };
  const lab = labOf(typed[flags.operandAt] ?? '');
  const graft = lab && hasGraft(lab) && flags.words.includes('graft') ? ['graft'] : [];
  return { ...flags, asksFor, words: lab ? [lab.number, ...graft, 'help'] : ['help'] };
};
