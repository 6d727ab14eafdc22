/**
 * Answers: a question about crashed super-peers. You need no code of
 * this lab to answer it.
 *
 * The question is drawn for you. Read it under "Questions" in the
 * browser, or with `npm run lab 13 questions` in a terminal. The answer
 * is a value as in the example below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Trace } from '#given/lab-13-hierarchical-swarm';

/**
 * 13.8 The groups in which nobody ever gets an update, such as
 * `{ first: ['a'], second: ['b', 'c'] }`.
 */
export const trace: Trace = () => {
  return todo('13.8');
};
