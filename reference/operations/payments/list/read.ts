/**
 * A list of payments in a file, as a spreadsheet saves it: a first line with the names of the columns, then a payment a
 * line, with comma, semicolon or tab between the columns.
 */
import { parse } from 'csv-parse/sync';
import { messageOf } from '#contracts/faults.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { capital } from '#reference/terminal/words.ts';
import { readNamedText } from '../../read-input.ts';

const LIST_BYTES_MAX = 1_048_576;
const SEPARATORS = [',', ';', '\t'] as const;
const NEEDED = ['to', 'amount'] as const;
const COLUMNS = [...NEEDED, 'currency', 'memo', 'anyway'] as const;

/** A payment as it stands in the file; a cell that is empty is missing here. */
export interface Listed {
  readonly line: number;
  readonly cells: { readonly [Column in (typeof COLUMNS)[number]]?: string | true };
}

const textOf = async (file: string): Promise<string> => {
  if (/\.(?:xlsx?|ods|numbers)$/i.test(file)) {
    throw new Error('it is a workbook. Save the sheet with the payments as "CSV UTF-8"');
  }
  return (await readNamedText(file, LIST_BYTES_MAX)).toString();
};

/** Spreadsheets with a decimal comma write 10,50. `1,000` would be another amount to other readers, and stays. */
const withPoint = (amount: string): string => amount.replace(/^(\d+),(\d{1,2})$/, '$1.$2');

/** A memo stays as it is. "anyway" and "yes" confirm a payment. */
const valueOf = (column: string, cell: string): string | true => {
  if (column === 'memo') return cell;
  if (column === 'anyway' && /^(?:anyway|yes)$/i.test(cell.trim())) return true;
  return column === 'amount' ? withPoint(cell.trim()) : cell.trim();
};

const headingsOf = (first: readonly string[]): readonly string[] => {
  const headings = first.map((each) => each.trim().toLowerCase());
  const named = headings.filter((each) => each !== '');
  const wrong = [
    ['missing', NEEDED.filter((each) => !named.includes(each))],
    ['unknown', named.filter((each) => !COLUMNS.some((column) => column === each))],
    ['there twice', named.filter((each, index) => named.indexOf(each) < index)],
  ] as const;
  const faults = wrong
    .filter(([, columns]) => columns.length > 0)
    .map(([what, columns]) => `${what}: ${columns.map((each) => `"${each}"`).join(', ')}`);
  if (faults.length === 0) return headings;
  throw new Error(`its first line has to name the columns in English, for example: to;amount;currency;memo ("to" and "amount" are needed). ${capital(faults.join('; '))}`); // prettier-ignore
};

const paymentsIn = (text: string): readonly Listed[] => {
  const [heading = ''] = text.split(/\r|\n/, 1);
  const countIn = (separator: string): number => heading.split(separator).length;
  const [separator] = SEPARATORS.toSorted((left, right) => countIn(right) - countIn(left));
  const rows = parse(text, {
    delimiter: separator!,
    info: true,
    relax_column_count: true,
    skip_empty_lines: true,
  }) as unknown as readonly {
    readonly record: readonly string[];
    readonly info: { readonly lines: number };
  }[];
  const [first, ...others] = rows;
  const headings = headingsOf(first?.record ?? []);
  return others
    .map(({ record, info }) => {
      const filled = record
        .map((cell, column) => [headings[column] ?? '', cell] as const)
        .filter(([, cell]) => cell.trim() !== '');
      // In a file with commas, an amount such as 10,50 becomes two cells.
      const stray = filled.find(([column]) => column === '');
      if (stray) {
        throw new Error(`line ${info.lines}: ${asTyped(stray[1])} is in a column without a name. If it is a part of the amount, type a point: 10.50`); // prettier-ignore
      }
      const cells = filled.map(([column, cell]) => [column, valueOf(column, cell)]);
      return { line: info.lines, cells: Object.fromEntries(cells) };
    })
    .filter(({ cells }) => Object.keys(cells).length > 0);
};

/** Refuses a file that is no such list, with the cause. */
export const readList = async (file: string): Promise<Outcome<readonly Listed[], 'list_wrong'>> => {
  try {
    const payments = paymentsIn(await textOf(file));
    if (payments.length === 0) throw new Error('it has no payment below its first line');
    return accepted(payments);
  } catch (error) {
    const isMissing = (error as NodeJS.ErrnoException).code === 'ENOENT';
    return refused('list_wrong', `${file}: ${isMissing ? 'there is no such file' : messageOf(error)}`); // prettier-ignore
  }
};
