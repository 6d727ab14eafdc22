/**
 * Commands in texts for people, as they are typed here. The kit names them as a clone has them, `npm run lab 07`. A
 * project that has the kit as a package may lack these scripts: there it is `npx murmuration-kit lab 07`.
 *
 * A command of `node` also names the data directory of the command that advises it, and its `with mine`.
 *
 * What a person has written stays as it is: `asWritten` marks it before it goes into a line.
 */
import { Fault } from '#contracts/faults.ts';
import { RUN } from '#start/typed-in-clone.mjs';
import { quoted } from './quoted.ts';

const IN_CLONE = 'npm run';

/** `-s` keeps npm quiet, and npx is quiet. */
const COMMAND = /\bnpm run (?:-s )?(?=(?:demo|grade|lab|node|sim|swarm)\b)/g;

/** Takes no room on a screen. */
const MARK = '\u2060';
const MARKED = `npm${MARK} run`;

/** Such as ` data ./alice`, while `advisingWith` runs a command. */
let dataWords: string | undefined;

/** What follows `with` in that command, such as `mine`. */
let ownLayers: string | undefined;

/** The commands on the way to a running node, unless they name layers. */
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

/** A text in quotes is no word of the command. */
const hasDataWord = (command: string): boolean =>
  command.replaceAll(/"[^"]*"|'[^']*'/g, '').includes(' data ');

/** Adds these words to every command of `node` that the reader of a text types, unless it names a directory. */
export const withDataWords = (text: string, words: string): string =>
  text.replaceAll(OF_NODE, (command: string, at: number) => {
    // A node does not know its directory, and `claim` is always about the one that refuses to sign.
    if (/ claim (?:anyway )?data DIR$/.test(command))
      return command.replace(' data DIR', () => words);
    const [before, after] = [text.slice(0, at), text.slice(at + command.length)];
    const isComplete = hasDataWord(command) || NOT_FOR_READER.test(before) || ELSEWHERE.test(after);
    return isComplete ? command : `${command}${words}`;
  });

/** A text of the kit with its commands as they are typed here. */
export const commandsHere = (text: string, run = RUN): string =>
  (run === IN_CLONE ? text : text.replace(COMMAND, `${run} `)).replaceAll(MARKED, IN_CLONE);

/** A message whose commands can be typed as they stand: here, and for the same data directory. */
export const advised = (message: string): string =>
  commandsHere(
    dataWords === undefined ? message : withDataWords(withOwnLayers(message), dataWords),
  );

/** Runs a command of `node`. What it advises meanwhile, or in the Fault that it throws, gets these words and layers. */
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

/** A text of a person, which `commandsHere` and `advised` leave as it is. */
export const asWritten = (text: string, run = RUN): string =>
  run === IN_CLONE && dataWords === undefined ? text : text.replaceAll(IN_CLONE, MARKED);
