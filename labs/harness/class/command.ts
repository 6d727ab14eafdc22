/** The interface of a command of `npm run grade`: its help text, its options, and the function that runs it. */
import type { ParsedArgs, OptionSpec } from '#reference/terminal/words.ts';
import type { CommandContext } from '../context/context.ts';

export interface Command {
  /** The arguments that follow the command's name in its help, such as `FOLDER OUT`. */
  readonly usage: string;
  readonly summary: string;
  readonly words: OptionSpec;
  /** The largest number of positional arguments, which are the arguments that are not options of `words`. */
  readonly restMax: number;
  /** Runs the command, and returns the exit code. Throws Fault `usage` if the arguments are wrong. */
  run(args: ParsedArgs, context: CommandContext): Promise<number>;
}
