/**
 * Reads the input of a command from a file, a pipe or a device. The input may be larger than memory, or never end, so
 * each reader has a size limit.
 */
import { isUtf8 } from 'node:buffer';
import { createReadStream } from 'node:fs';
import { whyUnreadable } from '#reference/host/file-reason.ts';
import { plainText } from '#reference/host/plain-text.ts';

/**
 * Reads up to `bytesMax` bytes, and one more if the input is longer. The caller must check for that byte, and refuse
 * the input.
 */
export const readAll = async (
  input: AsyncIterable<string | Buffer>,
  bytesMax: number,
): Promise<Buffer> => {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of input) {
    chunks.push(chunk as Buffer);
    bytes += chunk.length;
    if (bytes > bytesMax) break;
  }
  return Buffer.concat(chunks).subarray(0, bytesMax + 1);
};

const readWhole = async (input: AsyncIterable<Buffer>, bytesMax: number): Promise<Buffer> => {
  const bytes = await readAll(input, bytesMax).catch((cause: unknown) => {
    throw new Error(whyUnreadable(cause), { cause });
  });
  if (bytes.length > bytesMax) throw new Error(`it has more than ${bytesMax} bytes`);
  return bytes;
};

/** The bytes of a named file. Rejects with the cause, in words that can follow the name of the file. */
export const readNamed = (path: string, bytesMax: number): Promise<Buffer> =>
  readWhole(createReadStream(path), bytesMax);

/** Like `readNamed`, for a text file, which is converted to UTF-8. Rejects if its encoding is not recognised. */
export const readNamedText = async (path: string, bytesMax: number): Promise<Buffer> => {
  const bytes = await readWhole(plainText(createReadStream(path)), bytesMax);
  if (isUtf8(bytes)) return bytes;
  const line = bytes.toString().split('\uFFFD')[0]!.split('\n').length;
  throw new Error(`line ${line} is not in UTF-8: save the file again with the encoding UTF-8`);
};

const NEWLINE = 0x0a;

/**
 * Yields the lines as they arrive, including empty ones. A line that is longer than `bytesMax` is yielded as soon as
 * that is known, so it may be incomplete. Its rest is skipped, because it may never end.
 */
export async function* readLines(
  input: AsyncIterable<string | Buffer>,
  bytesMax: number,
): AsyncGenerator<Buffer> {
  let pieces: Buffer[] = [];
  let bytes = 0;
  let isPassedOver = false;
  const keep = (piece: Buffer): void => {
    if (isPassedOver) return;
    pieces.push(piece);
    bytes += piece.length;
  };
  const take = (): Buffer => {
    const line = Buffer.concat(pieces);
    [pieces, bytes] = [[], 0];
    return line;
  };
  for await (const chunk of input) {
    let rest = chunk as Buffer;
    for (let end = rest.indexOf(NEWLINE); end !== -1; end = rest.indexOf(NEWLINE)) {
      keep(rest.subarray(0, end));
      if (!isPassedOver) yield take();
      isPassedOver = false;
      rest = rest.subarray(end + 1);
    }
    keep(rest);
    if (bytes <= bytesMax) continue;
    yield take();
    isPassedOver = true;
  }
  if (bytes > 0) yield take();
}
