/** The text of a source file, in whatever encoding and with whatever line ends an editor saved it. */
import { createReadStream } from 'node:fs';
import { text } from 'node:stream/consumers';
import { plainText } from '#reference/host/plain-text.ts';

/** Every line ends in `\n`, as JavaScript reads them in its own strings. */
export const readText = async (file: string): Promise<string> =>
  (await text(plainText(createReadStream(file)))).replaceAll(/\r\n?/g, '\n');
