/** The lines of a story, fitted to the terminal. */
import chalk from 'chalk';
import { createTeller } from '#reference/commands/local-cluster.ts';
import { fitted, fittedMessage, terminalColumns } from '#reference/terminal/fitted.ts';
import { whereIs } from '../grading/where.ts';
import { whereText } from '../naming.ts';
import type { Cast, LayerFault } from './story.ts';
import type { Grafted } from './trouble.ts';

/** As wide as the seconds before each line. */
const INDENT = ' '.repeat(9);

/** Prints the seconds since now before each line. A long line goes on below its first word. */
export const createFittedTeller = (): Cast['say'] => {
  const say = createTeller();
  return (line) =>
    say(fittedMessage(line, terminalColumns() - INDENT.length).replaceAll('\n', `\n${INDENT}`));
};

/** What happened, what was expected, and the learner's function. */
export const faultLines = ({ message, expected, place }: LayerFault, graft: Grafted): string[] => {
  const where = whereText(whereIs(graft.subject, graft.bundle.texts, place), graft.pathOf);
  return [...fitted([chalk.red(message), `expected: ${expected}`]), `look at ${where}`];
};
