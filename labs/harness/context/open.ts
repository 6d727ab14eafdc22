/** The context of a command that was typed in this process. */
import { isEnvelopeOpen } from '#reference/terminal/envelope.ts';
import { createStateFile } from './state.ts';
import type { CommandContext } from './context.ts';
import { fitTerminal, paintFor } from './layout.ts';
import { placesFor } from './places.ts';

/** @param isData standard output is for a program: notes go elsewhere */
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
      // The screen, what scrolled off it, and the cursor to the top.
      if (process.stdout.isTTY) process.stdout.write('\u001B[2J\u001B[3J\u001B[H');
    },
  };
};
