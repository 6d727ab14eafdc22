/**
 * Reads the files of a submission that is a zip archive. At first only its directory is read, and then the files that
 * are needed. Neither the packages of a project nor a zip bomb therefore costs time or space.
 */
import { isUtf8 } from 'node:buffer';
import { crc32 } from 'node:zlib';
import {
  type Entry as ZipEntry,
  fromBufferPromise,
  getFileNameLowLevel,
  openPromise,
  type ZipFile,
} from 'yauzl';
import { readAll } from '#reference/terminal/read-input.ts';
import { archived, type Entry, isIgnored, type Quota } from './contents.ts';

const FILE_TYPES = 0o170000;
const LINK = 0o120000;
const UTF8_FLAG = 0x800;
/** `read` checks each size, because yauzl would refuse the whole archive for one wrong entry. */
const OPTIONS = { autoClose: false, decodeStrings: false, validateEntrySizes: false };

/** Systems other than Unix leave these bits empty. */
const isLink = ({ externalFileAttributes }: ZipEntry): boolean =>
  ((externalFileAttributes >>> 16) & FILE_TYPES) === LINK;

/** Many tools write UTF-8 without setting its flag. A name in CP437, the format's default, is rarely valid UTF-8. */
const nameOf = ({ fileNameRaw, extraFields }: ZipEntry): string =>
  getFileNameLowLevel(isUtf8(fileNameRaw) ? UTF8_FLAG : 0, fileNameRaw, extraFields, false);

/** Opens a path or bytes. The caller closes the result. */
export const openZip = (from: string | Buffer): Promise<ZipFile> =>
  (typeof from === 'string' ? openPromise(from, OPTIONS) : fromBufferPromise(from, OPTIONS)).catch(
    (error: unknown) => {
      throw new Error('it is damaged or incomplete', { cause: error });
    },
  );

const read = async (zip: ZipFile, entry: ZipEntry, bytesMax: number): Promise<Buffer> => {
  if (entry.isEncrypted()) throw new Error('it has a password');
  if (!entry.canDecodeFileData()) throw new Error('its compression method is not Deflate');
  const bytes = await readAll(await zip.openReadStreamPromise(entry), bytesMax);
  const isAltered = bytes.length <= bytesMax && crc32(bytes) !== entry.crc32;
  if (isAltered || bytes.length > entry.uncompressedSize) throw new Error('it is damaged');
  return bytes;
};

/**
 * Lists the entries of an open archive.
 *
 * @throws Error if the archive is damaged, has too many files, or has a password for all of them.
 */
export const zipEntries = async (zip: ZipFile, files: Quota): Promise<readonly Entry[]> => {
  files.use(zip.entryCount);
  const entries: Entry[] = [];
  const locks = new Set<boolean>();
  for await (const entry of zip.eachEntry()) {
    const name = nameOf(entry);
    if (entry.uncompressedSize > 0 && !isIgnored(name)) locks.add(entry.isEncrypted());
    const file = archived(name, isLink(entry), (bytesMax) => read(zip, entry, bytesMax));
    entries.push({ ...file, bytes: entry.uncompressedSize });
  }
  if (locks.has(true) && !locks.has(false)) throw new Error('it has a password');
  return entries;
};
