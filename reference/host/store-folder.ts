/**
 * Checks and repairs the files of a LevelDB store before LevelDB opens them.
 *
 *   000005.ldb       a table
 *   000006.log       the writes that are in no table yet
 *   MANIFEST-000004  lists the tables and names the log
 *   CURRENT          names the manifest
 *
 * When LevelDB opens a store, it deletes every table that the manifest does not list. Without `CURRENT` it begins with
 * an empty manifest, and so deletes all of them.
 */
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { writeFileDurably } from './durable-file.ts';
import { readRegular } from './regular-file.ts';

const DATA_FILE = /^\d+\.(ldb|log)$/;
const MANIFEST = /^MANIFEST-\d+$/;
const FILE_BYTES_MAX = 2 ** 28;

/** Whether a folder has a store or a part of one. True if it cannot be read, so that the opening reports why. */
export const hasStore = (directory: string): Promise<boolean> =>
  readdir(directory).then(
    (names) => names.some((name) => name === 'CURRENT' || DATA_FILE.test(name)),
    (error: NodeJS.ErrnoException) => error.code !== 'ENOENT',
  );

/** The bytes of a file, or undefined if it is missing. */
const readIfThere = (path: string): Promise<Buffer | undefined> =>
  readRegular(path, FILE_BYTES_MAX).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return undefined;
    throw error;
  });

const manifestNamedBy = (current: Buffer | undefined): string | undefined =>
  /^(MANIFEST-\d+)\n$/.exec(current?.toString() ?? '')?.[1];

/** Whether `CURRENT` names a manifest that is missing. False if that cannot be found out. */
export const lacksManifest = async (directory: string): Promise<boolean> => {
  const current = await readIfThere(join(directory, 'CURRENT')).catch(() => undefined);
  const name = manifestNamedBy(current);
  return name !== undefined && !existsSync(join(directory, name));
};

/** A manifest is a series of records in blocks. The header of a record is a checksum, a length and a type. */
const BLOCK_BYTES = 32_768;
const HEADER_BYTES = 7;
/** The types of a record that begins a change: FULL and FIRST. */
const BEGINNINGS: readonly number[] = [1, 2];
/** Each change begins with this tag and the number of the log. */
const LOG_NUMBER_TAG = 2;

/** A varint has seven bits in each byte, the lowest first. The eighth bit says that more follow. */
const readVarint = (bytes: Buffer, at: number): number => {
  const byte = bytes[at] ?? 0;
  return byte < 128 ? byte : byte - 128 + 128 * readVarint(bytes, at + 1);
};

/** The number of the log that the last whole record of a manifest names; 0 if it names none. */
const logNumberIn = (manifest: Buffer): number => {
  let number = 0;
  for (let at = 0; at + HEADER_BYTES <= manifest.length;) {
    const body = manifest.subarray(at + HEADER_BYTES);
    const length = manifest.readUInt16LE(at + 4);
    if (length > body.length) break;
    if (BEGINNINGS.includes(manifest[at + 6]!) && body[0] === LOG_NUMBER_TAG && length > 1) {
      number = readVarint(body.subarray(0, length), 1);
    }
    at += HEADER_BYTES + length;
    const rest = BLOCK_BYTES - (at % BLOCK_BYTES);
    if (rest < HEADER_BYTES) at += rest;
  }
  return number;
};

/** LevelDB deletes a log only after the manifest names a later one. So the named log is never older than all logs. */
const isOutdated = (manifest: Buffer, names: readonly string[]): boolean => {
  const named = logNumberIn(manifest);
  const logs = names.filter((name) => /^\d+\.log$/.test(name)).map((name) => parseInt(name, 10));
  return named > 0 && logs.length > 0 && named < Math.min(...logs);
};

/**
 * Writes `CURRENT` again if it is missing or malformed, and the store has exactly one manifest. A well-formed name with
 * a wrong number stays. Returns the damage for which LevelDB must not open the folder, or undefined if it may.
 */
export const repairFolder = async (directory: string): Promise<string | undefined> => {
  const names = await readdir(directory);
  if (!names.some((name) => DATA_FILE.test(name))) return undefined;
  const path = join(directory, 'CURRENT');
  const current = await readIfThere(path);
  const named = manifestNamedBy(current);
  const [name, ...others] = named ? [named] : names.filter((each) => MANIFEST.test(each));
  if (name === undefined) return 'it has neither a valid CURRENT nor a MANIFEST';
  if (others.length > 0) return 'it has no valid CURRENT, and more than one MANIFEST';
  // LevelDB itself reports a manifest that is missing, or that another process holds.
  const manifest = await readIfThere(join(directory, name)).catch(() => undefined);
  if (manifest && isOutdated(manifest, names)) return `${name} is older than the other files`;
  if (!named) await writeFileDurably(path, `${name}\n`, 0o644, { replace: current !== undefined });
  return undefined;
};
