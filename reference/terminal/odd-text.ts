/**
 * Warns about characters in a user's file that look like others. An editor or a mail program can put them into a text
 * without anybody noticing, and the document then gets a different id.
 */
import chalk from 'chalk';
import { printError } from './print.ts';

const faultOf = (line: string): string | undefined => {
  if (/[\u00A0\u202F]/u.test(line)) return 'a no-break space looks like a usual space';
  if (line !== line.normalize('NFC')) return 'a letter and its accent are stored apart';
  return undefined;
};

/** Prints a warning if the text of a file has such letters. `what` is what the file describes. */
export const warnOfOddText = (file: string, text: string, what: string): void => {
  for (const [index, line] of text.split('\n').entries()) {
    const fault = faultOf(line);
    if (fault === undefined) continue;
    printError(
      `${chalk.yellow('warning')}: ${file}, line ${index + 1}: ${fault}. So this may be another ${what} than the others have: compare its id with theirs`,
    );
    return;
  }
};
