/** Lists the files of a folder in a student's submission. No symbolic link is followed. */
import { createReadStream, type Dirent, readdirSync } from 'node:fs';
import path from 'node:path';
import { readAll } from '#reference/terminal/read-input.ts';
import { type Entry, isIgnored, type Quota, reasonOf, refused } from './contents.ts';

export const SPECIAL_REFUSAL = 'it is a link or a device';

export const fileEntry = (place: string, name: string, kind: Pick<Dirent, 'isFile'>): Entry =>
  kind.isFile()
    ? { path: name, place, read: (bytesMax) => readAll(createReadStream(place), bytesMax) }
    : refused(name, SPECIAL_REFUSAL);

/** @throws Error if the folder itself cannot be read, or has too many files. */
export const folderEntries = (folder: string, files: Quota, start = ''): readonly Entry[] => {
  const found = readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !isIgnored(name));
  files.use(found.length);
  return found.flatMap((entry) => {
    const place = path.join(folder, entry.name);
    const name = `${start}${entry.name}`;
    if (!entry.isDirectory()) return fileEntry(place, name, entry);
    try {
      return folderEntries(place, files, `${name}/`);
    } catch (error) {
      return refused(name, reasonOf(error));
    }
  });
};
