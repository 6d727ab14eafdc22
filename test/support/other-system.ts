/** Plays another operating system inside one test. Each change ends with that test. */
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

/** An error in the form that node:fs gives it. */
export const systemError = (code: string, syscall: string, path: string): Error =>
  Object.assign(new Error(`${code}: refused, ${syscall} '${path}'`), { code, syscall, path });
