/**
 * Answers: two questions about forks. You need no code of this lab to
 * answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 09 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-09-merge-quarantine';

/**
 * 09.9 The balances on the node of ben and on the node of cleo, and the
 * balances on both after they have met. An answer looks like this:
 * `{
 *   onBen: { mallory: -5, ben: 5, cleo: 0 },
 *   onCleo: { mallory: -3, ben: 0, cleo: 3 },
 *   together: { mallory: -8, ben: 5, cleo: 3 },
 * }`
 */
export const trace: Trace = () => {
  return todo('09.9');
};

/**
 * 09.10 At most five steps, such as `['give a ann', 'meet ann ben']`.
 */
export const explain: Explain = () => {
  return todo('09.10');
};
