/** Formats the output of a scenario on real nodes (a "story") for the width of the terminal. */
import chalk from 'chalk';
import { createTeller } from '#reference/commands/local-cluster.ts';
import { fitted, fittedMessage, terminalColumns } from '#reference/terminal/fitted.ts';
import { whereIs } from '../grading/where.ts';
import { whereText } from '../naming.ts';
import type { Cast, LayerFault } from './story.ts';
import type { Grafted } from './trouble.ts';

/** The indent is as wide as the timestamp before each line. */
const INDENT = ' '.repeat(9);

/** Returns a function that prints a line after the elapsed seconds. A long line continues below its first word. */
export const createFittedTeller = (): Cast['say'] => {
  const say = createTeller();
  return (line) =>
    say(fittedMessage(line, terminalColumns() - INDENT.length).replaceAll('\n', `\n${INDENT}`));
};

/** Formats a `LayerFault`: what happened, what was expected, and the learner's function to look at. */
export const faultLines = ({ message, expected, place }: LayerFault, graft: Grafted): string[] => {
  const where = whereText(whereIs(graft.subject, graft.bundle.texts, place), graft.pathOf);
  return [...fitted([chalk.red(message), `expected: ${expected}`]), `look at ${where}`];
};
