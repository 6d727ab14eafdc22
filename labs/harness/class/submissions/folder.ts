/** The files of a folder. */
import { createReadStream, readdirSync } from 'node:fs';
import path from 'node:path';
import { readAll } from '#reference/operations/read-input.ts';
import {
  type Contents,
  ENTRIES_MAX,
  type File,
  FILE_BYTES_MAX,
  isIgnored,
  refusals,
} from './contents.ts';

export const folderContents = (folder: string): Contents => {
  const files: File[] = [];
  const refused = refusals();
  let entries = 0;
  const open = [''];
  for (let inside = open.pop(); inside !== undefined; inside = open.pop()) {
    for (const entry of readdirSync(path.join(folder, inside), { withFileTypes: true })) {
      if (isIgnored(entry.name)) continue;
      if (++entries > ENTRIES_MAX) {
        return { files: [], notes: [`the folder has more than ${ENTRIES_MAX} files`], close() {} };
      }
      const name = inside === '' ? entry.name : `${inside}/${entry.name}`;
      const place = path.join(folder, name);
      if (entry.isDirectory()) open.push(name);
      else if (!entry.isFile()) refused.add(name, 'it is a link or a device');
      else {
        files.push({
          path: name.normalize('NFC'),
          read: () => readAll(createReadStream(place), FILE_BYTES_MAX),
        });
      }
    }
  }
  return { files, notes: refused.notes(), close() {} };
};
