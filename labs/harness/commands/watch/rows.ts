/** Fits lines into the rows of the screen of `watch`. A row ends between words, so that a path stays in one piece. */
import { stripVTControlCharacters } from 'node:util';
import { stringWidth, wrapAnsi } from '#reference/terminal/width.cjs';
import { isPath, NARROW_COLUMN } from '../../context/layout.ts';

/** A path that no row can hold loses its first folders: `.../reference/README.md`. */
const shortened = (word: string, columns: number): string => {
  if (stringWidth(word) <= columns || !isPath(stripVTControlCharacters(word))) return word;
  const tails = [...word.matchAll(/[\\/](?=\w)/g)].map(({ index }) => `...${word.slice(index)}`);
  return tails.find((tail) => stringWidth(tail) <= columns - NARROW_COLUMN) ?? tails.at(-1) ?? word;
};

const rowsOfLine = (line: string, columns: number): string[] => {
  if (stringWidth(line) <= columns) return [line];
  const text = line.replaceAll(/\S+/g, (word) => shortened(word, columns));
  const [first = '', ...others] = wrapAnsi(text, columns, { hard: true, trim: false }).split('\n');
  const indented = (row: string): string =>
    ' '.repeat(Math.min(NARROW_COLUMN, columns - stringWidth(row))) + row;
  return [first, ...others.map((row) => indented(row.trim()))];
};

export const cutToRows = (lines: readonly string[], columns: number): string[] =>
  lines.flatMap((line) => line.split('\n')).flatMap((line) => rowsOfLine(line, columns));
