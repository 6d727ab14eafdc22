/** Plays another operating system inside one test. Each change ends with that test. */
import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished } from 'vitest';

/** Replaces a property. For a module of Node.js, named imports see the change too. */
export const replace = (owner: object, name: string, value: unknown): void => {
  const original = Object.getOwnPropertyDescriptor(owner, name)!;
  Object.defineProperty(owner, name, { ...original, value });
  syncBuiltinESMExports();
  onTestFinished(() => {
    Object.defineProperty(owner, name, original);
    syncBuiltinESMExports();
  });
};

export const playPlatform = (platform: NodeJS.Platform): void =>
  replace(process, 'platform', platform);

/** Each Node.js that is spawned from now on runs this code first. */
export const preloadInChildren = (code: string): void => {
  const { spawn } = childProcess;
  const option = `--import=data:text/javascript,${encodeURIComponent(code)}`;
  replace(childProcess, 'spawn', (program: string, words: string[], options: object) =>
    spawn(program, program === process.execPath ? [option, ...words] : words, options),
  );
};

/** An error in the form that node:fs gives it. */
export const systemError = (code: string, syscall: string, path: string): Error =>
  Object.assign(new Error(`${code}: refused, ${syscall} '${path}'`), { code, syscall, path });
