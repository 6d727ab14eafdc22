/** Asks at the terminal for a secret, such as a passphrase, without showing what is typed. */
import { createInterface } from 'node:readline';
import { Writable } from 'node:stream';
import { EXIT } from '#reference/terminal/exit.ts';

/** Whether a person sits at a terminal. */
export const canAsk = (): boolean => process.stdin.isTTY && process.stderr.isTTY;

/** Returns the typed text, or undefined if there is no terminal or nothing was typed. Ctrl-C ends the process. */
export const askSecret = async (question: string): Promise<string | undefined> => {
  if (!canAsk()) return undefined;
  const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
  const terminal = createInterface({ input: process.stdin, output: nowhere, terminal: true });
  // The echo is off by now, so a quick answer is not shown either.
  process.stderr.write(question);
  const typed = await new Promise<string>((resolve) => {
    // readline takes Ctrl-C for itself, and no signal comes.
    terminal.once('SIGINT', () => {
      terminal.close();
      process.stderr.write('\n');
      process.exit(EXIT.interrupted);
    });
    // Ctrl-D closes the input without an answer.
    terminal.once('close', () => resolve(''));
    terminal.question('', resolve);
  });
  terminal.close();
  process.stderr.write('\n');
  return typed === '' ? undefined : typed;
};
