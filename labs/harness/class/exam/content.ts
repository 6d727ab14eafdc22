/**
 * The types of the JSON data that the two HTML pages of a paper exam show: the students' sheets and the answer key. In
 * a text, `*stars*` mark a term or a goal in bold.
 */
import type { Graph, Timeline } from '#reference/picture/drawing.ts';

export type Cells = readonly (readonly string[])[];

export interface Table {
  readonly kind: 'table';
  readonly columns: readonly string[];
  readonly rows: Cells;
}

/** Histories side by side. Each operation is a bar between two of the times 0, 1, 2 and so on. */
export interface Histories {
  readonly kind: 'histories';
  readonly histories: readonly {
    readonly title: string;
    readonly bars: readonly { readonly text: string; readonly from: number; readonly to: number }[];
  }[];
}

/** A lettered part of a question. Its answer goes into a grid, or into one large box if it has no `columns`. */
export interface Part {
  readonly ask: string;
  readonly points: number;
  readonly columns?: readonly string[] | undefined;
  /** The headings of the rows. The default is one row without a heading. */
  readonly rows?: readonly string[] | undefined;
}

/** One of the two questions on a page. */
export interface Question {
  readonly title: string;
  /** An estimate of the time for reading and answering. */
  readonly minutes: number;
  readonly paragraphs: readonly string[];
  /**
   * Whether the question takes all the room that the first question of its page leaves. Otherwise each has half of the
   * page.
   */
  readonly fillsPage?: boolean | undefined;
  /** A table or a graph stands beside the paragraphs, and histories below them. */
  readonly figure?: Table | Graph | Histories | undefined;
  readonly parts: readonly Part[];
}

export interface SolvedPart extends Part {
  readonly answer: Cells;
  /** How to recognise a right answer, and how to share the points. */
  readonly marking: string;
  /** Every right schedule, for a part that asks for one. */
  readonly schedules?: Cells;
  /** For each column, all its other right answers, each with a text for each row. */
  readonly alternatives?: readonly Cells[];
}

/** A question with all that only the key may show. */
export interface SolvedQuestion extends Question {
  readonly parts: readonly SolvedPart[];
  readonly run: Timeline;
}

/** All pages of one student. */
export interface Sheet<Each extends Question = Question> {
  /** The sheet's number and a checksum of its questions: `12-K7FD`. */
  readonly code: string;
  /** The student's name. A variant, which is a sheet without a name, has none. */
  readonly student?: string | undefined;
  readonly questions: readonly Each[];
}

export type ExamContent = { readonly title: string } & (
  | { readonly kind: 'sheets'; readonly sheets: readonly Sheet[] }
  | { readonly kind: 'key'; readonly sheets: readonly Sheet<SolvedQuestion>[] }
);

/** What a student may see of a question. It names the fields to keep, so that a new field of the key stays secret. */
export const unsolved = ({
  title,
  minutes,
  fillsPage,
  paragraphs,
  figure,
  parts,
}: SolvedQuestion): Question => ({
  title,
  minutes,
  fillsPage,
  paragraphs,
  figure,
  parts: parts.map(({ ask, points, columns, rows }) => ({ ask, points, columns, rows })),
});

export const pointsOf = (questions: readonly Question[]): number =>
  questions.flatMap(({ parts }) => parts).reduce((sum, { points }) => sum + points, 0);

export const minutesOf = (questions: readonly Question[]): number =>
  questions.reduce((sum, { minutes }) => sum + minutes, 0);

/**
 * The questions of each page. An empty page makes the number even, so that two students never share a piece of paper
 * that is printed on both sides.
 */
export const pagesOf = (questions: readonly Question[]): readonly (readonly Question[])[] =>
  Array.from({ length: 2 * Math.ceil(questions.length / 4) }, (_, page) =>
    questions.slice(2 * page, 2 * page + 2),
  );
