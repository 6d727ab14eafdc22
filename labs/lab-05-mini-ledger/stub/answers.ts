/**
 * Answers: two questions about ledgers. You need no code of this lab to
 * answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 05 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-05-mini-ledger';

/**
 * 05.9 Which entries are accepted, by number, and the balances
 * after them, such as
 * `{ accepted: [1, 2, 4], balances: { ann: -5, ben: 2, cleo: 3 } }`.
 */
export const trace: Trace = () => {
  return todo('05.9');
};

/**
 * 05.10 At most five entries, and the orders in which they come to two
 * nodes. An answer looks like this:
 * `{
 *   entries: ['ann pays ben 5', 'ben pays cleo 2'],
 *   first: [1, 2],
 *   second: [2, 1],
 * }`
 */
export const explain: Explain = () => {
  return todo('05.10');
};
