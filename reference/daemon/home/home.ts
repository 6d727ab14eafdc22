/**
 * A node's home: one directory with everything that is its own.
 *
 *   key.json       the private key, mode 0600, sealed if a passphrase was given
 *   network.json   the founding document of its cooperative
 *   store/         records and what follows from them
 *   acknowledged.json, home-mark
 *                  how much the store has to hold, and where this directory stands
 *   snapshot       topics, subscriptions and clocks; snapshot.previous is the generation before
 *   start.json     for the next start: its port, the addresses to dial, and the name that a newcomer wishes
 *   .gitignore     keeps git from taking any of it
 *   restoring      while a backup is being restored into it: then it is no home yet
 *   control.json   while it runs: where and with which token it may be asked, mode 0600
 *   control.token  while it runs: the token alone, for Prometheus, mode 0600
 */
import { existsSync } from 'node:fs';
import { mkdir, stat } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { Fault } from '#contracts/faults.ts';
import { diskAdvice } from '#reference/host/disk-advice.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import type { Loss } from '#reference/operations/shared/loss.ts';
import { typedPath } from '#reference/terminal/path.ts';
import { quoted } from '#reference/terminal/text.ts';
import { whyUnwritable } from '#reference/host/file-reason.ts';

export interface Home {
  readonly directory: string;
  readonly keyPath: string;
  readonly networkPath: string;
  readonly storePath: string;
  readonly snapshotPath: string;
  readonly controlPath: string;
  readonly tokenPath: string;
  readonly restoringPath: string;
  /** The passphrase of the key, if a program gives it; '' for a plain key. By default, the environment or a person gives it. */
  readonly passphrase?: string;
  /** Called for each answer of this home's node, with its loss, and whether the answer itself names that loss. */
  readonly onLoss?: (loss: Loss | undefined, isNamed: boolean) => void;
}

/** The directory asked for, or that of MURMURATION_DATA, or `.murmuration`: as it was typed. */
export const directoryNamed = (asked: string | undefined): string =>
  typedPath(asked ?? (process.env['MURMURATION_DATA'] || '.murmuration'));

/** The home in that directory, which counts from the working folder. */
export const homeAt = (asked: string | undefined): Home => {
  // An empty text would be the directory we happen to stand in.
  if (asked === '') throw new Fault('usage', 'data: expected a directory, got an empty text');
  const directory = resolve(directoryNamed(asked));
  return {
    directory,
    keyPath: join(directory, 'key.json'),
    networkPath: join(directory, 'network.json'),
    storePath: join(directory, 'store'),
    snapshotPath: join(directory, 'snapshot'),
    controlPath: join(directory, 'control.json'),
    tokenPath: join(directory, 'control.token'),
    restoringPath: join(directory, 'restoring'),
  };
};

/** The words that choose a home, unless it is the usual one and the environment names no other. */
export const dataWords = ({ directory }: Home): string =>
  ['.murmuration', undefined].every((usual) => homeAt(usual).directory === directory)
    ? ''
    : ` data ${quoted(directory)}`;

/** That nobody can be asked, and what to type next. */
export const notRunning = ({ directory }: Home): Fault =>
  new Fault(
    'node_not_running',
    `no node runs in ${directory}: start it with "npm run node start data ${quoted(directory)}"`,
  );

const isFolder = async (path: string): Promise<boolean> =>
  (await stat(path).catch(() => undefined))?.isDirectory() ?? false;

/** Not `recursive`: Node 20 then never answers where a folder exists and takes no children (/proc/1). */
const makeFolder = async (path: string): Promise<void> => {
  if (await isFolder(path)) return;
  await makeFolder(dirname(path));
  await mkdir(path, { mode: 0o700 }).catch(async (error: unknown) => {
    if (!(await isFolder(path))) throw error; // Else somebody else has made it since.
  });
};

/** Makes the home's directory. Throws `store_failed` where none can be. */
export const makeDirectory = async ({ directory }: Home): Promise<void> => {
  await makeFolder(directory).catch((error: unknown) => {
    throw new Fault(
      'store_failed',
      `${directory} cannot be a data directory (${whyUnwritable(error)}): ${diskAdvice(error, { otherwise: 'choose another' })}`,
    );
  });
};

export const GIT_IGNORE = '.gitignore';

/**
 * Keeps the key out of git: `git add` skips a directory with this file. One that is there stays as it is. A home works
 * without it, so a disk that refuses it ends no command.
 */
export const hideFromGit = async ({ directory }: Home): Promise<void> => {
  const path = join(directory, GIT_IGNORE);
  if (existsSync(path)) return;
  await writeFileDurably(path, '*\n', 0o600, { replace: false }).catch(() => undefined);
};
