/**
 * Opens a student's submission, which may consist of folders, archives and loose files. Nothing is unpacked to the
 * disk.
 */
import { lstatSync, statSync } from 'node:fs';
import { allLabs } from '#labs/catalog.ts';
import {
  type Entry,
  type File,
  FILE_BYTES_MAX,
  isIgnored,
  quota,
  reasonOf,
  refused,
} from './contents.ts';
import { fileEntry, folderEntries } from './folder.ts';
import { ARCHIVE, isSameName, kitFilter } from './layout.ts';
import { isGzip, tarEntries } from './tar.ts';
import { openZip, zipEntries } from './zip.ts';

/** A folder, an archive or a loose file that was handed in. */
export interface Upload {
  readonly path: string;
  /** The name that the student gave it, without what the platform has added. */
  readonly name: string;
  /** The upload's files that could not be unpacked from the download. The path '' means the upload itself. */
  readonly skipped?: readonly Entry[];
  /** The files of a commit, which are opened in place of the folder. */
  readonly entries?: readonly Entry[];
}

export interface Contents extends Disposable {
  /** The files, sorted by path. Two may have the same path. */
  readonly files: readonly File[];
}

/** A kit has 1 500 files, and the packages of a project 30 000. */
const FILES_MAX = 200_000;
const ARCHIVES_MAX = 100;
/** The largest number of archives that may be nested in each other. */
const DEPTH_MAX = 4;
/** The limit for the bytes of tar files and nested archives together. */
export const UNPACKED_BYTES_MAX = 500_000_000;
/** The limit for the bytes of all files that are read as text. */
const TEXT_BYTES_MAX = 50_000_000;
/** The number of files whose first bytes are examined. After that, an archive is recognised only by its name. */
const SNIFFED_MAX = 1000;
const HEAD_BYTES = 512;

const ZIP = /^PK(?:\cC\cD|\cE\cF)/;
const TAR = /^.{257}ustar(?:\0| {2}\0)/s;
/** How 7z, RAR, xz, bzip2 and Zstandard begin. */
const OTHER_ARCHIVE = /^(?:7z\xbc\xaf|Rar!|\xfd7zXZ|BZh\d1AY|\(\xb5\/\xfd)/;
/** The document of an office program is a zip file that contains one of these files. */
const OF_DOCUMENT = new Set(['[Content_Types].xml', 'mimetype']);

export const isDocument = (name: string, entries: readonly Entry[]): boolean =>
  !ARCHIVE.test(name) && entries.some(({ path }) => OF_DOCUMENT.has(path));

const refusePointer = (bytes: Buffer): void => {
  if (bytes.toString('latin1', 0, HEAD_BYTES).startsWith('version https://git-lfs.')) {
    throw new Error('it is a Git LFS pointer: type git lfs pull in its clone');
  }
};

/**
 * Detects the format of an archive by its first bytes. Returns undefined if the file is not an archive.
 *
 * @throws Error for an archive of another format.
 */
export const formatOf = async (entry: Entry): Promise<'zip' | 'tar' | undefined> => {
  const head = await entry.read(HEAD_BYTES);
  const text = head.toString('latin1');
  if (ZIP.test(text)) return 'zip';
  // The grader itself reads a module that is compressed with gzip.
  if (TAR.test(text) || (isGzip(head) && !entry.path.endsWith('.ts'))) return 'tar';
  if (!ARCHIVE.test(entry.path) && !OTHER_ARCHIVE.test(text)) return undefined;
  refusePointer(head);
  if (head.length === 0) throw new Error('it is empty');
  // A zip file may begin with anything, because its directory is at its end.
  if (/\.zip$/i.test(entry.path) && !OTHER_ARCHIVE.test(text)) return 'zip';
  // The oldest format of tar has no signature.
  if (/\.tar$/i.test(entry.path) && !OTHER_ARCHIVE.test(text)) return 'tar';
  throw new Error('only zip, tar and tar.gz are opened');
};

const byPath = (left: Pick<File, 'path'>, right: Pick<File, 'path'>): number =>
  Number(left.path > right.path) - Number(left.path < right.path);

/** Opens all uploads of one student as one folder. Anything that cannot be opened becomes a file with a `refusal`. */
export const openAll = async (uploads: readonly Upload[]): Promise<Contents> => {
  const files = quota(FILES_MAX, 'files');
  const archives = quota(ARCHIVES_MAX, 'archives');
  const unpacked = quota(UNPACKED_BYTES_MAX, 'bytes in archives');
  const texts = quota(TEXT_BYTES_MAX, 'bytes of code');
  const zips: { close(): void }[] = [];
  const folders = new Map<string, number>();
  let sniffed = 0;

  /** Puts entries below a folder. A repeated name gets a number, so that two archives or folders stay apart. */
  const below = (name: string, entries: readonly Entry[]): readonly Entry[] => {
    const count = (folders.get(name) ?? 0) + 1;
    folders.set(name, count);
    const folder = count === 1 ? name : `${name} (${count})`;
    if (folder === '') return entries;
    return entries.map((entry) => ({ ...entry, path: `${folder}/${entry.path}` }));
  };

  const entriesOf = ({ path, name, skipped = [], entries }: Upload): readonly Entry[] => {
    const itself = skipped.find((entry) => entry.path === '');
    if (itself) return [{ ...itself, path: name }];
    try {
      files.use(entries?.length ?? 0);
      if (entries) return entries;
      // A teacher may link to an archive.
      const kind = ARCHIVE.test(name) ? statSync(path) : lstatSync(path);
      if (!kind.isDirectory()) return [fileEntry(path, name, kind), ...skipped];
      const isRoot = uploads.length === 1 && !allLabs().some((lab) => isSameName(lab.name, name));
      return below(isRoot ? '' : name, [...folderEntries(path, files), ...skipped]);
    } catch (error) {
      return [refused(name, reasonOf(error))];
    }
  };

  const bytesOf = (archive: Entry): Promise<Buffer> => {
    const bytes = archive.bytes ?? statSync(archive.place!).size;
    unpacked.use(bytes);
    return archive.read(bytes);
  };

  /** The files of an archive; undefined for any other file. */
  const unpack = async (entry: Entry, depth: number): Promise<readonly Entry[] | undefined> => {
    // A file of a commit is examined only if it is named like an archive, because each read starts git.
    const isSniffed = entry.blob === undefined && ++sniffed <= SNIFFED_MAX;
    if (!isSniffed && !ARCHIVE.test(entry.path)) return undefined;
    const format = await formatOf(entry);
    if (format === undefined) return undefined;
    if (depth === DEPTH_MAX) throw new Error(`it lies inside ${DEPTH_MAX} other archives`);
    archives.use(1);
    if (format === 'tar') return tarEntries(await bytesOf(entry), files, unpacked);
    const zip = await openZip(entry.place ?? (await bytesOf(entry)));
    zips.push(zip);
    const entries = await zipEntries(zip, files);
    return isDocument(entry.path, entries) ? undefined : entries;
  };

  const expand = async (entries: readonly Entry[], depth: number): Promise<readonly Entry[]> => {
    const isOfKit = kitFilter(entries.map(({ path }) => path));
    const found: (readonly Entry[])[] = [];
    for (const entry of entries.toSorted(byPath)) {
      try {
        const all = isOfKit(entry.path) ? undefined : await unpack(entry, depth);
        const inside = all
          ?.filter(({ path, isFolder }) => !isFolder && !isIgnored(path))
          .map((each) => ({ ...each, archive: entry.archive ?? entry }));
        if (inside?.length === 0) throw new Error('it is empty');
        found.push(inside ? await expand(below(entry.path, inside), depth + 1) : [entry]);
      } catch (error) {
        found.push([refused(entry.path, reasonOf(error))]);
      }
    }
    return found.flat();
  };

  const read = async (entry: Entry): Promise<Buffer> => {
    const bytes = await entry
      .read(Math.min(FILE_BYTES_MAX, texts.left()))
      .catch((error: unknown) => {
        throw new Error(reasonOf(error), { cause: error });
      });
    texts.use(bytes.length);
    if (bytes.length > FILE_BYTES_MAX) throw new Error(`it has more than ${FILE_BYTES_MAX} bytes`);
    refusePointer(bytes);
    return bytes;
  };

  const fileOf = (entry: Entry): File => {
    let bytes: Promise<Buffer> | undefined;
    return { ...entry, path: entry.path.normalize('NFC'), read: () => (bytes ??= read(entry)) };
  };

  const entries = await expand(uploads.flatMap(entriesOf), 0);
  return {
    files: entries.map(fileOf).sort(byPath),
    [Symbol.dispose]: () => zips.forEach((zip) => zip.close()),
  };
};
