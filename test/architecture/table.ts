/** Reads the table of `README.md` in this folder, and decides by it whether an import is allowed. */
import { textOf } from '#test/support/text.ts';
import { codesIn, tablesIn } from '../docs/manual/page.ts';
import type { Import } from './find-imports.ts';

const TABLE = 'test/architecture/README.md';

interface Entry {
  readonly isAllowed: boolean;
  readonly pattern: RegExp;
  /** The exports that the entry is about; undefined for all. */
  readonly names: readonly string[] | undefined;
}

export interface Row {
  readonly folder: string;
  readonly pattern: RegExp;
  readonly isException: boolean;
  readonly kit: readonly Entry[];
  readonly outside: readonly Entry[];
  readonly why: string;
}

const WILDCARDS: { readonly [glob: string]: string } = {
  '**': '.*',
  '*': '[^/]*',
  '{': '(?:',
  ',': '|',
  '}': ')',
  '.': '\\.',
};

/** Matches a file or a module, or a folder with all that is in it. */
const patternOf = (glob: string): RegExp =>
  new RegExp(`^${glob.replace(/\*\*|[*{,}.]/g, (each) => WILDCARDS[each]!)}(?:(?<=/)|/|$)`);

const entryOf = (code: string): Entry => {
  const [, not, glob = '', names] = /^(!)?(.+?)(?:\((.+)\))?$/.exec(code)!;
  return { isAllowed: !not, pattern: patternOf(glob), names: names?.split(',') };
};

export const ROWS: readonly Row[] = tablesIn(textOf(TABLE))[0]!.map(
  ([first = '', kit = '', outside = '', why = '']) => ({
    folder: codesIn(first)[0]!,
    pattern: patternOf(codesIn(first)[0]!),
    isException: first.startsWith('exception'),
    kit: codesIn(kit).map(entryOf),
    outside: codesIn(outside).map(entryOf),
    why,
  }),
);

/** The row to which a file belongs. */
export const rowOf = (file: string): Row | undefined =>
  ROWS.findLast(({ isException, pattern }) => !isException && pattern.test(file));

/** Whether the last entry of the row that matches the import allows it. */
export const lists = (row: Row, { place, target, name }: Omit<Import, 'file' | 'line'>): boolean =>
  place !== 'nowhere' &&
  row[place].findLast(
    ({ pattern, names }) => pattern.test(target) && (names?.includes(name) ?? true),
  )?.isAllowed === true;

const isOwn = (row: Row, { file, place, target }: Import): boolean =>
  place === 'kit' && target.startsWith(row.pattern.exec(file)![0]) && rowOf(target) === row;

/** The row that allows an import: that of its file, or else an exception. */
export const allowedBy = (each: Import): Row | undefined => {
  const row = rowOf(each.file);
  if (row && (lists(row, each) || isOwn(row, each))) return row;
  return ROWS.find(
    (other) => other.isException && other.pattern.test(each.file) && lists(other, each),
  );
};

/** What is wrong with an import that no row allows, and where to change that. */
export const complaintAbout = ({ file, line, place, target, name }: Import): string => {
  const start = `${file}:${line} imports ${target}${name === '*' ? '' : `(${name})`}`;
  if (place === 'nowhere') return `${start}, which is no file of the kit and no package.`;
  const row = rowOf(file);
  return row
    ? `${start}, which the row ${row.folder} of ${TABLE} does not allow. ${row.why}`.trimEnd()
    : `${start}, and ${TABLE} has no row for its folder.`;
};
