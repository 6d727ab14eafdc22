/**
 * Answers: two questions about power cuts. You need no code of this lab
 * to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 10 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-10-snapshot';

/**
 * 10.7 What the file `state` can contain after a power cut, for each
 * program. An answer looks like this:
 * `{ a: ['old', 'new'], b: ['old', 'zeros'], c: ['new'], d: ['part'] }`
 */
export const trace: Trace = () => {
  return todo('10.7');
};

/**
 * 10.8 Two programs that lose both states if the power is cut in the
 * middle. An answer looks like this:
 * `{ damaged: ['write new', 'sync new'], missing: ['sync folder'] }`.
 */
export const explain: Explain = () => {
  return todo('10.8');
};
