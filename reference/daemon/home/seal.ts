/**
 * Implements `node passphrase`: seals (encrypts) the key of a data directory with a passphrase, or changes that
 * passphrase.
 *
 * Only `key.json` changes. A node reads that file only at its start, so it may be running. The notes that detect a copy
 * of the directory name the key by its DID, so they stay as they are.
 */
import { realpath } from 'node:fs/promises';
import { Fault } from '#contracts/faults.ts';
import type { Did } from '#contracts/identifiers.ts';
import { KEY_FILE_BYTES_MAX } from '#reference/host/key-file.ts';
import { readRegular } from '#reference/host/regular-file.ts';
import { reseal } from '#reference/host/reseal.ts';
import type { Home } from './home.ts';
import { readIdentity } from './key-and-genesis.ts';
import { askTwice, nextPassphrase, plainSeed } from './passphrases.ts';

export interface Sealed {
  readonly did: Did;
  readonly directory: string;
  /** Whether the key had a passphrase before. */
  readonly wasSealed: boolean;
}

/** The new passphrase, from the environment or the terminal. */
const chosenPassphrase = async (wasSealed: boolean): Promise<string> => {
  const chosen = (await nextPassphrase(wasSealed)) ?? (await askTwice('new passphrase: '));
  if (chosen?.trim()) return chosen;
  const problem = chosen === undefined ? 'missing' : 'empty';
  throw new Fault(
    'usage',
    `the new passphrase is ${problem}, so nothing was changed. Put it in MURMURATION_NEW_PASSPHRASE, or in the file that MURMURATION_NEW_PASSPHRASE_FILE names. Without these, the command asks at a terminal`,
  );
};

/** Gives the key of a home a new passphrase. Throws what `readIdentity` and `reseal` throw, or `usage`. */
export const sealKey = async (home: Home): Promise<Sealed> => {
  // If the file cannot be read, `readIdentity` reports why.
  const old = await readRegular(home.keyPath, KEY_FILE_BYTES_MAX).catch(() => new Uint8Array());
  const wasSealed = !(await plainSeed(home).catch(() => undefined));
  // A plain key needs no passphrase, and a passphrase file that is a pipe can be read only once.
  const { seed, signer } = await readIdentity(wasSealed ? home : { ...home, passphrase: '' });
  const chosen = await chosenPassphrase(wasSealed);
  // Replacing a symbolic link would leave the old key where the link points.
  await reseal(await realpath(home.keyPath), { old, seed, passphrase: chosen });
  return { did: signer.did, directory: home.directory, wasSealed };
};
