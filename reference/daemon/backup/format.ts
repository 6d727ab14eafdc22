/**
 * Writes and reads the format of a backup: one file with everything that a data directory needs. It has a line of JSON
 * for each item, and is compressed by gzip.
 *
 *   {"kind":"murmuration/backup/1","network":ID,"owner":DID,"createdAt":TIME}
 *   {"file":"key.json","base64":BYTES}      the small files of the directory
 *   ["record/ID","{...}"]                   every key and value of the store
 *   {"lines":COUNT,"sha256":HEX}            of all lines above, with their line ends
 *
 * It is a logical copy, so it can be made from a running node as well as a stopped one, and restored into a store with
 * another file format. The names of the files come from a fixed list, so a restore cannot write outside of the data
 * directory.
 */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { pipeline, Readable } from 'node:stream';
import { constants, createGzip, gunzipSync } from 'node:zlib';
import * as z from 'zod';
import { Fault, messageOf } from '#contracts/faults.ts';
import { SNAPSHOT_BYTES_MAX } from '#contracts/snapshot.ts';
import type { OutputKind } from '#reference/host/output-file.ts';
import { plainText } from '#reference/host/plain-text.ts';
import { readLines } from '#reference/terminal/read-input.ts';
import { START_FILE } from '../home/start-file.ts';
import { whyUnreadable } from '#reference/host/file-reason.ts';

const KIND = 'murmuration/backup/';
const VERSION = 1;
/** The first characters of every backup. */
export const BACKUP_BEGIN = `{"kind":"${KIND}`;

/**
 * The small files of a data directory with their modes, in the order in which they are read. `acknowledged.json` comes
 * first.
 */
export const FILES = {
  'acknowledged.json': 0o600,
  'key.json': 0o600,
  'network.json': 0o644,
  snapshot: 0o600,
  'certificate.pem': 0o600,
} as const;
export type FileName = keyof typeof FILES;

/** A snapshot is the largest file, and base64 makes it longer by a third. */
const LINE_BYTES_MAX = 2 * SNAPSHOT_BYTES_MAX;

const headerSchema = z.object({
  kind: z.string().startsWith(KIND),
  network: z.string().nullable(),
  owner: z.string().nullable(),
  createdAt: z.string(),
});
const fileSchema = z.strictObject({
  file: z.enum(Object.keys(FILES) as FileName[]),
  base64: z.base64(),
});
const entrySchema = z.tuple([z.string(), z.string()]);
const endSchema = z.strictObject({ lines: z.int(), sha256: z.string() });

export type Header = Omit<z.infer<typeof headerSchema>, 'kind'>;
export type Item = z.infer<typeof fileSchema> | z.infer<typeof entrySchema>;

const lineOf = (value: object): Buffer => Buffer.from(`${JSON.stringify(value)}\n`);

/** The bytes of a backup. An error in reading the store is thrown in the caller's loop over these bytes. */
export const packBackup = (
  header: Header,
  files: readonly (readonly [FileName, Uint8Array])[],
  store: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
  startFile?: string,
): AsyncIterable<Uint8Array> => {
  async function* lines(): AsyncGenerator<Uint8Array> {
    yield lineOf({ kind: `${KIND}${VERSION}`, ...header });
    for (const [file, bytes] of files) {
      yield lineOf({ file, base64: bytes.toBase64() });
    }
    yield* store;
    // `start.json` is written as a key of the store, because earlier versions refuse an unknown file, but ignore an
    // unknown key.
    if (startFile !== undefined) yield lineOf([START_FILE, startFile]);
  }
  async function* closed(): AsyncGenerator<Uint8Array> {
    const hash = createHash('sha256');
    let count = 0;
    for await (const bytes of lines()) {
      hash.update(bytes);
      for (const byte of bytes) if (byte === 0x0a) count += 1;
      yield bytes;
    }
    yield lineOf({ lines: count, sha256: hash.digest('hex') });
  }
  return pipeline(Readable.from(closed()), createGzip(), () => undefined);
};

const damaged = (path: string, why: string, cause?: unknown): Fault =>
  new Fault(
    'backup_damaged',
    `${path} is not a complete backup: ${why}. Use another copy of the file`,
    {
      cause,
    },
  );

const parse = (path: string, line: Buffer): unknown => {
  try {
    return JSON.parse(line.toString('utf8'));
  } catch (error) {
    throw damaged(path, 'a line is not JSON', error);
  }
};

/** Parses the first line of a backup. Returns undefined for any other text. */
const parseHeader = (line: Buffer | string): z.infer<typeof headerSchema> | undefined => {
  try {
    return headerSchema.safeParse(JSON.parse(line.toString())).data;
  } catch {
    return undefined;
  }
};

const readHeader = (path: string, line: Buffer): Header => {
  const found = parseHeader(line);
  if (!found) {
    throw new Fault(
      'backup_damaged',
      `${path} is not a backup: its first line is not the header of a backup. Name another file or copy; an export is for "npm run node import FILE"`,
    );
  }
  const { kind, ...header } = found;
  const version = Number(kind.slice(KIND.length));
  if (version > VERSION) {
    throw new Fault(
      'backup_newer',
      `${path} has version ${version}, this program knows ${VERSION}: update the program`,
    );
  }
  return header;
};

/** The first bytes of a backup, unpacked. People may have unpacked the whole file already. */
const unpacked = (begin: Buffer): Buffer => {
  try {
    return gunzipSync(begin, { finishFlush: constants.Z_SYNC_FLUSH });
  } catch {
    return begin;
  }
};

export const BACKUP: OutputKind = {
  name: 'a backup',
  matches: (begin) => parseHeader(unpacked(begin).toString().split('\n')[0]!) !== undefined,
};

/** The contents of a backup that must not get lost. */
export interface Inventory {
  /** The line with the key file. */
  readonly key: string | undefined;
  /** The hash of each record that never expires, by its id. */
  readonly records: ReadonlyMap<string, string>;
  /** The ids of records that the node gave up on purpose, such as surplus branches of a fork. */
  readonly forgotten: ReadonlySet<string>;
  /** The topics with expiring records in which the owner has signed something. */
  readonly ownTopics: ReadonlySet<string>;
}

/** The keys of a store that an inventory lists (reference/node/durable/record-store.ts). */
const LISTED = /^\["(?:added\/)?(record|forgotten|own)\/([^"]+)",/;
const KEY_BYTES_MAX = 256;

/**
 * Lists the contents of a backup. If it is damaged, lists the readable part, because a person could still rescue that.
 */
export const inventoryOf = async (path: string): Promise<Inventory> => {
  let key: string | undefined;
  const records = new Map<string, string>();
  const [forgotten, ownTopics] = [new Set<string>(), new Set<string>()];
  try {
    for await (const line of readLines(plainText(createReadStream(path)), LINE_BYTES_MAX)) {
      // A substring keeps its whole source string in memory, so only the beginning of the line is decoded.
      const begin = line.toString('utf8', 0, KEY_BYTES_MAX);
      const [found = '', prefix, name = ''] = LISTED.exec(begin) ?? [];
      if (prefix === 'record') {
        records.set(
          name,
          createHash('sha256').update(line.subarray(found.length)).digest('base64'),
        );
      } else if (prefix === 'forgotten') forgotten.add(name);
      else if (prefix === 'own') ownTopics.add(name);
      else if (begin.startsWith('{"file":"key.json"')) key = line.toString();
    }
  } catch (error) {
    // An error of the file system says nothing about what the file has.
    if (error instanceof Error && 'syscall' in error) throw error;
  }
  return { key, records, forgotten, ownTopics };
};

/** The header of the backup in a file, or undefined if the file is no backup. */
export const headerOf = async (path: string): Promise<Header | undefined> => {
  try {
    for await (const line of readLines(plainText(createReadStream(path)), LINE_BYTES_MAX)) {
      return parseHeader(line);
    }
  } catch {
    // The file is no backup.
  }
  return undefined;
};

/**
 * Reads a backup: calls `take` for each item, and returns the header if the checksum is right. Rejects with
 * `backup_damaged` or `backup_newer`. The caller must then discard the items that it has received.
 */
export const readBackup = async (
  path: string,
  take: (item: Item) => Promise<void> | void,
): Promise<Header> => {
  const hash = createHash('sha256');
  let count = 0;
  let header: Header | undefined;
  let isClosed = false;
  try {
    for await (const line of readLines(plainText(createReadStream(path)), LINE_BYTES_MAX)) {
      if (isClosed) throw damaged(path, 'something follows its end');
      if (line.length > LINE_BYTES_MAX) throw damaged(path, `line ${count + 1} is too long`);
      const value = header ? parse(path, line) : undefined;
      const end = endSchema.safeParse(value);
      if (end.success) {
        isClosed = end.data.lines === count && end.data.sha256 === hash.digest('hex');
        if (!isClosed) throw damaged(path, 'its checksum is wrong');
        continue;
      }
      hash.update(line).update('\n');
      count += 1;
      if (!header) {
        header = readHeader(path, line);
        continue;
      }
      const item = z.union([entrySchema, fileSchema]).safeParse(value);
      if (!item.success) throw damaged(path, `line ${count} is not a part of a data directory`);
      await take(item.data);
    }
  } catch (error) {
    if (error instanceof Fault) throw error;
    // Such an error comes from the file system, and not from the content of the file.
    const isUnreadable = error instanceof Error && 'syscall' in error;
    if (!isUnreadable) throw damaged(path, messageOf(error), error);
    throw new Fault(
      'usage',
      `${path}: ${whyUnreadable(error)}. Expected a file that "npm run node backup FILE" wrote`,
    );
  }
  if (!header || !isClosed) throw damaged(path, 'it is cut off');
  return header;
};
