/**
 * Writes tables for spreadsheets, as CSV (RFC 4180). A byte order mark at the beginning tells Excel that the text is
 * UTF-8.
 *
 * A text that begins like a formula gets a `'` before it. So does a part of a text that would be a cell of its own in a
 * spreadsheet that expects other separators.
 */
import { textKind, type OutputKind } from '#reference/host/output-file.ts';
import { printable } from './text.ts';

/** A text, or an amount such as `+10.50`. */
export type Cell = string | { readonly amount: string };

/** The byte order mark. It begins a file, but never the output on a terminal. */
export const MARK = '\u{feff}';
const LINE_END = '\r\n';
const FORMULA = /(^|[,;\t\r\n])(?="*[=+\-@\t\r＝＋－＠])/g;

/** Escapes formulas, and replaces characters that would move the cursor of a terminal. */
const harmless = (text: string): string =>
  text.replace(/[^\t\r\n]+/g, (part) => printable(part)).replace(FORMULA, "$1'");

/** The text of a table. With semicolons, amounts have a decimal comma. */
export const sheetOf = (rows: readonly (readonly Cell[])[], withSemicolon = false): string => {
  const [separator, point] = withSemicolon ? [';', ','] : [',', '.'];
  const textOf = (cell: Cell): string => {
    if (typeof cell === 'object') return cell.amount.replace('+', '').replace('.', point);
    const text = harmless(cell);
    return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return rows.map((row) => row.map(textOf).join(separator) + LINE_END).join('');
};

const SEPARATOR = '[,;\t]';

/**
 * The kind of a table with exactly these headings. A spreadsheet may have saved it with other separators or quotes. A
 * table with a further column is somebody's work, and does not match. A heading that is a pattern may repeat.
 */
export const tableKind = (headings: readonly (string | RegExp)[]): OutputKind => {
  const cells = headings.map((heading) =>
    typeof heading === 'string'
      ? `"?${RegExp.escape(heading)}"?`
      : `"?${heading.source}"?(?:${SEPARATOR}"?${heading.source}"?)*`,
  );
  return textKind('a table with the same columns', new RegExp(`^${cells.join(SEPARATOR)}\n`));
};
