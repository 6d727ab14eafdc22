/** The key `:` of `watch`: reads a command of `lab` or `grade`, and runs it in a process of its own. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import type { Lab } from '#labs/catalog.ts';
import { printable } from '#reference/terminal/text.ts';
import { wordsToRun } from '#start/built.mjs';
import { COLUMNS_MAX } from '../../context/layout.ts';
import { WATCHED_LAB } from '../last-lab.ts';
import type { Screen, View } from './screen.ts';
import { asTypedHere } from './wording.ts';

const KIT_COMMAND = 'labs/harness/course/command.ts';

export interface Command {
  readonly name: 'grade' | 'lab';
  readonly words: readonly string[];
}

/** Reads `hint 07.4`, `lab hint 07.4` and `npm run lab hint 07.4` alike. No shell sees the text. */
export const readCommand = (typed: string): Command => {
  const text = typed.replace(/^[\s:]*(?:npm run|npx murmuration-kit)?/, '');
  const words = [...text.matchAll(/"([^"]*)"|'([^']*)'|\S+/g)].map(
    ([word, inDouble, inSingle]) => inDouble ?? inSingle ?? word,
  );
  const [name] = words;
  return name === 'lab' || name === 'grade'
    ? { name, words: words.slice(1) }
    : { name: 'lab', words };
};

/** Asks for a command below the text of a view. `done` gets undefined if the learner cancels. */
export const commandPrompt = (behind: View, done: (command: Command | undefined) => void): View => {
  const typed: string[] = [];
  return {
    isTyping: true,
    text: () => behind.text(),
    status: () => [`:${typed.join('')}_`],
    keys: () => ['Enter runs it', 'Esc back', ':05 goes to lab 05', ':help lists all words'],
    press(key) {
      const text = typed.join('').trim();
      if (key === 'escape') done(undefined);
      else if (key === 'return' || key === 'enter')
        done(text === '' ? undefined : readCommand(text));
      else if (key === 'backspace') typed.pop();
      else if (/^.$/u.test(key)) typed.push(key);
    },
  };
};

/** A learner's test may print without end. */
const LINES_MAX = 2_000;
const DRAW_MS = 100;

/**
 * Shows the output of a command while it runs, and returns its last lines. A command that names no lab is about the
 * watched lab, `lab`.
 */
export const runCommand = async (
  { name, words }: Command,
  lab: Lab,
  screen: Screen,
): Promise<string[]> => {
  const lines: string[] = [];
  const stopped = new AbortController();
  const stop = (): void => stopped.abort();
  screen.show({
    text: () => asTypedHere(lines),
    status: () => [
      `${stopped.signal.aborted ? 'stopping' : 'running'} ${name} ${words.join(' ')} ...`,
    ],
    keys: () => ['Esc stops it'],
    press: (key) => (key === 'escape' || key === 'q' ? stop() : undefined),
  });
  const program = wordsToRun(KIT_COMMAND);
  const child = spawn(process.execPath, [...program, name, ...words], {
    env: { ...process.env, COLUMNS: String(COLUMNS_MAX), [WATCHED_LAB]: lab.name },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  stopped.signal.addEventListener('abort', () => child.kill());
  process.once('exit', stop);
  let drawing: NodeJS.Timeout | undefined;
  const add = (line: string): void => {
    if (lines.push(printable(stripVTControlCharacters(line))) > LINES_MAX) lines.shift();
    drawing ??= setTimeout(() => {
      drawing = undefined;
      screen.draw('end');
    }, DRAW_MS);
  };
  for (const stream of [child.stdout, child.stderr]) createInterface(stream).on('line', add);
  await once(child, 'close');
  clearTimeout(drawing);
  process.off('exit', stop);
  return lines;
};
