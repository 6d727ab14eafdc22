/** What the two pages of an exam show, as JSON. In a text, `*stars*` mark a term or a goal in bold. */
import type { Graph, Timeline } from '#reference/picture/drawing.ts';

export type Cells = readonly (readonly string[])[];

export interface Table {
  readonly kind: 'table';
  readonly columns: readonly string[];
  readonly rows: Cells;
}

/** A lettered part of a question. Its answer goes into a grid, or into one large box if it has no `columns`. */
export interface Part {
  readonly ask: string;
  readonly points: number;
  readonly columns?: readonly string[] | undefined;
  /** The headings of the rows. The default is one row without a heading. */
  readonly rows?: readonly string[] | undefined;
}

/** Half a page of a sheet. */
export interface Question {
  readonly title: string;
  /** An estimate of the time for reading and answering. */
  readonly minutes: number;
  readonly paragraphs: readonly string[];
  /** Stands beside the paragraphs. */
  readonly figure?: Table | Graph | undefined;
  readonly parts: readonly Part[];
}

export interface SolvedPart extends Part {
  readonly answer: Cells;
  /** How to recognise a right answer, and how to share the points. */
  readonly marking: string;
  /** Every right schedule, for a part that asks for one. */
  readonly schedules?: Cells;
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
  /** A variant has no student. */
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
  paragraphs,
  figure,
  parts,
}: SolvedQuestion): Question => ({
  title,
  minutes,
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
