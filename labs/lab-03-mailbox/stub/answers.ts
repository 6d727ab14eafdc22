/**
 * Answers: two questions about mailboxes. You need no code of this lab
 * to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 03 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-03-mailbox';

/**
 * 03.8 The answer that each of three callers gets, and how many
 * milliseconds after the start, such as
 * `{
 *   first: { as: 'handled', atMs: 50 },
 *   second: { as: 'full', atMs: 20 },
 *   third: { as: 'failed', atMs: 90 },
 * }`
 */
export const trace: Trace = () => {
  return todo('03.8');
};

/**
 * 03.9 For each fault a schedule of at most five steps that shows it.
 * The lab page lists the kinds of steps. An answer looks like this:
 * `{
 *   'counts-from-the-begin': ['post 20', 'wait 50'],
 *   'begins-too-early': ['fail 10', 'post 10'],
 * }`
 */
export const explain: Explain = (fault) => {
  return todo('03.9');
};
