/**
 * Packs the data of the workbench (the labs in a browser) into scripts, because a page that is opened as a file may not
 * fetch anything else. The data is compressed and cut into parts, so that the page can show its progress.
 * `page/load.ts` reads them.
 */
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import type { Asset } from '../data.ts';

const PART_BYTES = 256 * 1024;

interface Packer {
  /** The scripts so far, by their paths in the site. */
  readonly files: Readonly<Record<string, string>>;
  /** Packs bytes, or any other value as JSON. */
  pack(name: string, content: unknown): Asset;
}

export const createPacker = (folder: string): Packer => {
  const files: Record<string, string> = {};
  return {
    files,
    pack(name, content) {
      const bytes = gzipSync(content instanceof Uint8Array ? content : JSON.stringify(content));
      // With the hash in each name, a browser's cache cannot mix two versions of the site.
      const hash = createHash('sha256').update(bytes).digest('hex').slice(0, 10);
      return Array.from({ length: Math.ceil(bytes.length / PART_BYTES) }, (_, index) => {
        const file = `${name}-${hash}-${index}.js`;
        const part = bytes.toString('base64', index * PART_BYTES, (index + 1) * PART_BYTES);
        files[`${folder}/${file}`] = `document.currentScript.dataset.part = "${part}";\n`;
        return file;
      });
    },
  };
};
