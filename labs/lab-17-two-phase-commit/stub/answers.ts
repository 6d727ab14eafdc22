/**
 * Answers: two questions about two-phase commit, which need no code.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 17 questions` in a terminal. An answer
 * is a value as in the examples, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-17-two-phase-commit';

/**
 * 17.6 The balances after all nodes have recovered:
 * `{ ann: -5, ben: 0, dora: 5, eli: 0 }`.
 */
export const trace: Trace = () => {
  return todo('17.6');
};

/**
 * 17.7 For each fault, at most five steps that show it:
 * `{ 'sends-first': ['round c1 valley', 'stop c1'],
 *    'forgets-ids': ['pass c1 hill', 'lose hill c1'] }`.
 */
export const explain: Explain = () => {
  return todo('17.7');
};
