/**
 * Answers: read the question under "Questions" in the browser, or with
 * `npm run lab 90 questions` in a terminal.
 */
import { todo } from '#checkpoint';

/** 90.3 The first entry that is asked for. */
export const first = (): number => todo('90.3');
