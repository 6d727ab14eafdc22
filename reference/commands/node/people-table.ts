/** Formats a table of people for the `node` commands, and shortens or omits their DIDs to fit the terminal. */
import { END_LENGTH } from '#reference/operations/shared/people.ts';
import { terminalColumns } from '#reference/terminal/fitted.ts';
import { table } from '#reference/terminal/text.ts';

type Row = readonly [name: string, ...cells: (string | number | null)[], did: string];

/**
 * The ends of DIDs, as commands accept them. DIDs that end alike, such as a mistyped one and the right one, get longer
 * ends.
 */
const endsOf = (dids: readonly string[]): ReadonlyMap<string, string> => {
  const ends = new Map<string, string>();
  const left = new Set(dids);
  for (let length = END_LENGTH; left.size > 0; length++) {
    const counts = new Map<string, number>();
    for (const did of left) {
      const end = did.slice(-length);
      counts.set(end, (counts.get(end) ?? 0) + 1);
    }
    for (const did of left) {
      const end = did.slice(-length);
      if (counts.get(end) !== 1) continue;
      ends.set(did, `...${end}`);
      left.delete(did);
    }
  }
  return ends;
};

/**
 * The first form that has one line for each row: with whole DIDs, with their ends, or without them if all names differ.
 * Piped text has whole DIDs. Commands accept an end only for the people of `knownTo`, so list no others.
 */
export const peopleTable = (
  headings: readonly string[],
  rows: readonly Row[],
  terminalWidth = terminalColumns(),
): readonly string[] => {
  const fits = (lines: readonly string[]): boolean => lines.length === rows.length + 1;
  const whole = table(headings, rows, terminalWidth);
  if (fits(whole)) return whole;

  const didOf = (row: Row): string => String(row.at(-1));
  const ends = endsOf(rows.map(didOf));
  const shortRows = rows.map((row) => [...row.slice(0, -1), ends.get(didOf(row))!]);
  const short = table(headings, shortRows, terminalWidth);
  if (fits(short) || new Set(rows.map(([name]) => name)).size < rows.length) return short;

  const bareRows = rows.map((row) => row.slice(0, -1));
  const bare = table(headings.slice(0, -1), bareRows, terminalWidth);
  return fits(bare) ? bare : short;
};
