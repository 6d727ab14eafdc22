/** Shortens ("folds") a verdict step by step, until it fits a terminal of 80 columns and 24 rows. */
import { stripVTControlCharacters } from 'node:util';
import { asWide, COLUMNS_MAX } from '#labs/harness/context/layout.ts';

/** Converts rows of 80 columns to lines of 100 columns, the unit of `linesMax` in the layout. */
export const wideLines = (rows: number): number => (rows * 80) / 100;

/** The 24th row is for the prompt. */
const ROWS_MAX = 23;

/** The rows that a verdict may take. A terminal with less than 80 columns gets more, and scrolls. */
export const screenRows = (): number => Math.max(ROWS_MAX, asWide(wideLines(ROWS_MAX)));

/** The rows that these lines take, if the terminal wraps the long ones. */
export const rowsOf = (lines: readonly string[]): number =>
  lines
    .map((line) => Math.ceil(stripVTControlCharacters(line).length / COLUMNS_MAX) || 1)
    .reduce((sum, rows) => sum + rows, 0);

/** The most that a verdict shows of each part. */
export interface Room {
  /** Events of the trace. The first bad one is always among them. */
  readonly events: number;
  /** Events that the failure needs. They are shown even if they are more than `events`. */
  readonly needed: number;
  /** Lines that the code printed in the shown check. */
  readonly prints: number;
  /** Other checks of which a printed line is shown. */
  readonly otherPrints: number;
  /** More remarks than these fold into one row. */
  readonly remarks: number;
  /** Lines of `input`, of `saw` and of `expected`. */
  readonly fieldLines: number;
  /** An empty row stands above the shown check. */
  readonly hasGap: boolean;
  /**
   * Whether the other checks, the remarks, the step and the names of the rules are shown. If not, they are left to the
   * long verdict.
   */
  readonly hasLists: boolean;
}

export const FULL_ROOM: Room = {
  events: 8,
  needed: Infinity,
  prints: 4,
  otherPrints: 3,
  remarks: Infinity,
  fieldLines: 3,
  hasGap: true,
  hasLists: true,
};

/** Each fold adds to those before it. Events are left out before any sentence is cut, but needed events last of all. */
const FOLDS: readonly Partial<Room>[] = [
  { otherPrints: 1 },
  { remarks: 0 },
  { hasGap: false },
  { events: 6 },
  { events: 5 },
  { events: 4 },
  { events: 3 },
  { prints: 2 },
  { events: 2 },
  { events: 1 },
  { prints: 1, otherPrints: 0 },
  { fieldLines: wideLines(3) },
  { fieldLines: wideLines(2) },
  { hasLists: false },
  { fieldLines: wideLines(1) },
  { prints: 0 },
  ...[6, 5, 4, 3, 2, 0].map((needed) => ({ needed })),
];

/** The largest room in which the lines take at most `rowsMax` rows, or else the smallest room. */
export const roomThatFits = (linesIn: (room: Room) => readonly string[], rowsMax: number): Room => {
  let room = FULL_ROOM;
  for (const fold of FOLDS) {
    if (rowsOf(linesIn(room)) <= rowsMax) break;
    room = { ...room, ...fold };
  }
  return room;
};
