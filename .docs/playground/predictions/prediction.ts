/** What the build, the page and the worker of the predictions give to each other. */
import type { Recording } from '../../../reference/picture/recording.ts';

/** A prediction of a chapter, as the page shows it. */
export interface Prediction {
  /** The title of its chapter. */
  readonly chapter: string;
  /** The prediction's name in URLs, such as `08` or `17b`. */
  readonly id: string;
  readonly title: string;
  /** The address of the section, from the playground. */
  readonly url: string;
  readonly questionHtml: string;
  readonly explanationHtml: string;
  /** What is run: a command, or the steps of a schedule. */
  readonly command: string;
  /** The text of the program, if the command runs a file. */
  readonly source?: string;
  /** Set if a browser cannot run the program. It has what the browser lacks, and the output that the chapter quotes. */
  readonly recorded?: { readonly needs: string; readonly output: string };
}

/** A message of the worker. */
export type Report =
  | { readonly on: 'print'; readonly text: string }
  | { readonly on: 'draw'; readonly recording: Recording }
  | { readonly on: 'end' };

/** The file with the program of a prediction, from the playground. It sets `dataset.worker` of its script element. */
export const programFile = (id: string): string => `predictions/${id}.js`;
