/** Implements `node backup`: copies a data directory (`Home`) into one file, also while its node runs. */
import { existsSync, statSync } from 'node:fs';
import { rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { Fault, messageOf } from '#contracts/faults.ts';
import { SNAPSHOT_BYTES_MAX } from '#contracts/snapshot.ts';
import { leftOvers, writeFileDurably } from '#reference/host/durable-file.ts';
import { keyFileText } from '#reference/host/key-file.ts';
import { openStore } from '#reference/host/level-store.ts';
import { checkOutput, hasContent, notWritten } from '#reference/host/output-file.ts';
import { hasStore } from '#reference/host/store-folder.ts';
import { readRegular } from '#reference/host/regular-file.ts';
import { storeLines } from '#reference/host/store-lines.ts';
import { callNode, readStore, type Control } from '../serving/client.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { counted } from '#reference/terminal/text.ts';
import { openNode, runningOr } from '../ask.ts';
import type { Home } from '../home/home.ts';
import { newPassphrase, plainSeed } from '../home/passphrases.ts';
import { START_FILE } from '../home/start-file.ts';
import { passphraseVariable, tryPassphrase, type Tried } from '../home/unused-passphrase.ts';
import {
  BACKUP,
  FILES,
  headerOf,
  inventoryOf,
  packBackup,
  type FileName,
  type Header,
} from './format.ts';

/** The lines of a store, with its network and its owner if they are known. */
interface Source {
  readonly network?: string;
  readonly owner?: string;
  readonly lines: AsyncIterable<Uint8Array> | readonly Uint8Array[];
  close?(): Promise<void>;
}

const sourceOfRunning = async (control: Control): Promise<Source> => {
  const status = await callNode(control, 'network.status');
  const lines = await readStore(control);
  return status.ok
    ? { network: status.value.network.id, owner: status.value.did, lines }
    : { lines };
};

const sourceOfStopped = async ({ storePath }: Home): Promise<Source> => {
  if (!(await hasStore(storePath))) return { lines: [] };
  const store = await openStore(storePath);
  const format = JSON.parse(store.get('format') ?? '{}') as Pick<Source, 'network' | 'owner'>;
  return { ...format, lines: storeLines(store), close: () => store.close() };
};

const readIfThere = (path: string): Promise<Buffer | undefined> =>
  readRegular(path, SNAPSHOT_BYTES_MAX).catch((error: unknown) => {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return undefined;
    throw new Fault('store_failed', `${path} cannot be read: ${messageOf(error)}`);
  });

const readFiles = async ({ directory }: Home) => {
  const files = new Map<FileName, Uint8Array>();
  for (const name of Object.keys(FILES) as FileName[]) {
    const bytes = await readIfThere(join(directory, name));
    if (bytes) files.set(name, bytes);
  }
  return files;
};

/** Where a backup goes. */
interface Target {
  readonly path: string;
  /** The header of the older backup that the new one replaces. */
  readonly older: Header | undefined;
}

/** The target must be a new file, or one with an older backup. A device or a pipe would pass the key to its reader. */
const targetOf = async (file: string): Promise<Target> => {
  const isFolder = existsSync(file) && statSync(file).isDirectory();
  const path = isFolder ? undefined : checkOutput(file, BACKUP);
  if (path === undefined) {
    throw new Fault('usage', `${file} is a folder, a device or a pipe: name a file for the backup`);
  }
  return { path, older: await headerOf(path) };
};

/**
 * Why an older backup may have records that this one would lack. A stopped node with a sealed (encrypted) key is not
 * asked: it would need the passphrase. `lossBy` compares the two files in any case.
 */
const doubtAbout = async (home: Home, isSealed: boolean): Promise<string | undefined> => {
  await using node = openNode(home);
  try {
    const status = await node.ask('network.status', {}, isSealed);
    if (!status.ok) return undefined;
    const { loss, checking } = status.value.home;
    if (loss !== null) return 'may have records that are missing here: choose another name';
    return (
      checking &&
      'is not replaced while the node checks its older records: try again in a minute, or choose another name'
    );
  } catch {
    return undefined;
  }
};

/**
 * Describes what would be lost if the backup in `newer` replaced the one in `older`. Returns undefined if nothing
 * would.
 */
const lossBy = async (
  older: string,
  newer: string,
  isSameOwner: boolean,
): Promise<string | undefined> => {
  const [had, has] = [await inventoryOf(older), await inventoryOf(newer)];
  if (!isSameOwner && had.key !== has.key) return 'may be the backup of another key';
  const missing = [...had.records].filter(
    ([id, hash]) => has.records.get(id) !== hash && !has.forgotten.has(id),
  );
  if (missing.length > 0) {
    return `has ${counted(missing.length, 'record that is', 'records that are')} missing or different here`;
  }
  const topic = [...had.ownTopics].find((each) => !has.ownTopics.has(each));
  return topic && `has your records of ${topic}, which are missing here`;
};

/** Ends with an error once the signal is given, so that the writer removes what it has written. */
async function* unlessStopped(
  chunks: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  for await (const chunk of chunks) {
    signal.throwIfAborted();
    yield chunk;
  }
  signal.throwIfAborted();
}

/** Warns if the environment gives a passphrase that the key in the backup does not have. */
const warnOfPassphrase = (isSealed: boolean, { problem }: Tried): void => {
  const variable = passphraseVariable();
  if (problem !== undefined) {
    printWarning(
      `${problem}. The key is sealed already, and the backup keeps its present passphrase. Correct the variable. To change the passphrase, unset the variable and type: npm run node passphrase`,
    );
  } else if (!isSealed && variable !== undefined) {
    printWarning(
      `${variable} has no effect, so the key in the backup is not encrypted. Add the word "sealed" to encrypt it`,
    );
  }
};

export interface Made extends Header {
  readonly file: string;
  readonly bytes: number;
  readonly key: 'sealed' | 'plain';
  readonly replaced: boolean;
  /** Whether the key had a passphrase before, which it keeps in the backup. */
  readonly wasSealed: boolean;
}

/**
 * Copies a data directory into a file. Returns undefined if Ctrl-C stopped it. With `sealed`, the copy of the key is
 * encrypted with a passphrase. A key that is sealed already keeps its passphrase. A wrong passphrase causes only a
 * warning, because a nightly job must still make its backup.
 */
export const backup = async (
  home: Home,
  file: string,
  sealed: boolean,
): Promise<Made | undefined> => {
  const seed = await plainSeed(home);
  const target = await targetOf(file);
  const doubt = target.older && (await doubtAbout(home, seed === undefined));
  if (doubt) throw new Fault('usage', `${file} ${doubt}`);
  // The files are read before the store, so that the copy of the store has all records that `acknowledged.json` counts.
  const files = await readFiles(home);
  const startFile = await readIfThere(join(home.directory, START_FILE));
  const isSealed = seed === undefined || sealed;
  if (seed && isSealed) {
    const passphrase = await newPassphrase('the key in the backup');
    files.set('key.json', Buffer.from(await keyFileText(seed, { passphrase })));
  }
  const tried: Tried = seed ? { seed } : await tryPassphrase(home);
  const source = await runningOr(home, sourceOfRunning, () => sourceOfStopped(home));
  // Ctrl-C must not leave a partial file, because the key is in its first lines. A second Ctrl-C ends the process.
  const stop = new AbortController();
  const interrupt = (): void => stop.abort();
  process.once('SIGINT', interrupt);
  try {
    const header = {
      network: source.network ?? null,
      owner: source.owner ?? (tried.seed ? createSigner(tried.seed).did : null),
      createdAt: new Date().toISOString(),
    };
    const { path, older } = target;
    if (older?.owner && header.owner && older.owner !== header.owner) {
      throw new Fault(
        'usage',
        `${file} is the backup of another key, ${older.owner}: choose another name`,
      );
    }
    const bytes = packBackup(header, [...files], source.lines, startFile?.toString());
    const beforeNamed = async (newer: string): Promise<void> => {
      // Without a store, the owner of a sealed key is unknown, unless its passphrase is given.
      const isSameOwner = header.owner !== null && header.owner === older?.owner;
      const loss = older && (await lossBy(path, newer, isSameOwner));
      if (loss) throw new Fault('usage', `${file} ${loss}: keep it, and choose another name`);
      stop.signal.throwIfAborted();
    };
    const replaced = hasContent(path);
    // The file does not inherit the mode or owner of an earlier one, which may have held a sealed key, or no key at
    // all.
    await writeFileDurably(path, unlessStopped(bytes, stop.signal), 0o600, { beforeNamed });
    // Partial files that a power cut or kill -9 left behind contain the key.
    for (const half of await leftOvers(path).catch(() => [])) await rm(half, { force: true });
    const { size } = await stat(path);
    warnOfPassphrase(isSealed, tried);
    return {
      file,
      bytes: size,
      ...header,
      key: isSealed ? 'sealed' : 'plain',
      replaced,
      wasSealed: !seed,
    };
  } catch (error) {
    if (stop.signal.aborted) return undefined;
    throw notWritten(file, BACKUP, error);
  } finally {
    process.off('SIGINT', interrupt);
    await source.close?.();
  }
};
