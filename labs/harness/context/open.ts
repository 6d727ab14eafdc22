/** Creates the `CommandContext` of a command that runs in this process: its paths, state file and terminal output. */
import { isEnvelopeOpen } from '#reference/terminal/envelope.ts';
import { createStateFile } from './state.ts';
import type { CommandContext } from './context.ts';
import { fitTerminal, paintFor } from './layout.ts';
import { placesFor } from './places.ts';

/** @param isData Whether a program reads standard output. Notes then go to standard error. */
export const openContext = (isData: boolean): CommandContext => {
  const places = placesFor(process.env);
  fitTerminal(process.stdout, process.env);
  const noted: string[] = [];
  const note = (line: string): void => {
    noted.push(line);
    if (isData || isEnvelopeOpen()) console.error(line);
    else console.log(line);
  };
  return {
    places,
    state: createStateFile(places.state, note),
    paint: paintFor(process.stdout, process.env),
    say: (...lines) => console.log(lines.join('\n')),
    note,
    noted,
    clear() {
      // These codes clear the screen and the scrollback, and move the cursor to the top.
      if (process.stdout.isTTY) process.stdout.write('\u001B[2J\u001B[3J\u001B[H');
    },
  };
};
