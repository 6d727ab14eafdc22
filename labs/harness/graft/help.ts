/** Prints the help of the command that runs a learner's layer in a real node: `npm run lab 07 graft help`. */
import { commandsHere } from '#reference/terminal/commands-here.ts';
import { EXIT } from '#reference/terminal/exit.ts';
import { describeWords, type OptionSpec } from '#reference/terminal/words.ts';
import type { Lab } from '#labs/catalog.ts';
import { nextLine } from '../context/layout.ts';
import { print } from '../naming.ts';
import { graftPlace, isOfNode } from './layer-labs.ts';

/** The words that may follow `graft`, besides `of PATH` and `with mine`. */
export const optionSpec: OptionSpec = { help: { summary: 'these lines' } };

const usageOf = (lab: Lab): string => {
  if (lab.hasCluster) {
    return '[of PATH]: your Raft in three real processes, which are killed while clients pay.';
  }
  return isOfNode(lab)
    ? `[of PATH] [with mine]: runs your layer in ${graftPlace(lab)}, with two other nodes.`
    : `[of PATH]: runs your layer in ${graftPlace(lab)}. It starts no node.`;
};

/** Prints the help, and gives the exit code. */
export const help = (lab: Lab): number => {
  const command = `npm run lab ${lab.number} graft`;
  print(
    commandsHere(`${command} ${usageOf(lab)}`),
    '',
    ...describeWords(optionSpec),
    nextLine(command),
  );
  return EXIT.ok;
};
