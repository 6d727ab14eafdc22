/**
 * Detects that the passphrase in the environment is not the passphrase of a node's key. Commands that make or copy a
 * key then go on, but warn, because the owner believes that the key is sealed (encrypted) with that passphrase.
 */
import { Fault, messageOf } from '#contracts/faults.ts';
import { printWarning } from '#reference/terminal/print.ts';
import { printable } from '#reference/terminal/text.ts';
import type { Home } from './home.ts';
import { passphrases, plainSeed, readSeed } from './passphrases.ts';

const VARIABLES = ['MURMURATION_PASSPHRASE', 'MURMURATION_PASSPHRASE_FILE'];

/** The variable from which a passphrase is read. It is undefined if both are unset or empty. */
export const passphraseVariable = (): string | undefined =>
  VARIABLES.some((name) => process.env[name])
    ? VARIABLES.find((name) => process.env[name] !== undefined)
    : undefined;

/** The result of trying a passphrase. It has neither field if none is given. */
export interface Tried {
  readonly seed?: Uint8Array;
  /** Why the key could not be opened, as the first sentence of a warning. */
  readonly problem?: string;
}

/** Tries the passphrase of the environment on a sealed key. Asks nobody, and never rejects. */
export const tryPassphrase = async ({ keyPath }: Home): Promise<Tried> => {
  const variable = passphraseVariable();
  if (variable === undefined) return {};
  try {
    return { seed: await readSeed(keyPath, await passphrases()) };
  } catch (error) {
    const isWrong = error instanceof Fault && error.code === 'passphrase_wrong';
    const why = isWrong ? '' : ` (${messageOf(error)})`;
    return { problem: printable(`${variable} does not open the key in ${keyPath}${why}`) };
  }
};

/** Warns if the environment gives a passphrase, and the key of the home is not sealed. */
export const warnIfUnsealed = async (home: Home): Promise<void> => {
  const variable = passphraseVariable();
  if (variable === undefined || home.passphrase !== undefined) return;
  if (!(await plainSeed(home).catch(() => undefined))) return;
  printWarning(
    `${variable} has no effect, because the key in ${printable(home.keyPath)} is not sealed. To seal it: npm run node passphrase`,
  );
};
