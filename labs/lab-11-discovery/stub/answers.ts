/**
 * Answers: two questions about announcements. You need no code of this
 * lab to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 11 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-11-discovery';

/**
 * 11.9 The second at which each peer leaves the table. An answer looks
 * like this: `{ ann: 50, ben: 70, cleo: 120 }`.
 */
export const trace: Trace = () => {
  return todo('11.9');
};

/**
 * 11.10 The seconds at which you send a spoofed announcement, at most
 * five, such as `[30, 60, 90]`.
 */
export const explain: Explain = () => {
  return todo('11.10');
};
