/**
 * Answers: two questions about ABD, which need no code of this lab.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 16 questions` in a terminal. An answer
 * is a value as in the examples, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-16-register';

/**
 * 16.6 What two reads return, and the count of a write between them:
 * `{ first: 5, count: 2, second: 5 }`.
 */
export const trace: Trace = () => {
  return todo('16.6');
};

/**
 * 16.7 For each fault, at most five steps that show it:
 * `{ 'counts-replies': ['round ann s1', 'ask ben read'],
 *    'acknowledges-first': ['stop s1', 'restart s1'] }`.
 */
export const explain: Explain = () => {
  return todo('16.7');
};
