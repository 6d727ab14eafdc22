/** The types of the horizontal layout of a space-time diagram, in pixels. */

/** The vertical line of one node. */
export interface Lane {
  readonly name: string;
  readonly x: number;
}

/** Where the lanes are, and how much room they have. */
export interface Columns {
  readonly lanes: readonly Lane[];
  readonly betweenPx: number;
  readonly widthPx: number;
  /** Blocks show an initial and a number, not the whole name, and boxes have smaller letters. */
  readonly isCompact: boolean;
}
