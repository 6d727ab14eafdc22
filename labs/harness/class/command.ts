/** What each command of `npm run grade` has: its words, and what it does. */
import type { ParsedArgs, OptionSpec } from '#reference/terminal/words.ts';
import type { CommandContext } from '../context/context.ts';

export interface Command {
  /** What follows its name: `FOLDER OUT`. */
  readonly usage: string;
  readonly summary: string;
  readonly words: OptionSpec;
  /** So many words may be none of the option spec. */
  readonly restMax: number;
  /** Does it, and gives the exit code. Throws Fault `usage` for what was typed wrongly. */
  run(args: ParsedArgs, context: CommandContext): Promise<number>;
}
