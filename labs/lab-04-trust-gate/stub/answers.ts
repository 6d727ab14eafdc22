/**
 * Answers: two questions about limiters. You need no code of this lab
 * to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 04 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-04-trust-gate';

/**
 * 04.8 The numbers of the messages that are admitted,
 * such as `[1, 2, 5]`.
 */
export const trace: Trace = () => {
  return todo('04.8');
};

/**
 * 04.9 For each fault a schedule of at most five steps that shows it.
 * The lab page lists the kinds of steps. An answer looks like this:
 * `{
 *   'new-class-new-burst': ['ann sends 1', 'wait 50'],
 *   'forgets-the-silent': ['ben is Known', 'ben sends 2'],
 * }`
 */
export const explain: Explain = (fault) => {
  return todo('04.9');
};
