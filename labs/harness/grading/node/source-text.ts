/** Decodes a source file, whichever encoding and line endings the editor used. */
import { createReadStream } from 'node:fs';
import { plainText } from '#reference/host/plain-text.ts';

/**
 * Decodes text, and normalises line endings to `\n` as JavaScript does in template strings. Throws above `bytesMax`.
 */
export const sourceText = async (
  bytes: AsyncIterable<Buffer>,
  bytesMax = Infinity,
): Promise<string> => {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of plainText(bytes)) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > bytesMax) throw new Error(`it has more than ${bytesMax} bytes`);
  }
  return new TextDecoder().decode(Buffer.concat(chunks)).replaceAll(/\r\n?/g, '\n');
};

export const readText = (file: string): Promise<string> => sourceText(createReadStream(file));
