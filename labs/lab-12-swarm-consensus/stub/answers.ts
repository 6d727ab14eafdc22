/**
 * Answers: three questions about votes. You need no code of this lab to
 * answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 12 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type {
  Debug,
  Explain,
  Trace,
} from '#given/lab-12-swarm-consensus';

/**
 * 12.8 For each swarm `'one'`, `'none'` or `'both'`, such as
 * `{ w: 'one', x: 'none', y: 'both', z: 'one' }`.
 */
export const trace: Trace = () => {
  return todo('12.8');
};

/**
 * 12.9 At most five steps, such as `['show a ann', 'meet ann ben']`.
 */
export const explain: Explain = () => {
  return todo('12.9');
};

/**
 * 12.10 An agent and two lines, such as
 * `{ agent: 'cleo', lines: [3, 5] }`.
 */
export const debug: Debug = () => {
  return todo('12.10');
};
