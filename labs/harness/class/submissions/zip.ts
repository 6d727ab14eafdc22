/**
 * The files of a zip file. Only its directory is read at first, and then the files that are graded. So neither the
 * packages of a project nor a zip bomb costs time or room.
 */
import { crc32 } from 'node:zlib';
import { type Entry, getFileNameLowLevel, openPromise, validateFileName } from 'yauzl';
import { readAll } from '#reference/operations/read-input.ts';
import {
  type Contents,
  ENTRIES_MAX,
  type File,
  FILE_BYTES_MAX,
  isIgnored,
  refusals,
} from './contents.ts';

const FILE_TYPES = 0o170000;
const LINK = 0o120000;

/** Systems other than Unix leave these bits empty. */
const isLink = ({ externalFileAttributes }: Entry): boolean =>
  ((externalFileAttributes >>> 16) & FILE_TYPES) === LINK;

/** @throws Error if it is no zip file, or has too many files. */
export const zipContents = async (place: string): Promise<Contents> => {
  const zip = await openPromise(place, { autoClose: false, decodeStrings: false });
  const files = new Map<string, File>();
  const refused = refusals();
  const read = async (entry: Entry): Promise<Buffer> => {
    if (entry.isEncrypted()) throw new Error('it has a password');
    const bytes = await readAll(await zip.openReadStreamPromise(entry), FILE_BYTES_MAX);
    if (bytes.length <= FILE_BYTES_MAX && crc32(bytes) !== entry.crc32) {
      throw new Error('it is damaged');
    }
    return bytes;
  };
  try {
    if (zip.entryCount > ENTRIES_MAX) throw new Error(`it has more than ${ENTRIES_MAX} files`);
    for await (const entry of zip.eachEntry()) {
      const { generalPurposeBitFlag, fileNameRaw, extraFields } = entry;
      const name = getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false);
      if (name.endsWith('/') || name.split('/').some(isIgnored)) continue;
      if (validateFileName(name) !== null) refused.add(name, 'its name leads out of the zip file');
      else if (isLink(entry)) refused.add(name, 'it is a link');
      else {
        const inside = name.normalize('NFC');
        files.set(inside, { path: inside, read: () => read(entry) });
      }
    }
  } catch (error) {
    zip.close();
    throw error;
  }
  return { files: [...files.values()], notes: refused.notes(), close: () => zip.close() };
};
