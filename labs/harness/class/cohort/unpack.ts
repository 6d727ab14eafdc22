/** Unpacks the download of a class into a temporary folder. Only folders and plain files are written, never links. */
import { mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { Fault } from '#contracts/faults.ts';
import {
  type Entry,
  isIgnored,
  LINK_REFUSAL,
  quota,
  reasonOf,
  refused,
} from '../submissions/contents.ts';
import { fileEntry, SPECIAL_REFUSAL } from '../submissions/folder.ts';
import { formatOf, isDocument, UNPACKED_BYTES_MAX } from '../submissions/open.ts';
import { tarEntries } from '../submissions/tar.ts';
import { openZip, zipEntries } from '../submissions/zip.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { deliveriesIn, type Folder, onlyArchiveIn, packedFolder } from './owners/download.ts';

/**
 * These two limits apply to the whole download. One file, or a tar file, must also fit into UNPACKED_BYTES_MAX of
 * memory.
 */
const FILES_MAX = 200_000;
const BYTES_MAX = 4_000_000_000;

/** The parts of a clone that show the times of its commits. `config` names the formats of the others. */
const OF_HISTORY = /^\.git\/(?:HEAD$|config$|shallow$|packed-refs$|refs\/|reftable\/|objects\/)/;
const CLASH = 'the download has two different entries of this name';

const codeOf = (error: unknown): string => (error as NodeJS.ErrnoException).code ?? '';

/**
 * Returns the entry as it will be written. Its path has no `..`, and an ignored file leaves only the folders around it.
 */
const planned = (entry: Entry): Entry => {
  const parts = entry.path.split('/').filter((part) => part !== '..');
  const ignored = parts.findIndex(isIgnored);
  if (ignored >= 0 && !OF_HISTORY.test(parts.slice(ignored).join('/'))) {
    return { ...entry, path: parts.slice(0, ignored).join('/'), isFolder: true, bytes: 0 };
  }
  const name = parts.join('/');
  if (entry.refusal === LINK_REFUSAL) return refused(name, SPECIAL_REFUSAL);
  if (entry.bytes! > UNPACKED_BYTES_MAX)
    return refused(name, `it has more than ${UNPACKED_BYTES_MAX} bytes`);
  return { ...entry, path: name };
};

/**
 * Writes one entry. Of two different files with the same name, neither is kept.
 *
 * @throws Error with the reason why the entry cannot be written.
 */
const write = async (entry: Entry, into: string): Promise<void> => {
  // With a colon in the name, Windows would write a hidden stream of another file.
  if (process.platform === 'win32' && entry.path.includes(':'))
    throw new Error('Windows allows no colon in a name');
  const place = path.join(into, entry.path);
  mkdirSync(entry.isFolder ? place : path.dirname(place), { recursive: true });
  if (entry.isFolder) return;
  const earlier = statSync(place, { throwIfNoEntry: false });
  if (earlier?.isDirectory()) throw new Error(CLASH);
  try {
    const bytes = await entry.read(entry.bytes ?? 0);
    if (!earlier) writeFileSync(place, bytes);
    else if (!bytes.equals(readFileSync(place))) throw new Error(CLASH);
  } catch (error) {
    if (earlier) rmSync(place);
    throw error;
  }
};

const writeAll = async (listed: readonly Entry[]): Promise<Folder> => {
  const entries = listed.map(planned).filter((entry) => entry.path !== '');
  const total = quota(BYTES_MAX, 'bytes when unpacked', 'it');
  for (const { bytes = 0 } of entries) total.use(bytes);
  const into = temporaryFolder();
  const skipped = new Map<string, Entry>();
  for (const entry of entries) {
    if (skipped.has(entry.path)) continue;
    await write(entry, into).catch((error: unknown) => {
      if (['ENOSPC', 'EDQUOT'].includes(codeOf(error)))
        throw new Error('the disk for temporary files is full');
      const reason = ['EEXIST', 'ENOTDIR'].includes(codeOf(error)) ? CLASH : reasonOf(error);
      skipped.set(entry.path, refused(entry.path, reason));
    });
  }
  return { path: into, skipped: [...skipped.values()] };
};

const unpack = async (file: string): Promise<Folder> => {
  const status = statSync(file);
  const format = await formatOf(fileEntry(file, path.basename(file), status));
  if (format === undefined) throw new Error('it is not a zip, tar or tar.gz file');
  const files = quota(FILES_MAX, 'files', 'it');
  if (format === 'tar') {
    const bytes = quota(UNPACKED_BYTES_MAX, 'bytes', 'it');
    bytes.use(status.size);
    return writeAll(await tarEntries(readFileSync(file), files, bytes));
  }
  const zip = await openZip(file);
  try {
    const entries = await zipEntries(zip, files);
    if (isDocument(file, entries)) throw new Error('it is an office document');
    return await writeAll(entries);
  } finally {
    zip.close();
  }
};

/**
 * Unpacks a zip or tar file. An entry that fails is listed in `skipped`, and concerns only its student. Throws Fault
 * `usage` if the archive as a whole cannot be read.
 *
 * @param typed how a message names the file
 */
export const unpackDownload = async (file: string, typed: string): Promise<Folder> => {
  try {
    return packedFolder(await unpack(file), file);
  } catch (error) {
    const advice = 'Download the submissions again, or unpack them yourself and name their folder';
    throw new Fault('usage', `${typed} cannot be unpacked: ${reasonOf(error)}. ${advice}`, {
      cause: error,
    });
  }
};

/**
 * Returns the folder itself, or the unpacked archive if the folder holds only a platform's download. Any other archive
 * may be one student's work.
 */
export const downloadIn = async (folder: string): Promise<Folder> => {
  const archive = onlyArchiveIn(folder);
  const unpacked = archive && (await unpackDownload(archive, archive).catch(() => undefined));
  if (!unpacked) return { path: folder };
  const deliveries = await deliveriesIn(unpacked.path, unpacked.skipped);
  const platforms = deliveries.flatMap(({ senders }) => senders[0]!.platform ?? []);
  // A student's own name for a file, such as `my_lab_work_2`, can fit the patterns of Canvas and ILIAS by chance.
  const isClass =
    platforms.length > 1 || platforms.some((each) => each !== 'Canvas' && each !== 'ILIAS');
  return isClass ? unpacked : { path: folder };
};
