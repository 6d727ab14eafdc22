/**
 * Rewrites the commands that messages suggest, so that the user can type them as printed. The kit's texts have them in
 * the form for a clone, `npm run lab 07`. A project that has the kit as a package may lack these scripts: there it is
 * `npx murmuration-kit lab 07`.
 *
 * A suggested `node` command also gets the data directory of the command that is running. One that leads to starting a
 * node also gets its option `with mine`, which selects the learner's own layers.
 *
 * Text that a user has written is not changed: `asWritten` marks it before it goes into a line.
 */
import { Fault } from '#contracts/faults.ts';
import { RUN } from '#start/typed-in-clone.mjs';
import { quoted } from './quoted.ts';

const IN_CLONE = 'npm run';

/** The flag `-s` is dropped too: it silences npm, and npx needs no such flag. */
const COMMAND = /\bnpm run (?:-s )?(?=(?:demo|grade|lab|node|sim|swarm)\b)/g;

/** An invisible character that keeps a command in a user's text from being rewritten. */
const MARK = '\u2060';
const MARKED = `npm${MARK} run`;

/** The arguments for the data directory, such as ` data ./alice`, while `advisingWith` runs a command. */
let dataWords: string | undefined;

/** What follows `with` in that command, such as `mine`. */
let ownLayers: string | undefined;

/** Matches the commands that lead to a running node, unless they already name layers. */
const TOWARDS_START =
  /\bnpm run node (?:init|invite|join (?:"[^"]*"|'[^']*'|\S+)|start)(?=[\s"]|$)(?! with )/g;

const withOwnLayers = (text: string): string =>
  text.replaceAll(TOWARDS_START, (command) =>
    ownLayers === undefined ? command : `${command} with ${quoted(ownLayers)}`,
  );

/** A command of `node` in quotes, which may have quoted words, or one that ends its line. */
const OF_NODE = /(?<=")npm run node (?: "[^"]*"| '[^']*'|[^"\n])*(?=")|(?<!")npm run node .*$/gm;

/** After these words comes a command that somebody else types, or only the form of a command. */
const NOT_FOR_READER =
  /(?:(?<!every steward )types:|to type:?|stewards type|a steward:|ask for|joins with|file that|expected:) "?$/;

/** These words follow a command for another computer. */
const ELSEWHERE = /^" (?:prints it )?there\b/;

/** Whether a command has the option `data`. Quoted text does not count. */
const hasDataWord = (command: string): boolean =>
  command.replaceAll(/"[^"]*"|'[^']*'/g, '').includes(' data ');

/** Adds these words to every command of `node` that the reader of a text types, unless it names a directory. */
export const withDataWords = (text: string, words: string): string =>
  text.replaceAll(OF_NODE, (command: string, at: number) => {
    // A node does not know its directory, so it writes `data DIR`. `claim` is always meant for the node that refuses to
    // sign, so the directory of the running command replaces that placeholder.
    if (/ claim (?:anyway )?data DIR$/.test(command))
      return command.replace(' data DIR', () => words);
    const [before, after] = [text.slice(0, at), text.slice(at + command.length)];
    const isComplete = hasDataWord(command) || NOT_FOR_READER.test(before) || ELSEWHERE.test(after);
    return isComplete ? command : `${command}${words}`;
  });

/** Rewrites the commands in a text of the kit to the form that works here: `npm run` or `npx`. */
export const commandsHere = (text: string, run = RUN): string =>
  (run === IN_CLONE ? text : text.replace(COMMAND, `${run} `)).replaceAll(MARKED, IN_CLONE);

/**
 * Rewrites the commands in a message so that they work here, and use the same data directory as the running command.
 */
export const advised = (message: string): string =>
  commandsHere(
    dataWords === undefined ? message : withDataWords(withOwnLayers(message), dataWords),
  );

/**
 * Runs a command of `node`. The commands that it suggests meanwhile, or in a Fault that it throws, get these words and
 * layers.
 */
export const advisingWith = async (
  words: string,
  run: () => Promise<number>,
  layers?: string,
): Promise<number> => {
  dataWords = words;
  ownLayers = layers;
  try {
    return await run();
  } catch (error) {
    if (error instanceof Fault) error.message = withDataWords(withOwnLayers(error.message), words);
    throw error;
  } finally {
    dataWords = undefined;
    ownLayers = undefined;
  }
};

/** Marks a user's text, so that `commandsHere` and `advised` leave it as it is. */
export const asWritten = (text: string, run = RUN): string =>
  run === IN_CLONE && dataWords === undefined ? text : text.replaceAll(IN_CLONE, MARKED);
