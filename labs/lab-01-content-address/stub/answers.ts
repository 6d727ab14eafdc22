/**
 * Answers: two questions about serializations and hashes. You need no
 * code of this lab to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 01 questions` in a terminal. Replace
 * `todo(...)` by your answer.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-01-content-address';

/**
 * 01.8 The letters of the pairs that share one hash,
 * such as `['a', 'c']`.
 */
export const trace: Trace = () => {
  return todo('01.8');
};

/**
 * 01.9 For each fault two values that show it, such as
 * `{
 *   'escapes-nothing': [{ memo: 'roof' }, { memo: 'door' }],
 *   'sorts-the-top': [[1, 2], [2, 1]],
 * }`
 */
export const explain: Explain = () => {
  return todo('01.9');
};
