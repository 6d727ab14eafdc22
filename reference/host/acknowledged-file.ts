/**
 * Reads and writes `acknowledged.json`, the note in which a node counts the records that it has acknowledged as stored,
 * so that it can detect a loss. This module also detects whether the data directory (the home) is a copy.
 *
 * The file has two lines that are written in turn, so that a power cut damages at most the one that was being written.
 * Each is overwritten in place, so no name or length changes, and a whole group of notes needs only one small sync.
 *
 *   {"sha256":HEX,"noted":{"number":7,"place":{...},"note":{...}}}
 *
 * `home-mark` is an empty file beside it that is never written again. On Unix, a copy of it has another change time,
 * while a directory that was only renamed keeps that time. rsync leaves an equal file as it is, but replaces the note's
 * file by a new one. So the inode of the note counts too, if inode numbers are stable, which the inode of `home-mark`
 * shows.
 *
 * On NTFS a copy can keep the change time, so there the inode of the mark counts too. A copy that is written back over
 * the directory keeps the inodes as well. So on Windows each run replaces the file of the note, and an old note names
 * an old inode.
 *
 * FAT and exFAT invent the inodes at each mount, so the same number can come back for another file. These file systems
 * are recognised by their times, which are no finer than a hundredth of a second.
 *
 * `modules/manual/storage.md` lists the copies that are not detected. A false alarm (after a change of owners, modes or
 * disk) makes the node ask a peer before it signs.
 */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { HomeNotes } from '#contracts/acknowledged.ts';
import type { Files, FileStamp, OldFile } from '#contracts/files.ts';
import type { Json } from '#contracts/identifiers.ts';
import { writeFileDurably } from './durable-file.ts';
import { systemFiles } from './files.ts';
import { createGroupCommit } from './group-commit.ts';

/**
 * A line has room for the node's last own record in each of 64 currencies, and in the stewards' topic (the council).
 */
const LINE_BYTES = 16_384;
const LINES = 2;
/** The unit that a disk writes at once. A line usually needs only one. */
const BLOCK_BYTES = 4_096;

/** The identity of a data directory: the stamp of `home-mark`, and the inode of the note. */
interface Place extends FileStamp {
  readonly note?: string;
}

const NOWHERE: Place = { inode: '', changed: '' };

interface Noted {
  readonly number: number;
  readonly place: Place;
  readonly note: Json;
}

const startOfLine = (number: number): number => (number % LINES) * LINE_BYTES;

const digestOf = (text: string): string => createHash('sha256').update(text).digest('hex');

const lineOf = (noted: Noted): Buffer => {
  const { inode, changed, note } = noted.place;
  const text = JSON.stringify({ ...noted, place: { inode, changed, note } });
  const line = `{"sha256":"${digestOf(text)}","noted":${text}}`;
  if (line.length >= LINE_BYTES) throw new Error(`a note of ${line.length} bytes has no room`);
  const blocks = Math.ceil((line.length + 1) / BLOCK_BYTES);
  return Buffer.from(`${line.padEnd(blocks * BLOCK_BYTES - 1)}\n`);
};

/**
 * Parses a line. Returns undefined if it was never written, or only in part. The rest of a longer line may follow it.
 */
const readLine = (bytes: Uint8Array): Noted | undefined => {
  const line = new TextDecoder().decode(bytes);
  const [, digest, text = ''] = /^\{"sha256":"([0-9a-f]{64})","noted":(.*)\} *\n/.exec(line) ?? [];
  return digest === digestOf(text) ? (JSON.parse(text) as Noted) : undefined;
};

const isCode = (error: unknown, code: string): boolean =>
  error instanceof Error && 'code' in error && error.code === code;

/** The newest line; `none` where there is no file, undefined where it holds no whole line. */
const readNoted = async (files: Files, path: string): Promise<Noted | 'none' | undefined> => {
  try {
    const bytes = await files.read(path, LINES * LINE_BYTES);
    const places = Array.from({ length: LINES }, (_, index) => index * LINE_BYTES);
    return places
      .map((start) => readLine(bytes.subarray(start, start + LINE_BYTES)))
      .filter((line) => line !== undefined)
      .sort((left, right) => right.number - left.number)[0];
  } catch (error) {
    return isCode(error, 'ENOENT') ? 'none' : undefined;
  }
};

/** The finest time of FAT and exFAT: 10 ms. */
const COARSE_NS = 10_000_000n;

const isSame = (noted: Place, now: Place): boolean => {
  if (noted.changed !== now.changed) return false;
  if (BigInt(now.changed) % COARSE_NS === 0n) return true;
  if (noted.inode === now.inode) return noted.note === undefined || noted.note === now.note;
  // On Unix, a network drive may have new inodes after a mount. So the times decide: only a copy has a creation time
  // that is later than its change time.
  return process.platform !== 'win32' && BigInt(now.created ?? 0) <= BigInt(now.changed);
};

/** Opens the notes of the home in this folder. Nothing is written before the first `write`. */
export const openAcknowledged = async (
  directory: string,
  files: Files = systemFiles,
): Promise<HomeNotes> => {
  const path = join(directory, 'acknowledged.json');
  const mark = join(directory, 'home-mark');

  const placeNow = async (): Promise<Place> => ({
    ...(await files.stamp(mark)),
    note: (await files.stamp(path)).inode,
  });

  const noted = await readNoted(files, path);
  const found = noted === 'none' ? undefined : noted;
  const now = found && (await placeNow().catch(() => undefined));
  const isInPlace = noted === 'none' || (!!found && !!now && isSame(found.place, now));
  let number = found?.number ?? 0;
  /** The place that the next note records. It is undefined until that is looked up. */
  let place = isInPlace ? undefined : (found?.place ?? NOWHERE);
  let file: OldFile | undefined;

  /** Creates `home-mark`. Returns whether it was missing. */
  const makeMark = async (): Promise<boolean> => {
    try {
      const made = await files.create(mark, 0o600);
      await made.sync();
      await made.close();
      await files.syncFolder(directory);
      return true;
    } catch (error) {
      if (isCode(error, 'EEXIST')) return false;
      throw error;
    }
  };

  /** Creates the file with its lines, atomically. */
  const make = async (note: Json): Promise<void> => {
    const isMarkNew = await makeMark();
    const bytes = Buffer.alloc(LINES * LINE_BYTES, ' ');
    const line = lineOf({ number, place: place ?? (await files.stamp(mark)), note });
    bytes.set(line, startOfLine(number));
    await writeFileDurably(path, bytes, 0o600, { files }).catch(async (error: unknown) => {
      // A full disk still has room for the empty mark, which is useless without a note.
      if (isMarkNew) await files.remove(mark).catch(() => undefined);
      throw error;
    });
  };

  const write = async (note: Json): Promise<void> => {
    if (!file) {
      if (!found || process.platform === 'win32') await make(note);
      file = await files.reopen(path);
    }
    if (!place) {
      await makeMark();
      place = await placeNow();
    }
    number += 1;
    const line = lineOf({ number, place, note });
    await file.writeDurably(line, startOfLine(number));
  };

  const group = createGroupCommit(([last]) => write(JSON.parse(last!.value!) as Json));
  return {
    found: found?.note,
    isInPlace,
    write: (note, done) => group.commit([{ key: 'note', value: JSON.stringify(note) }], done),
    settle() {
      place = undefined;
    },
    unsettle() {
      place = NOWHERE;
    },
    async close() {
      await group.close();
      await file?.close();
    },
  };
};
