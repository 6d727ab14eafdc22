/**
 * Reads and writes a node's key file, which holds its identity: the 32-byte seed of its Ed25519 key.
 *
 *   {"kind":"murmuration/key/1","seed":HEX,"checksum":HEX}
 *   {"kind":"murmuration/key/1","kdf":{"name":"scrypt","cost":131072,"blockSize":8,"parallel":1},
 *    "salt":HEX,"cipher":"aes-256-gcm","nonce":HEX,"sealed":HEX,"checksum":HEX}
 *
 * Without a passphrase, the seed is in plain text, and only mode 0600 protects it. With a passphrase, the seed is
 * sealed (encrypted) by AES-256-GCM, with a key that scrypt derives (RFC 7914, 128 MiB, about half a second). `sealed`
 * ends with the 16-byte tag. The checksum is SHA-256 over the JSON of the fields before it. It distinguishes a damaged
 * file from a wrong passphrase, and keeps a flipped bit in a plain seed from giving the owner another identity. It does
 * not protect against an attacker who can write the file.
 *
 * A plain seed that others may read or write is refused, as ssh does, because anybody with a copy can sign as its
 * owner. A sealed one is accepted, for file systems that have no owners. Windows has no such permission bits.
 *
 * A file may be hostile, so its size, its shape and the cost of scrypt are checked before anything is computed. A lost
 * seed is a lost account, so creating a key never overwrites a file. Only `reseal.ts` replaces the file.
 */
import {
  createCipheriv,
  createDecipheriv,
  createHash,
  randomBytes,
  scrypt,
  type ScryptOptions,
} from 'node:crypto';
import { constants, open } from 'node:fs/promises';
import * as z from 'zod';
import { Fault } from '#contracts/faults.ts';
import { quoted } from '#reference/terminal/quoted.ts';
import { diskAdvice } from './disk-advice.ts';
import { writeFileDurably } from './durable-file.ts';
import { whyUnreadable, whyUnwritable } from './file-reason.ts';
import { isOpenMode, isOpenToOthers } from './private-file.ts';
import { decodeText } from './text-encoding.ts';

export interface KeyFileOptions {
  /** The passphrase that seals the seed. It is normalised to NFC, so that it can be typed on different keyboards. */
  readonly passphrase?: string;
}

export interface CreateKeyFileOptions extends KeyFileOptions {
  /** The seed of 32 bytes. By default it is random. */
  readonly seed?: Uint8Array;
  /** The cost of scrypt: a power of two up to 131 072, which is the default. Smaller values are for tests. */
  readonly cost?: number;
}

const KIND = 'murmuration/key/1';
const CIPHER = 'aes-256-gcm';
const SEED_BYTES = 32;
const SALT_BYTES = 16;
const NONCE_BYTES = 12;
const TAG_BYTES = 16;
/** OWASP's first recommendation for scrypt, 2023: cost 2^17 with blocks of 8 takes 128 MiB. */
const COST = 131_072;
const BLOCK_SIZE = 8;
/** A real key file is far smaller. */
export const KEY_FILE_BYTES_MAX = 4_096;

const hex = (bytes: number) => z.string().regex(new RegExp(`^[0-9a-f]{${bytes * 2}}$`));

const plainSchema = z.strictObject({ kind: z.literal(KIND), seed: hex(SEED_BYTES) });

const sealedSchema = z.strictObject({
  kind: z.literal(KIND),
  kdf: z.strictObject({
    name: z.literal('scrypt'),
    cost: z
      .int()
      .min(2)
      .max(COST)
      .refine((cost) => Number.isInteger(Math.log2(cost))),
    blockSize: z.literal(BLOCK_SIZE),
    parallel: z.literal(1),
  }),
  salt: hex(SALT_BYTES),
  cipher: z.literal(CIPHER),
  nonce: hex(NONCE_BYTES),
  sealed: hex(SEED_BYTES + TAG_BYTES),
});

type Sealed = z.infer<typeof sealedSchema>;

/** The text of the key file for a seed. */
export const keyFileText = async (
  seed: Uint8Array,
  { passphrase, cost = COST }: Omit<CreateKeyFileOptions, 'seed'> = {},
): Promise<string> => {
  const fields =
    passphrase === undefined
      ? { kind: KIND, seed: seed.toHex() }
      : await seal(seed, passphrase, cost);
  return `${JSON.stringify({ ...fields, checksum: checksumOf(fields) })}\n`;
};

/** Writes a new key file and gives its seed. Rejects with a Fault where one is already there. */
export const createKeyFile = async (
  path: string,
  options: CreateKeyFileOptions = {},
): Promise<Uint8Array> => {
  const { seed = new Uint8Array(randomBytes(SEED_BYTES)) } = options;
  if (seed.byteLength !== SEED_BYTES) {
    throw new Fault('usage', `a seed has ${SEED_BYTES} bytes, this one ${seed.byteLength}`);
  }
  const text = await keyFileText(seed, options);
  const beforeNamed = async (temporary: string): Promise<void> => {
    if (options.passphrase === undefined && (await isOpenToOthers(temporary))) throw noModes(path);
  };
  try {
    await writeFileDurably(path, text, 0o600, { replace: false, beforeNamed });
  } catch (cause) {
    throw creationFault(path, cause);
  }
  return seed;
};

/** The seed in a key file. Rejects with `key_missing`, `key_unreadable` or `passphrase_wrong`. */
export const readKeyFile = async (
  path: string,
  { passphrase }: KeyFileOptions = {},
): Promise<Uint8Array> => {
  const { text, mode } = await readText(path);
  const fields = parse(path, text);
  if ('seed' in fields) {
    if (isOpenMode(mode)) throw exposed(path, mode);
    return new Uint8Array(Buffer.from(fields.seed, 'hex'));
  }
  if (passphrase === undefined) {
    throw new Fault('passphrase_wrong', `the key in ${path} is sealed: give its passphrase`);
  }
  return unseal(path, fields, passphrase);
};

/** The seed in the text of a sealed key file. `path` names the file in a Fault. */
export const unsealText = async (
  path: string,
  text: string,
  passphrase: string,
): Promise<Uint8Array> => unseal(path, sealedSchema.parse(parse(path, text)), passphrase);

/** Whether the text of a whole key file has the seed in it as it is. */
export const isPlainKey = (text: string): boolean => text.includes('"seed":');

const seal = async (seed: Uint8Array, passphrase: string, cost: number): Promise<Sealed> => {
  if (passphrase === '') {
    throw new Fault('usage', 'an empty passphrase seals nothing: give one, or leave it out');
  }
  const kdf = { name: 'scrypt', cost, blockSize: BLOCK_SIZE, parallel: 1 } as const;
  const salt = randomBytes(SALT_BYTES);
  const nonce = randomBytes(NONCE_BYTES);
  const cipher = createCipheriv(CIPHER, await derive(passphrase, salt, kdf), nonce);
  const sealed = Buffer.concat([cipher.update(seed), cipher.final(), cipher.getAuthTag()]);
  return {
    kind: KIND,
    kdf,
    salt: salt.toString('hex'),
    cipher: CIPHER,
    nonce: nonce.toString('hex'),
    sealed: sealed.toString('hex'),
  };
};

const unseal = async (path: string, fields: Sealed, passphrase: string): Promise<Uint8Array> => {
  const key = await derive(passphrase, Buffer.from(fields.salt, 'hex'), fields.kdf);
  const sealed = Buffer.from(fields.sealed, 'hex');
  const cipher = createDecipheriv(CIPHER, key, Buffer.from(fields.nonce, 'hex'));
  cipher.setAuthTag(sealed.subarray(SEED_BYTES));
  try {
    const seed = [cipher.update(sealed.subarray(0, SEED_BYTES)), cipher.final()];
    return new Uint8Array(Buffer.concat(seed));
  } catch (cause) {
    const message = `this is not the passphrase of the key in ${path}: try again`;
    throw new Fault('passphrase_wrong', message, { cause });
  }
};

const derive = (passphrase: string, salt: Uint8Array, kdf: Sealed['kdf']): Promise<Buffer> => {
  const options: ScryptOptions = {
    cost: kdf.cost,
    blockSize: kdf.blockSize,
    parallelization: kdf.parallel,
    // This is twice the memory that the largest allowed cost takes. Node's own limit is 32 MiB.
    maxmem: 256 * COST * BLOCK_SIZE,
  };
  return new Promise((resolve, reject) => {
    scrypt(passphrase.normalize('NFC'), salt, 32, options, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
};

const readText = async (
  path: string,
): Promise<{ readonly text: string; readonly mode: number }> => {
  try {
    // Without O_NONBLOCK a pipe would wait for its writer.
    await using file = await open(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
    const status = await file.stat();
    // A device or a pipe has no size and may never end.
    if (!status.isFile()) throw unreadable(path, 'it is not a file');
    if (status.size === 0) throw empty(path);
    if (status.size > KEY_FILE_BYTES_MAX) throw unreadable(path, `it has ${status.size} bytes`);
    return { text: decodeText(await file.readFile()), mode: status.mode };
  } catch (cause) {
    if (cause instanceof Fault) throw cause;
    if ((cause as NodeJS.ErrnoException).code === 'ENOENT') {
      throw new Fault(
        'key_missing',
        `there is no key file ${path}: if you never had a key, "npm run node init" makes one. If it is lost, use a new directory: "npm run node restore FILE data DIR" brings it back from a backup. Without a backup, type "npm run node join FILE data DIR" with the network.json, and ask the stewards to replace your key`,
        { cause },
      );
    }
    throw unreadable(path, whyUnreadable(cause), cause);
  }
};

/** The reason never quotes the text, because the seed is in it. */
const NO_JSON =
  'it is not JSON. The key may still be whole: remove what an editor or a mail program has added, such as a comma, a comment or a line break';

const parse = (path: string, text: string): z.infer<typeof plainSchema> | Sealed => {
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch {
    throw unreadable(path, NO_JSON);
  }
  if (typeof json !== 'object' || json === null || !('checksum' in json)) {
    throw unreadable(path, 'it has no checksum');
  }
  const { checksum, ...fields } = json;
  const result = z.union([plainSchema, sealedSchema]).safeParse(fields);
  // The schema puts the fields into their order again, because some programs sort them.
  if (checksum !== checksumOf(result.data ?? fields)) {
    throw unreadable(path, 'its checksum does not fit');
  }
  if (!result.success) throw unreadable(path, `its fields are not those of ${KIND}`, result.error);
  return result.data;
};

const checksumOf = (fields: object): string =>
  createHash('sha256').update(JSON.stringify(fields)).digest('hex');

const unreadable = (path: string, why: string, cause?: unknown): Fault =>
  new Fault(
    'key_unreadable',
    `the key file ${path} cannot be used: ${why}. Put a copy of it in its place, or restore a backup into a new directory`,
    { cause },
  );

/** A crash in `takeName` (durable-file.ts) can leave an empty file. */
const empty = (path: string): Fault =>
  new Fault(
    'key_unreadable',
    `the key file ${path} is empty. If this directory never had a key, remove the file and type the command again. If it had one, restore a backup into a new directory`,
  );

const exposed = (path: string, mode: number): Fault =>
  new Fault(
    'key_unreadable',
    `the key in ${path} is open to others (mode ${(mode & 0o777).toString(8).padStart(4, '0')}): "chmod 600 ${quoted(path)}". If that changes nothing, this disk keeps no file modes: move the directory to one that does. "backup FILE sealed" there makes a copy that can be restored here`,
  );

const noModes = (path: string): Fault =>
  new Fault(
    'key_unreadable',
    `others could read ${path}: this disk keeps no file modes, and no key was made. Add the word "sealed" for a key with a passphrase, or choose a directory on another disk`,
  );

const creationFault = (path: string, cause: unknown): Fault => {
  if (cause instanceof Fault) return cause;
  if ((cause as NodeJS.ErrnoException).code === 'EEXIST') {
    const message = `${path} exists: a key is never overwritten; choose another name`;
    return new Fault('usage', message, { cause });
  }
  const message = `the key file ${path} cannot be written (${whyUnwritable(cause)}): ${diskAdvice(cause)}`;
  return new Fault('key_unreadable', message, { cause });
};
