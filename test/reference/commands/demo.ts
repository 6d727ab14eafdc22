/** The demo as a process group with its own folder for temporary files. */
import { readdirSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { MAIN, launch, temporary, until, type Started } from '#test/support/command.ts';

interface Demo extends Started {
  /** What lies in its directory for temporary files. */
  files(): readonly string[];
  /** Whether any process of its group lives. */
  alive(): boolean;
  /** Ctrl-C: the terminal tells every process of the group. */
  interrupt(): void;
}

/** What npm keeps for itself. */
const isOfNpm = (name: string): boolean => name === 'node-compile-cache';

/** The command that starts the demo without npm, which answers a signal in its own way. */
export const DIRECT = [process.execPath, ...MAIN, 'demo'] as const;
export const NPM = ['npm', 'run', '--silent', 'demo'] as const;

/** Windows has no process groups, and a symbolic link needs a privilege there. */
const IS_UNIX = process.platform !== 'win32';

export const play = ([program, ...first]: readonly string[], ...words: string[]): Demo => {
  const directory = temporary();
  // The loader keeps what it has translated; in an empty directory every process would do it again.
  for (const name of IS_UNIX ? readdirSync(tmpdir()).filter(isOfNpm) : []) {
    symlinkSync(join(tmpdir(), name), join(directory, name));
  }
  const started = launch(program!, [...first, ...words], {
    env: { TMPDIR: directory, TEMP: directory },
    detached: IS_UNIX,
  });
  const group = -started.child.pid!;
  const tell = (signal: NodeJS.Signals | 0): boolean => {
    try {
      return process.kill(group, signal);
    } catch {
      return false; // Nobody is left to be told.
    }
  };
  return {
    ...started,
    files: () => readdirSync(directory).filter((name) => !isOfNpm(name)),
    alive: () => tell(0),
    interrupt: () => void tell('SIGINT'),
  };
};

export const expectNothingLeft = async (demo: Demo): Promise<void> => {
  await until('the last process to end', () => !demo.alive() || undefined);
  expect(demo.files()).toEqual([]);
};
