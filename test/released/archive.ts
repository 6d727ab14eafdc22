/** Unpacks the stored archives in this process, because `npm test` needs no program but Node.js. */
import { mkdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';

/** A tar file consists of blocks: one for the header of each entry, then those of its content. */
const BLOCK_BYTES = 512;

/** The types of entries. `git archive` writes the id of its commit into a global header. */
const [FILE, FOLDER, GLOBAL_HEADER] = ['0', '5', 'g'];

/**
 * Unpacks a `.tgz` or `.tar.br` in the ustar format into a folder. Files keep their mode and their time of change.
 * Throws for an entry that is neither a file nor a folder.
 */
export const unpack = (archive: string, folder: string): void => {
  const decompress = archive.endsWith('.br') ? brotliDecompressSync : gunzipSync;
  const tar = decompress(readFileSync(archive));
  for (let header = 0; header < tar.length && tar[header] !== 0;) {
    const text = (at: number, bytes: number): string =>
      tar.toString('utf8', header + at, header + at + bytes).split('\0', 1)[0]!;
    const octal = (at: number, bytes: number): number => Number.parseInt(text(at, bytes), 8);
    const path = join(folder, text(345, 155), text(0, 100));
    const [mode, size, mtime, type] = [octal(100, 8), octal(124, 12), octal(136, 12), text(156, 1)];
    const content = header + BLOCK_BYTES;
    if (type === FILE) {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, tar.subarray(content, content + size), { mode });
      utimesSync(path, mtime, mtime);
    } else if (type === FOLDER) {
      mkdirSync(path, { recursive: true, mode });
    } else if (type !== GLOBAL_HEADER) {
      throw new Error(`${archive}: ${path} has the type ${type}; expected a file or a folder`);
    }
    header = content + Math.ceil(size / BLOCK_BYTES) * BLOCK_BYTES;
  }
};
