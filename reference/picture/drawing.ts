/**
 * The JSON types of timelines and graphs, which illustrate anything that is not a run of several nodes. A lab describes
 * the content of a drawing, and the page lays it out for the width of its window.
 */
import type { Found, Take } from './recording.ts';

/**
 * How a part looks. `active` is blue, `good` is green, `pending` is amber with a dashed border, and `off` is grey and
 * hatched. A part without a tone is white. Red is no tone, because it marks only what the code got wrong.
 */
export type Tone = 'active' | 'good' | 'pending' | 'off';

/** A few words in a frame: the state of a lane, or a member of a box. */
export interface Chip {
  readonly text: string;
  readonly tone?: Tone | undefined;
  readonly isWrong?: boolean | undefined;
}

interface Captioned {
  /** A heading of a few words: `The mailbox`. */
  readonly title: string;
  /** How to read the drawing, and what it leaves out, in whole sentences. */
  readonly caption: string;
  /** What each tone means here. The page lists those that the drawing uses. */
  readonly legend: { readonly [tone in Tone]?: string };
}

/** One event of a timeline. */
export interface TimelineRow {
  /** The time with its unit: `10 ms`, `step 2`. */
  readonly time?: string | undefined;
  readonly text: string;
  /** The state of each lane after the event; null if it has none. Equal chips below each other form one bar. */
  readonly states: readonly (Chip | null)[];
  /** The event hits all lanes from outside, such as a power cut. It is drawn as a line across them. */
  readonly isBreak?: boolean | undefined;
  /** Marks the event, and says what is wrong with it. */
  readonly wrong?: string | undefined;
}

/** Time runs downwards. Each lane is a thing with a state: a message, a file, an address. */
export interface Timeline extends Captioned {
  readonly kind: 'timeline';
  readonly lanes: readonly string[];
  readonly rows: readonly TimelineRow[];
}

/** A vertex of a graph: an entry, a group of agents, the votes for a state. */
export interface Box {
  /** The name, which must be unique in its graph. */
  readonly name: string;
  readonly lines?: readonly string[] | undefined;
  readonly tone?: Tone | undefined;
  readonly members?: readonly Chip[] | undefined;
  /** Draws the line "quorum" after this many members, and empty places up to it. */
  readonly quorum?: number | undefined;
  /** Names of boxes in higher rows. An arrow points to each. */
  readonly parents?: readonly string[] | undefined;
  /** The row of the box, counted from 0 at the top. The default is the row below its lowest parent. */
  readonly row?: number | undefined;
  /** Marks the box, and says what is wrong with it. */
  readonly wrong?: string | undefined;
}

/** Boxes in rows, with arrows that point upwards. In a graph without arrows, a long row wraps. */
export interface Graph extends Captioned {
  readonly kind: 'graph';
  readonly boxes: readonly Box[];
  /** The names of the rows, from the top: `level 1`, `level 0`. */
  readonly rowNames?: readonly string[] | undefined;
}

/** One figure of a page. */
export type Drawing = Timeline | Graph;

/** What one program did with one input of a check. */
export interface Illustration {
  /** The name of the program: `Your code`, `The reference`. */
  readonly label: string;
  /** What was run: `Lab 05, check 05.6`. */
  readonly title: string;
  /** The property that the check tests. */
  readonly law: string;
  /** How the program violates the property, if it does. */
  readonly finding?: Found & { readonly input?: string | undefined };
  /** Why the program did not run: it is not written yet, or cannot be loaded. */
  readonly problem?: string;
  /** The list is empty if the program did not run, threw an error or did not return. */
  readonly drawings: readonly Drawing[];
}

/** What a page shows: runs of nodes, or drawings. The reader chooses among them, and sees the first one first. */
export type PageContent = readonly Take[] | readonly Illustration[];
