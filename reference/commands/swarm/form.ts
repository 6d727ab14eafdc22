/**
 * The type of a form of `npm run swarm`: one kind of run, such as `compare` or `audit`, with the options ("words") that
 * it accepts.
 */
import type { ParsedArgs, OptionSpec } from '../../terminal/words.ts';

export interface SwarmForm {
  /** The word that selects this form. The form without such a word is the default. */
  readonly word?: string;
  /** The heading of its part of the help. */
  readonly summary: string;
  /** The words that its part of the help explains. */
  readonly optionSpec: OptionSpec;
  /** Words of other forms that this form accepts, too. */
  readonly borrowed: readonly string[];
  /** Commands, and what each one shows. */
  readonly examples: { readonly [typed: string]: string };
  /** Runs the form and returns the exit code. Throws Fault `usage` for impossible words. */
  run(args: ParsedArgs): Promise<number>;
}

/** What a word adds to the output of a run. */
export interface Addition {
  /** The lines that are printed for people after the run. */
  readonly lines: readonly string[];
  /** The fields that are added to the output of `json`. */
  readonly fields: object;
  /** The files that the word has replaced. */
  readonly replaced?: readonly string[];
}
