/** Commands in an answer that its reader types: they name the directory of the node, unless it is the usual one. */
import type { ParsedArgs } from '#reference/terminal/words.ts';
import type { Home } from '../home/home.ts';
import type { Answer } from '../method.ts';
import { dataWords } from '../network/link-advice.ts';
import { show, type Printer } from '../subcommand.ts';

/** A command in quotes, or one that ends its line. What "the other stewards type" is for their directories. */
const COMMAND = /(?<!stewards type )"npm run node [^"]*(?=")|(?<!")npm run node .*$/gm;

/** Adds the directory to every command in a text that its reader types. */
export const commandsHere = (home: Home, text: string): string =>
  text.replaceAll(COMMAND, (command) => `${command}${dataWords(home)}`);

/** As `show`, for an answer with commands in it. */
export const showHere = <Value>(
  home: Home,
  answer: Answer<Value>,
  args: ParsedArgs,
  print: Printer<Value>,
): number =>
  show(
    answer.ok ? answer : { ...answer, reason: commandsHere(home, answer.reason) },
    args,
    (value) => print(value).map((line) => commandsHere(home, line)),
  );
