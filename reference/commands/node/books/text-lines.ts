/** Lines of a text file as people and their programs save it: with empty lines, and line ends of any system. */
import { isUtf8 } from 'node:buffer';
import { plainText } from '#reference/host/plain-text.ts';
import { readLines } from '#reference/terminal/read-input.ts';

export interface TextLine {
  /** As an editor counts them. */
  readonly number: number;
  readonly text: string;
}

/** Lines that are not blank. Rejects with a sentence about the line that is too long or no text. */
export async function* textLines(
  input: AsyncIterable<Buffer>,
  bytesMax: number,
): AsyncGenerator<TextLine> {
  let number = 0;
  for await (const line of readLines(plainText(input), bytesMax)) {
    number += 1;
    if (line.length > bytesMax) throw new Error(`line ${number} is longer than a record`);
    if (!isUtf8(line)) throw new Error(`line ${number} is not in UTF-8`);
    const text = line.toString('utf8').trim();
    if (text !== '') yield { number, text };
  }
}
