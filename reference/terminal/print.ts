/** Prints the messages of commands, wrapped to the width of the terminal. Piped text is not wrapped. */
import chalk from 'chalk';
import { fittedMessage, terminalColumns } from './fitted.ts';
import { advised } from './commands-here.ts';

/** Prints a message or a row on standard output. */
export const printLine = (message: string): void =>
  console.log(fittedMessage(advised(message), terminalColumns()));

/** Prints a message on standard error. */
export const printError = (message: string): void =>
  console.error(fittedMessage(advised(message), terminalColumns(process.stderr)));

/** Prints a warning on standard error, for a command that goes on. */
export const printWarning = (message: string): void =>
  printError(`${chalk.yellow('warning')}: ${message}`);
