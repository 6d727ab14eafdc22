/** Reads the CSV file of `node pay from FILE`: checks its columns, and parses amounts with a decimal point or comma. */
import { messageOf } from '#contracts/faults.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import {
  cellOf,
  readTable,
  readTableText,
  type Row,
  type Table,
  type TableKind,
} from '#reference/terminal/read-table.ts';
import { nearest } from '#reference/terminal/words.ts';

const OPTIONAL = ['currency', 'memo', 'anyway'] as const;
const COLUMNS = ['to', 'amount', ...OPTIONAL] as const;
const PAYMENTS: TableKind = {
  needed: ['to', 'amount'],
  isRow: (cellIn) => cellIn('to') !== '' && /^\d[\d.,'’\s]*$/.test(cellIn('amount')),
  keepsInner: true,
};

/** A payment as it stands in the file; a cell that is empty is missing here. */
export interface Listed {
  readonly line: number;
  readonly cells: { readonly [Column in (typeof COLUMNS)[number]]?: string | true };
  /** The row's cells in the columns that are not read. */
  readonly unread: readonly string[];
  /**
   * The payees of lines inside its quoted cells that look like payments, as happens if a quotation mark is not closed.
   */
  readonly inner: readonly string[];
}

export interface PaymentList {
  readonly payments: readonly Listed[];
  /** The columns that are not read. */
  readonly columns: readonly string[];
  readonly title: string;
}

const isKnown = (column: string): boolean => COLUMNS.some((each) => each === column);
const isUnread = (column: string): boolean => column !== '' && !isKnown(column);

/** Refuses a column that would change the payments if it were read. */
const checkColumns = ({ line, columns, rows }: Table): void => {
  const absent = OPTIONAL.filter((column) => !columns.includes(column));
  for (const [at, column] of columns.entries()) {
    if (isKnown(column)) {
      if (columns.indexOf(column) < at) throw new Error(`line ${line} names "${column}" twice`);
    } else if (column === '') {
      const row = rows.find(({ cells }) => (cells[at] ?? '') !== '');
      if (row)
        throw new Error(
          `line ${row.line}: ${asTyped(row.cells[at]!)} is in a column without a name. Give that column a heading`,
        );
    } else if (column === 'refunds') {
      throw new Error(
        `line ${line}: a list cannot have refunds. Type "npm run node refund ID" for each`,
      );
    } else {
      const meant = nearest(column.slice(0, 32), absent);
      if (meant)
        throw new Error(
          `line ${line}: there is no column ${asTyped(column)}; did you mean "${meant}"? If not, give it another heading`,
        );
    }
  }
};

/** `2.50`, `2,5`, `1.234,50` and `1,234.50`: the whole part, the decimal sign and the fraction. */
const WITH_FRACTION =
  /^(\d+|\d{1,3}(?:(?:[.'’\s]\d{3})+(?=,)|(?:[,'’\s]\d{3})+(?=\.)))([.,])(\d+)$/u;
/** `1.250` and `1,250`: more than a thousand in some countries, and less than two in others. */
const TWO_WAYS = /^[1-9]\d{0,2}[.,]\d{3}$/;

/** The decimal sign that the amounts of a file use. It is undefined if they use both, or if it cannot be determined. */
const decimalSignOf = (table: Table): string | undefined => {
  const signs = new Set(
    table.rows
      .map(({ cells }) => cellOf(table, cells, 'amount'))
      .filter((amount) => !TWO_WAYS.test(amount))
      .flatMap((amount) => WITH_FRACTION.exec(amount)?.[2] ?? []),
  );
  // Where people write a decimal comma, spreadsheets put no comma between the columns.
  if (signs.size === 0 && table.separator === ',') return '.';
  return signs.size === 1 ? [...signs][0] : undefined;
};

/** Rewrites an amount with a decimal point. A cell that is not an amount stays as it is, for the node to refuse. */
const amountOf = (cell: string, line: number, decimalSign: string | undefined): string => {
  const [, whole, sign, fraction] = WITH_FRACTION.exec(cell) ?? [];
  if (whole === undefined) return cell;
  if (!TWO_WAYS.test(cell) || sign === decimalSign)
    return `${whole.replace(/\D/g, '')}.${fraction}`;
  throw new Error(
    `line ${line}: ${cell} can be read in two ways. Write ${whole}${fraction} for thousands, or 0${cell} for a fraction`,
  );
};

/** In a file with commas, `bob,2,50` may be 2.50, or 2.00 and a next cell. */
const checkCommas = (table: Table): void => {
  if (table.separator !== ',') return;
  const at = table.columns.indexOf('amount');
  const pairOf = ({ cells }: Row): string => `${cells[at]},${cells[at + 1] ?? ''}`;
  // If every amount is followed by a number, and one has a decimal point, those numbers are a column of their own.
  const pairs = table.rows.map(pairOf);
  if (pairs.every((pair) => /,\d+$/.test(pair)) && pairs.some((pair) => pair.includes('.'))) return;
  const row = table.rows.find(
    (each) =>
      /^(?:\d+,\d{1,3}|\d{1,3},\d{3}\.\d+)$/.test(pairOf(each)) && each.text.includes(pairOf(each)),
  );
  if (!row) return;
  const [whole, next] = row.cells.slice(at);
  throw new Error(
    `line ${row.line}: ${whole},${next} can be one amount or two cells. For one amount, type a point before the fraction and no comma. For two cells, put the second between quotation marks, or save the list with semicolons`,
  );
};

/** `1.23457E+11`: a spreadsheet has taken a long number for a quantity, and its last digits are lost. */
const ROUNDED = /^\d[.,]\d+E\+\d+$/;

const paymentsIn = (table: Table): readonly Listed[] => {
  const decimalSign = decimalSignOf(table);
  const valueOf = (column: string, cell: string, line: number): string | true => {
    if (column === 'memo' && ROUNDED.test(cell)) {
      throw new Error(
        `line ${line}: a spreadsheet has rounded the memo to ${cell}. Format that column as text, and enter it again`,
      );
    }
    if (column === 'anyway' && /^(?:anyway|yes)$/i.test(cell)) return true;
    return column === 'amount' ? amountOf(cell, line, decimalSign) : cell;
  };
  const unreadAt = table.columns.flatMap((column, at) => (isUnread(column) ? [at] : []));
  return table.rows.map(({ line, cells, inner }) => {
    const filled = COLUMNS.map((column) => [column, cellOf(table, cells, column)] as const)
      .filter(([, cell]) => cell !== '')
      .map(([column, cell]) => [column, valueOf(column, cell, line)]);
    return {
      line,
      cells: Object.fromEntries(filled),
      unread: unreadAt.filter((at) => at < cells.length).map((at) => cells[at]!),
      inner: inner.map((each) => cellOf(table, each, 'to')),
    };
  });
};

/** Refuses a file that is no such list, with the cause. */
export const readList = async (file: string): Promise<Outcome<PaymentList, 'list_wrong'>> => {
  try {
    const table = readTable(await readTableText(file), PAYMENTS);
    if (!table) {
      throw new Error(
        'a heading has to name the columns in English, for example: to;amount;currency;memo ("to" and "amount" are needed)',
      );
    }
    if (table.rows.length === 0) throw new Error('it has no payment below its heading');
    checkCommas(table);
    checkColumns(table);
    const { columns, title } = table;
    return accepted({ payments: paymentsIn(table), columns: columns.filter(isUnread), title });
  } catch (error) {
    return refused('list_wrong', `${file}: ${messageOf(error)}`);
  }
};
