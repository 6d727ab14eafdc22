/**
 * Lets `node pay` ask the user for confirmation before a payment that its payee could not spend, because the payer's
 * key has forked (signed conflicting entries).
 */
import { createInterface } from 'node:readline';
import { refused, type Refused } from '#contracts/outcome.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { printable } from '#reference/terminal/text.ts';
import type { ParsedArgs } from '#reference/terminal/words.ts';

/** Whether a person types and reads. A command with `json`, a pipe or a redirection belongs to a script. */
export const canConfirm = ({ values }: ParsedArgs): boolean =>
  !values.has('json') &&
  [process.stdin, process.stdout, process.stderr].every(({ isTTY }) => isTTY);

/** Shows the warning and asks. Returns a refusal unless the answer is yes. */
export const confirm = async (keyWarning: string): Promise<Refused<'key_forked'> | undefined> => {
  printWarning(printable(keyWarning));
  process.stderr.write('Pay with this key? [y/N] ');
  const lines = createInterface({ input: process.stdin, terminal: false });
  const typed = await new Promise<string>((resolve) =>
    lines.once('line', resolve).once('close', () => resolve('')),
  );
  lines.close();
  return /^y(?:es)?$/i.test(typed.trim()) ? undefined : refused('key_forked', 'nothing is paid');
};
