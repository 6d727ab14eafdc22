/** Reads the lines of a text file for `node import`. It may have empty lines, and the line ends of Unix or Windows. */
import { isUtf8 } from 'node:buffer';
import { plainText } from '#reference/host/plain-text.ts';
import { readLines } from '#reference/terminal/read-input.ts';

export interface TextLine {
  /** The line number that an editor shows. */
  readonly number: number;
  readonly text: string;
}

/** Yields the lines that are not blank. Throws an error that names the line if one is too long or not UTF-8. */
export async function* textLines(
  input: AsyncIterable<Buffer>,
  bytesMax: number,
): AsyncGenerator<TextLine> {
  let number = 0;
  for await (const line of readLines(plainText(input), bytesMax)) {
    number += 1;
    if (line.length > bytesMax) throw new Error(`line ${number} is longer than a record`);
    if (!isUtf8(line))
      throw new Error(
        `line ${number} is not in UTF-8: save the file again with the encoding UTF-8`,
      );
    const text = line.toString('utf8').trim();
    if (text !== '') yield { number, text };
  }
}
