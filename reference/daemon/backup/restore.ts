/**
 * Implements `node restore`: makes a new data directory (`Home`) from a backup.
 *
 * The whole file is checked before anything is written. Then the file `restoring` marks the directory as incomplete,
 * and the key is written last. After an interruption, the same command begins again.
 */
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import type { HomeView } from '#contracts/acknowledged.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { DurableStore, Write } from '#contracts/host.ts';
import { readSettings } from '#reference/config.ts';
import { diskAdvice } from '#reference/host/disk-advice.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { isPlainKey } from '#reference/host/key-file.ts';
import { openStore } from '#reference/host/level-store.ts';
import { isOpenToOthers } from '#reference/host/private-file.ts';
import { referenceLayers } from '#reference/layers/layers.ts';
import { councilWaitLine } from '#reference/operations/shared/phrases.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { openOffline } from '../daemon.ts';
import { GIT_IGNORE, hideFromGit, makeDirectory, type Home } from '../home/home.ts';
import { START_FILE } from '../home/start-file.ts';
import { tryPassphrase, warnIfUnsealed } from '../home/unused-passphrase.ts';
import { FILES, readBackup, type FileName, type Header } from './format.ts';

/** The most writes in one commit. */
const WRITES_MAX = 1_000;

const unwritable =
  ({ directory }: Home) =>
  (error: unknown): never => {
    const reason = `${directory} cannot be written (${messageOf(error)}): ${diskAdvice(error, { otherwise: 'look at the disk, then type the same command again' })}`;
    throw new Fault('store_failed', reason, { cause: error });
  };

/** Whether a restore writes a file of this name. That includes the temporary files that a crash leaves. */
const isOurs = (name: string): boolean =>
  name === 'store' ||
  name.startsWith(START_FILE) ||
  Object.hasOwn(FILES, name.replace(/\.[0-9a-f]{12}\.tmp$/, ''));

/** Prepares a new directory, or clears one that an interrupted restore left. Refuses any other. */
const prepare = async (home: Home): Promise<void> => {
  const { directory, restoringPath } = home;
  await makeDirectory(home);
  const names = (await readdir(directory)).filter((name) => name !== GIT_IGNORE);
  // A directory with `home-mark` was in use, and may only have lost its key. It must not be cleared.
  const isUnfinished =
    names.includes('restoring') && !names.includes('key.json') && !names.includes('home-mark');
  if (names.length > 0 && !isUnfinished) {
    throw new Fault(
      'home_not_empty',
      `${directory} is not empty, and a restore overwrites nothing: add "data DIR" with a new directory`,
    );
  }
  await writeFileDurably(restoringPath, '', 0o600).catch(unwritable(home));
  await hideFromGit(home);
  for (const name of names.filter(isOurs)) {
    await rm(join(directory, name), { recursive: true }).catch(unwritable(home));
  }
};

const commit = (store: DurableStore, writes: readonly Write[]): Promise<void> =>
  new Promise((resolve, reject) => {
    store.commit(writes, (error) => (error ? reject(error) : resolve()));
  });

/** Writes everything into a prepared directory. The key comes last. */
const unpack = async (file: string, home: Home): Promise<Header> => {
  const write = (name: FileName, base64: string): Promise<void> =>
    writeFileDurably(join(home.directory, name), Buffer.from(base64, 'base64'), FILES[name]).catch(
      unwritable(home),
    );
  const writeStartFile = (text: string): Promise<void> =>
    writeFileDurably(join(home.directory, START_FILE), text, 0o600).catch(unwritable(home));
  // The backup may lack this file, and its node may have signed records since. An empty file makes the restored node
  // ask a peer before it signs.
  await write('acknowledged.json', '');
  let key = '';
  let writes: Write[] = [];
  const store = await openStore(home.storePath);
  let header: Header;
  try {
    header = await readBackup(file, async (item) => {
      if (!('file' in item)) {
        if (item[0] === START_FILE) await writeStartFile(item[1]);
        else writes.push({ key: item[0], value: item[1] });
      } else if (item.file === 'key.json') key = item.base64;
      else await write(item.file, item.base64);
      if (writes.length < WRITES_MAX) return;
      await commit(store, writes);
      writes = [];
    });
    await commit(store, writes);
  } finally {
    await store.close();
  }
  await write('key.json', key);
  await rm(home.restoringPath).catch(unwritable(home));
  return header;
};

/**
 * Refuses to restore a plain (unencrypted) key where others could read it, because a node would not start with such a
 * key.
 */
const refuseOpenKey = async (file: string, { directory, restoringPath }: Home): Promise<void> => {
  if (!(await isOpenToOthers(restoringPath))) return;
  await rm(restoringPath);
  throw new Fault(
    'key_unreadable',
    `others could read the key in ${directory}: this disk keeps no file modes, and the key in ${file} is plain. Restore it on another disk. "npm run node backup FILE sealed" there makes a backup for this one`,
  );
};

/** Warns if the environment gives a passphrase that the restored key does not have. */
const warnOfPassphrase = async (home: Home, isPlain: boolean): Promise<void> => {
  if (isPlain) return warnIfUnsealed(home);
  const { problem } = await tryPassphrase(home);
  if (problem === undefined) return;
  printWarning(
    `${problem}. The key keeps the passphrase that it has in the backup: give that one to start the node`,
  );
};

export type Restored = Header & { readonly directory: string };

/** Makes a home from the backup in a file. */
export const restore = async (home: Home, file: string): Promise<Restored> => {
  let isPlain = false;
  await readBackup(file, (item) => {
    if (!('file' in item) || item.file !== 'key.json') return;
    isPlain = isPlainKey(Buffer.from(item.base64, 'base64').toString());
  });
  await prepare(home);
  if (isPlain) await refuseOpenKey(file, home);
  const header = await unpack(file, home);
  await warnOfPassphrase(home, isPlain);
  return { ...header, directory: home.directory };
};

/** The status of the restored node. Undefined if the key is sealed, because a restore asks for no passphrase. */
const viewOf = async (home: Home): Promise<HomeView | undefined> => {
  if (!isPlainKey(await readFile(home.keyPath, 'utf8'))) return undefined;
  const node = await openOffline(home, referenceLayers, readSettings());
  const view = node.home();
  await node.stop();
  return view;
};

/**
 * The lines that say whose answers a restored node waits for. If the node cannot be opened, the next command reports
 * why.
 */
export const waitLines = async (home: Home): Promise<readonly string[]> => {
  const view = await viewOf(home).catch(() => undefined);
  if (view) {
    return [
      ...(view.objection ? [`this node signs nothing for now: ${view.objection.reason}`] : []),
      ...(view.councilWait ? [councilWaitLine(view.councilWait)] : []),
    ];
  }
  return [
    'The restored node signs again after a member who already holds its records has answered.',
    'A steward votes again after other stewards have answered. To see for whom the node waits: npm run node status',
  ];
};
