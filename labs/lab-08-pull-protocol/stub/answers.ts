/**
 * Answers: two questions about version vectors and Bloom filters. You
 * need no code of this lab to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 08 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-08-pull-protocol';

/**
 * 08.9 What your node asks for after each digest. An answer looks
 * like this:
 * `{
 *   a: 'nothing', b: 'ann 2..5', c: 'filter',
 *   d: 'nothing', e: 'nothing',
 * }`
 */
export const trace: Trace = () => {
  return todo('08.9');
};

/**
 * 08.10 An entry that never comes. An answer looks like this:
 * `{ has: ['ann', 'ben'], lacks: 'cleo' }`.
 */
export const explain: Explain = () => {
  return todo('08.10');
};
