/**
 * The paths in a node's data directory, which the code calls its home. It holds all files of the node.
 *
 *   key.json       the private key, mode 0600, sealed (encrypted) if a passphrase was given
 *   network.json   the founding document of its cooperative
 *   store/         the records, and the data derived from them
 *   acknowledged.json, home-mark
 *                  how many records the store must hold, and a mark that reveals a copied directory
 *   snapshot       topics, subscriptions and clocks; snapshot.previous is the generation before
 *   start.json     for the next start: its port, the addresses to dial, and the name that a newcomer asks for
 *   .gitignore     makes git ignore the whole directory
 *   restoring      exists while a backup is being restored, and marks the directory as incomplete
 *   control.json   while the node runs: the address and the token of its control server, mode 0600
 *   control.token  while the node runs: the token alone, for Prometheus, mode 0600
 */
import { existsSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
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
  /**
   * Is called for each successful answer of the node, with the loss of records, if any, and whether the answer itself
   * reports that loss.
   */
  readonly onLoss?: (loss: Loss | undefined, isNamed: boolean) => void;
}

/**
 * The home in the directory asked for, or in that of MURMURATION_DATA, or in `.murmuration`. A relative path starts at
 * the working directory.
 */
export const homeAt = (asked: string | undefined): Home => {
  // An empty path would resolve to the working directory.
  if (asked === '') throw new Fault('usage', 'data: expected a directory, got an empty text');
  const directory = resolve(
    typedPath(asked ?? (process.env['MURMURATION_DATA'] || '.murmuration')),
  );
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

/**
 * The words ` data DIR` that select this home in a command. They are empty for the default home, unless the environment
 * names another.
 */
export const dataWords = ({ directory }: Home): string =>
  ['.murmuration', undefined].every((usual) => homeAt(usual).directory === directory)
    ? ''
    : ` data ${quoted(directory)}`;

/** The Fault that says that no node runs here, and what to type next. */
export const notRunning = ({ directory }: Home): Fault =>
  new Fault(
    'node_not_running',
    `no node runs in ${directory}: start it with "npm run node start data ${quoted(directory)}"`,
  );

/** Makes the home's directory. Throws `store_failed` if that is impossible. */
export const makeDirectory = async ({ directory }: Home): Promise<void> => {
  await mkdir(directory, { recursive: true, mode: 0o700 }).catch((error: unknown) => {
    throw new Fault(
      'store_failed',
      `${directory} cannot be a data directory (${whyUnwritable(error)}): ${diskAdvice(error, { otherwise: 'choose another' })}`,
    );
  });
};

export const GIT_IGNORE = '.gitignore';

/**
 * Writes a `.gitignore`, so that `git add` skips the directory with its key. An existing file stays as it is. A failure
 * to write is ignored, because the node works without the file.
 */
export const hideFromGit = async ({ directory }: Home): Promise<void> => {
  const path = join(directory, GIT_IGNORE);
  if (existsSync(path)) return;
  await writeFileDurably(path, '*\n', 0o600, { replace: false }).catch(() => undefined);
};
