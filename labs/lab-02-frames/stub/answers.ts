/**
 * Answers: two questions about cut streams. You need no code of this
 * lab to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 02 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-02-frames';

/**
 * 02.9 For each of the three chunks the bodies that it completes, in
 * hex, such as `[['a1 a2'], [], ['b1', 'c1']]`. An empty list means
 * that the chunk completes no body.
 */
export const trace: Trace = () => {
  return todo('02.9');
};

/**
 * 02.10 For each wrong decoder where you cut the stream, such as
 * `{ 'one-frame-a-piece': [6], 'length-in-one-piece': [4, 9] }`.
 * 6 means: after the first 6 bytes.
 */
export const explain: Explain = () => {
  return todo('02.10');
};
