/**
 * Reads a tar file in a student's submission, with or without gzip. A tar file has no index of its files, so they are
 * unpacked into memory.
 */
import { ReadableStream } from 'node:stream/web';
import { createGunzip } from 'node:zlib';
import { type TarHeader, unpackTar } from 'modern-tar';
import { archived, type Entry, pathOf, type Quota } from './contents.ts';

const CHUNK_BYTES = 1_048_576;

export const isGzip = (bytes: Buffer): boolean => bytes[0] === 0x1f && bytes[1] === 0x8b;

async function* gunzipped(packed: Buffer, bytes: Quota): AsyncGenerator<Buffer> {
  const chunks: AsyncIterable<Buffer> = createGunzip({ chunkSize: CHUNK_BYTES }).end(packed);
  for await (const chunk of chunks) {
    bytes.use(chunk.length);
    yield chunk;
  }
}

/**
 * The entries as tar would unpack them: the last one of a name counts, since `tar -u` appends a newer version. A hard
 * link has the content of an earlier entry, and never of a file outside the archive.
 *
 * @throws Error if it is damaged, or has too many files or bytes.
 */
export const tarEntries = async (
  packed: Buffer,
  files: Quota,
  bytes: Quota,
): Promise<readonly Entry[]> => {
  const filter = ({ size }: TarHeader): boolean => {
    files.use(1);
    // This refuses a decompression bomb by its header, before it is unpacked.
    if (size > bytes.left() + packed.length) bytes.use(size);
    return true;
  };
  const tar = isGzip(packed) ? ReadableStream.from(gunzipped(packed, bytes)) : packed;
  const found = await unpackTar(tar, { strict: true, filter });
  const contents = new Map<string, Uint8Array | undefined>();
  const entries = new Map<string, Entry>();
  for (const { header, data } of found) {
    const { name, type, linkname = '' } = header;
    const content = type === 'link' ? contents.get(pathOf(linkname)) : data;
    const entry = archived(type === 'directory' ? `${name}/` : name, !content, (bytesMax) =>
      Promise.resolve(Buffer.from(content?.subarray(0, bytesMax + 1) ?? [])),
    );
    contents.set(entry.path, content);
    entries.set(entry.path, { ...entry, bytes: content?.length ?? 0 });
  }
  return [...entries.values()];
};
