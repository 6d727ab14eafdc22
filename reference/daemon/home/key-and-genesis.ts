/**
 * Reads and writes two files of a data directory (`Home`): the key of its owner, and the genesis, which is the founding
 * document of its network.
 */
import { isUtf8 } from 'node:buffer';
import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import type { HomeNotes } from '#contracts/acknowledged.ts';
import { CONTENT_BYTES_MAX, type Content } from '#contracts/content.ts';
import { Fault, messageOf } from '#contracts/faults.ts';
import type { Genesis } from '#contracts/genesis.ts';
import type { DurableStore } from '#contracts/host.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Network } from '#contracts/node.ts';
import type { Records, Signer } from '#contracts/records.ts';
import { create as createContent } from '#reference/layers/content/content.ts';
import { diskAdvice } from '#reference/host/disk-advice.ts';
import { writeFileDurably } from '#reference/host/durable-file.ts';
import { openAcknowledged } from '#reference/host/acknowledged-file.ts';
import { whyUnreadable, whyUnwritable } from '#reference/host/file-reason.ts';
import { createKeyFile, readKeyFile } from '#reference/host/key-file.ts';
import { decodeText, NOT_UTF8, validText } from '#reference/host/text-encoding.ts';
import { readRegular } from '#reference/host/regular-file.ts';
import { hasStore } from '#reference/host/store-folder.ts';
import { isKeyCopiedIn, noteWithKey } from '#reference/node/durable/acknowledging.ts';
import { isNewStore } from '#reference/node/durable/store-identity.ts';
import { networkText, readNetwork } from '#reference/node/genesis.ts';
import { decodeDid } from '#reference/layers/records/did.ts';
import { createSigner } from '#reference/layers/records/signer.ts';
import { warnOfOddText } from '#reference/terminal/odd-text.ts';
import { quoted } from '#reference/terminal/text.ts';
import { hideFromGit, makeDirectory, type Home } from './home.ts';
import { hasDataOfKey, lostKey } from './lost-key.ts';
import { newPassphrase, passphrase, passphrases, readSeed } from './passphrases.ts';
import { askSecret } from './prompt.ts';
import { warnIfUnsealed } from './unused-passphrase.ts';

/** What to type next where there is no network. */
const hintFor = ({ directory }: Home): string => {
  const data = `data ${quoted(directory)}`;
  return `Join one with "npm run node join INVITATION name NAME ${data}", with an invitation from a member, or its network.json. Or found one with "npm run node init ${data} network NAME"`;
};

/** The content layer, for reading a key or a genesis before there is a network. */
export const contentLayer = (): Content => createContent();
export const publicKeyOf: Records['publicKey'] = decodeDid;

const unfinished = ({ directory }: Home): Fault =>
  new Fault(
    'restore_unfinished',
    `a backup was not restored to its end in ${directory}: type the same "npm run node restore FILE" again`,
  );

/**
 * Asks at the terminal for the passphrase of a sealed (encrypted) key, and returns the seed. Throws `passphrase_wrong`
 * if there is no terminal, or if the passphrase is empty or wrong.
 */
const readSealed = async (home: Home): Promise<Uint8Array> => {
  const typed = await askSecret(`passphrase of the key in ${home.keyPath}: `);
  if (typed !== undefined) return readKeyFile(home.keyPath, { passphrase: typed });
  const ways = 'MURMURATION_PASSPHRASE, or in the file that MURMURATION_PASSPHRASE_FILE names';
  throw new Fault(
    'passphrase_wrong',
    `the key in ${home.keyPath} is sealed: put its passphrase in ${ways}`,
  );
};

/**
 * The signer of the home's key, and its seed, which the transport needs. The passphrase of a sealed key comes from the
 * environment, a file or the terminal. Throws `key_missing`, `passphrase_wrong` or `key_unreadable`.
 */
export const readIdentity = async (home: Home): Promise<{ seed: Uint8Array; signer: Signer }> => {
  const secrets = await passphrases(home);
  const seed = await readSeed(home.keyPath, secrets).catch(async (error: unknown) => {
    const code = error instanceof Fault ? error.code : undefined;
    if (code === 'key_missing' && existsSync(home.restoringPath)) throw unfinished(home);
    if (code === 'key_missing' && (await hasDataOfKey(home))) throw lostKey(home);
    const isAsked = secrets.length === 0 && home.passphrase === undefined;
    if (code !== 'passphrase_wrong' || !isAsked) throw error;
    return readSealed(home);
  });
  // Released versions made homes without a `.gitignore`.
  await hideFromGit(home);
  return { seed, signer: createSigner(seed) };
};

/** The Fault for a file of a home that the system cannot write. */
export const unwritable = (path: string, cause: unknown): Fault =>
  new Fault(
    'store_failed',
    `${path} cannot be written (${whyUnwritable(cause)}): ${diskAdvice(cause)}`,
    { cause },
  );

/**
 * Notes in `acknowledged.json` which key was just made in this home. With null, it notes that none was made here,
 * unless the home has a note already. After that, a copy of the home is detected, even if no node ever ran in it.
 */
const noteKey = async ({ directory }: Home, madeHere: Did | null): Promise<void> => {
  const notes = await openAcknowledged(directory);
  try {
    if (!notes.isInPlace || (madeHere === null && notes.found !== undefined)) return;
    await new Promise<void>((resolve, reject) => {
      notes.write(noteWithKey(notes.found, madeHere), (error) =>
        error ? reject(error) : resolve(),
      );
    });
  } catch (error) {
    throw unwritable(directory, (error as Error).cause ?? error);
  } finally {
    await notes.close();
  }
};

/**
 * Opens the notes of a home whose store is open. A key that has neither a note nor a store beside it was copied here.
 * That is noted before the store is written, because a store without a note counts as one of the first release, and so
 * as the original.
 */
export const openNotes = async (home: Home, store: DurableStore): Promise<HomeNotes> => {
  if (isNewStore(store)) await noteKey(home, null);
  return openAcknowledged(home.directory);
};

/** The notes that `openNotes` would give for a home without a store. Writes nothing. */
export const peekNotes = async ({ directory }: Home): Promise<HomeNotes> => {
  const notes = await openAcknowledged(directory);
  const isKeyAlone = notes.isInPlace && notes.found === undefined;
  return isKeyAlone ? { ...notes, found: noteWithKey(undefined, null) } : notes;
};

/** Whether the key was made elsewhere, and this home has no store. Its node will ask a peer before it signs. */
export const isOldKey = async (home: Home, did: Did): Promise<boolean> =>
  !(await hasStore(home.storePath)) && isKeyCopiedIn(await peekNotes(home), did);

/**
 * Makes a key if there is none. Returns its DID, and whether it is new. Throws `key_missing` if the home has the data
 * of a lost key.
 */
export const ensureIdentity = async (
  home: Home,
  { sealed }: { readonly sealed: boolean },
): Promise<{ did: Did; created: boolean }> => {
  await makeDirectory(home);
  try {
    const { did } = (await readIdentity(home)).signer;
    if (sealed) {
      throw new Fault(
        'usage',
        `${home.keyPath} is there already: "sealed" is for a new key, so leave it out. To set or change the passphrase of this key: npm run node passphrase`,
      );
    }
    await warnIfUnsealed(home);
    return { did, created: false };
  } catch (error) {
    if (!(error instanceof Fault && error.code === 'key_missing')) throw error;
    if (await hasDataOfKey(home)) throw error;
  }
  const secret = sealed ? await newPassphrase('the new key') : await passphrase(home);
  const options = secret === undefined ? {} : { passphrase: secret };
  await hideFromGit(home);
  const { did } = createSigner(await createKeyFile(home.keyPath, options));
  await noteKey(home, did).catch(async (error: unknown) => {
    // Nobody has seen its DID yet, and the same command can begin again.
    await rm(home.keyPath, { force: true });
    throw error;
  });
  return { did, created: true };
};

/**
 * Why a text is not valid JSON, with the position, or undefined if it is valid. Mail programs can change or truncate a
 * text.
 */
const faultOfJson = (text: string): string | undefined => {
  if (text.trim() === '') return 'the file is empty';
  try {
    JSON.parse(text);
    return undefined;
  } catch (error) {
    return `expected JSON: ${messageOf(error)}`;
  }
};

/** The network in these bytes of a file. Throws `network_invalid` naming the file; prints nothing. */
export const parseNetwork = (path: string, bytes: Uint8Array): Network => {
  // `readNetwork` reports invalid UTF-8 below.
  const fault = isUtf8(bytes) ? faultOfJson(Buffer.from(bytes).toString()) : undefined;
  if (fault !== undefined) {
    throw new Fault(
      'network_invalid',
      `${path}: ${fault}. Ask the founder for a good copy, sent as an attachment`,
    );
  }
  try {
    return readNetwork(bytes, contentLayer(), publicKeyOf);
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    throw new Fault(error.code, error.message.replace('network.json', path), { cause: error });
  }
};

/** The network that somebody's file holds. Throws `network_invalid` naming the file. */
export const networkIn = (path: string, bytes: Uint8Array): Network => {
  const network = parseNetwork(path, bytes);
  warnOfOddText(path, Buffer.from(bytes).toString(), 'network');
  return network;
};

/** The home's network. Throws `network_missing` with the command that fixes it, or `network_invalid`. */
export const readHomeNetwork = async (home: Home): Promise<Network> => {
  const bytes = await readRegular(home.networkPath, CONTENT_BYTES_MAX).catch(
    (error: NodeJS.ErrnoException) => {
      throw new Fault(
        'network_missing',
        error.code === 'ENOENT'
          ? `no network in ${home.directory}. ${hintFor(home)}`
          : `${home.networkPath} cannot be read (${whyUnreadable(error)}): ${error.code === 'ENOTDIR' ? 'name a directory after "data"' : 'put a good copy in its place'}`,
      );
    },
  );
  try {
    const text = validText(bytes);
    if (text === undefined) throw new Fault('network_invalid', `${home.networkPath}: ${NOT_UTF8}`);
    return parseNetwork(home.networkPath, Buffer.from(text));
  } catch (error) {
    if (!(error instanceof Fault)) throw error;
    throw new Fault(error.code, `${error.message}, and put it in its place`, { cause: error });
  }
};

/**
 * Writes `network.json` into a home that has none. Refuses to replace a different network, and writes nothing that
 * could not be read again.
 */
export const writeNetwork = async (home: Home, genesis: Genesis): Promise<Network> => {
  const text = networkText(genesis);
  const network = readNetwork(Buffer.from(text), contentLayer(), publicKeyOf);
  const existing = await readRegular(home.networkPath, CONTENT_BYTES_MAX).then(
    // An editor may have changed its line ends.
    (bytes) => `${decodeText(bytes).replaceAll('\r', '').trimEnd()}\n`,
    (error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? undefined : error.message),
  );
  if (existing === text) return network;
  if (existing !== undefined) {
    throw new Fault(
      'network_other',
      `${home.networkPath} holds something already, and a node can never change its network. Use another data directory`,
    );
  }
  await makeDirectory(home);
  await writeFileDurably(home.networkPath, text, 0o644).catch((error: unknown) => {
    throw unwritable(home.networkPath, error);
  });
  return network;
};
