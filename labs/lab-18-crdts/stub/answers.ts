/**
 * Answers: two questions about CRDTs, which need no code of this lab.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 18 questions` in a terminal. An answer
 * is a value as in the examples, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-18-crdts';

/**
 * 18.5 What a counter and a set read after a merge:
 * `{ count: -2, items: ['milk', 'tea'] }`.
 */
export const trace: Trace = () => {
  return todo('18.5');
};

/**
 * 18.6 For each fault, at most five steps that show it:
 * `{ 'applies-twice': ['pass ann ben', 'copy ann ben'],
 *    'order-per-sender': ['ask ben remove milk'] }`.
 */
export const explain: Explain = () => {
  return todo('18.6');
};
