/** The text of a source file, in whatever encoding and with whatever line ends an editor saved it. */
import { createReadStream } from 'node:fs';
import { plainText } from '#reference/host/plain-text.ts';

/** Every line ends in `\n`, as JavaScript reads them in its own strings. Throws if the text is too long. */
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
