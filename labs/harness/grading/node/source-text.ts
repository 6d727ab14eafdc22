/** Decodes a source file, with the byte-order mark and the line endings that the editor used. */
import { createReadStream } from 'node:fs';
import { gunzipped } from '#reference/host/plain-text.ts';
import { decodeText } from '#reference/host/text-encoding.ts';

/**
 * Decodes text, and normalises line endings to `\n` as JavaScript does in template strings. Throws above `bytesMax`.
 */
export const sourceText = async (
  bytes: AsyncIterable<Buffer>,
  bytesMax = Infinity,
): Promise<string> => {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of gunzipped(bytes)) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > bytesMax) throw new Error(`it has more than ${bytesMax} bytes`);
  }
  return decodeText(Buffer.concat(chunks)).replaceAll(/\r\n?/g, '\n');
};

export const readText = (file: string): Promise<string> => sourceText(createReadStream(file));
