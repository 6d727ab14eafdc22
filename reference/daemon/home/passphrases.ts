/**
 * Reads the passphrase that seals (encrypts) a node's key: from an environment variable, from a file that a variable
 * names, or at the terminal.
 */
import { existsSync } from 'node:fs';
import { Fault, messageOf } from '#contracts/faults.ts';
import { readKeyFile } from '#reference/host/key-file.ts';
import { decodeText, NOT_UTF8 } from '#reference/host/text-encoding.ts';
import { typedPath } from '#reference/terminal/path.ts';
import { readNamed } from '#reference/terminal/read-input.ts';
import type { Home } from './home.ts';
import { askSecret, canAsk } from './prompt.ts';

/** The limit for a passphrase file. It is far more than anybody types. */
const PASSPHRASE_BYTES_MAX = 65_536;

/**
 * The given passphrase, or else those of the file at `path`. A file gives several to try:
 *   - its text without a byte-order mark
 *   - the text that released versions read there, because they sealed keys with it
 *   - its text without the blank lines and spaces at the end
 */
const passphrasesIn = async (given?: string, path?: string): Promise<readonly string[]> => {
  if (given !== undefined) return [given];
  if (path === undefined) return [];
  const file = existsSync(path) ? path : typedPath(path);
  const bytes = await readNamed(file, PASSPHRASE_BYTES_MAX).catch((error: unknown) => {
    throw new Fault('key_unreadable', `the passphrase file ${path}: ${messageOf(error)}`);
  });
  const text = decodeText(bytes);
  return [...[text, bytes.toString()].map((each) => each.replace(/\r?\n$/, '')), text.trimEnd()];
};

const ofEnvironment = (): Promise<readonly string[]> =>
  passphrasesIn(process.env['MURMURATION_PASSPHRASE'], process.env['MURMURATION_PASSPHRASE_FILE']);

/** The passphrases to try: the one that a program gave with the home, or those of the environment. */
export const passphrases = async (home?: Home): Promise<readonly string[]> => {
  if (home?.passphrase !== undefined) return home.passphrase === '' ? [] : [home.passphrase];
  return [...new Set(await ofEnvironment())];
};

/** Whether a passphrase comes from a file in another encoding: it has a replacement character, or a zero of UTF-16. */
const isMisread = (secret = ''): boolean => secret.includes('\uFFFD') || secret.includes('\0');

/** Refuses a misread passphrase for a new seal, because nobody could type it. */
const forSealing = (secret: string | undefined): string | undefined => {
  if (isMisread(secret))
    throw new Fault('usage', `the new passphrase cannot be read, because ${NOT_UTF8}`);
  return secret;
};

/** The first result of `passphrases`. It seals a new key. */
export const passphrase = async (home?: Home): Promise<string | undefined> =>
  forSealing((await passphrases(home))[0]);

/**
 * The new passphrase that the environment gives. For a plain key, the usual variables may give it, as they do for
 * `init`. From a file it takes the cleaned text, which a person can also type.
 */
export const nextPassphrase = async (wasSealed: boolean): Promise<string | undefined> => {
  const given = await passphrasesIn(
    process.env['MURMURATION_NEW_PASSPHRASE'],
    process.env['MURMURATION_NEW_PASSPHRASE_FILE'],
  );
  return forSealing((given.length > 0 || wasSealed ? given : await ofEnvironment()).at(-1));
};

/** Asks twice, because a typing mistake would lock the key permanently. Returns undefined without a terminal. */
export const askTwice = async (question: string): Promise<string | undefined> => {
  if (!canAsk()) return undefined;
  const first = await askSecret(question);
  if (first === undefined) {
    throw new Fault('usage', 'an empty passphrase seals nothing: type the command again');
  }
  if (first !== (await askSecret('the same again: '))) {
    throw new Fault(
      'usage',
      'the two passphrases differ, so nothing was changed: type the command again',
    );
  }
  return first;
};

/** The passphrase for the word `sealed`, from the environment or the terminal. */
export const newPassphrase = async (what: string): Promise<string> => {
  const secret = (await passphrase()) ?? (await askTwice(`passphrase for ${what}: `));
  if (secret !== undefined) return secret;
  throw new Fault(
    'usage',
    '"sealed" asks for a passphrase at a terminal; elsewhere set MURMURATION_PASSPHRASE',
  );
};

/** The seed of a key. Each passphrase is tried in turn. */
export const readSeed = async (
  path: string,
  [secret, ...others]: readonly string[],
): Promise<Uint8Array> => {
  const options = secret === undefined ? {} : { passphrase: secret };
  return readKeyFile(path, options).catch((error: unknown) => {
    const isWrong = error instanceof Fault && error.code === 'passphrase_wrong';
    if (isWrong && others.length > 0) return readSeed(path, others);
    if (!isWrong || !isMisread(secret)) throw error;
    throw new Fault(error.code, `the passphrase does not open ${path}, and ${NOT_UTF8}`);
  });
};

/** The seed of a plain key, or undefined if the key is sealed. */
export const plainSeed = async ({ keyPath }: Home): Promise<Uint8Array | undefined> =>
  readKeyFile(keyPath).catch((error: unknown) => {
    if (error instanceof Fault && error.code === 'passphrase_wrong') return undefined;
    throw error;
  });
