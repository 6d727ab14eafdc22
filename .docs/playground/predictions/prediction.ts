/** What the build, the page and the worker of the predictions give to each other. */
import type { Recording } from '../../../reference/picture/recording.ts';

/** The section "Predict Before You Code" of a chapter, as the page shows it. */
export interface Prediction {
  /** Of the chapter: `08`. */
  readonly number: string;
  readonly title: string;
  /** The address of the section, from the playground. */
  readonly url: string;
  readonly questionHtml: string;
  readonly explanationHtml: string;
  /** What is run: a command, or the steps of a schedule. */
  readonly command: string;
  /** The text of the program, if the command runs a file. */
  readonly source?: string;
  /** If a browser cannot run the program: what it lacks, and the output that the chapter quotes. */
  readonly recorded?: { readonly needs: string; readonly output: string };
}

/** A message of the worker. */
export type Report =
  | { readonly on: 'print'; readonly text: string }
  | { readonly on: 'draw'; readonly recording: Recording }
  | { readonly on: 'end' };

/** The file with the program of a chapter, from the playground. It sets `dataset.worker` of its script element. */
export const programFile = (number: string): string => `predictions/${number}.js`;
