/** Fits lines into the rows of a screen. A row ends between words, so that a path stays in one piece. */
import { stripVTControlCharacters } from 'node:util';
import stringWidth from 'string-width';
import wrapAnsi from 'wrap-ansi';
import { isPath, NARROW_COLUMN } from '../../context/layout.ts';

/** The folders of a path, and the separator after them. */
const FOLDERS = /^.*([\\/])(?=[^\\/]+[\\/]?$)/;

/** A path that no row can hold loses its folders: `.../gossip.ts:163`. */
const shortened = (word: string, columns: number): string =>
  stringWidth(word) > columns && isPath(stripVTControlCharacters(word))
    ? word.replace(FOLDERS, '...$1')
    : word;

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
