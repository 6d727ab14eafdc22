/**
 * Answers: three questions about gossip. You need no code of this lab
 * to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 07 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Debug, Explain, Trace } from '#given/lab-07-gossip-sync';

/**
 * 07.12 The three vectors at the end of the schedule, and the order of
 * two entries, such as
 * `{
 *   clocks: { ann: { ann: 2, ben: 1 }, ben: { ben: 1 }, cleo: {} },
 *   order: 'concurrent',
 * }`
 */
export const trace: Trace = () => {
  return todo('07.12');
};

/**
 * 07.13 For each fault a schedule of at most five steps that shows
 * it: see "Schedules" in lookup.md. ann, ben and cleo are connected at
 * first, and time passes only in a `wait`. An answer looks like this:
 * `{
 *   'counts-over-holes': ['write ann', 'wait 1'],
 *   'drops-what-waits': ['cut ann ben', 'write ben'],
 * }`
 */
export const explain: Explain = () => {
  return todo('07.13');
};

/**
 * 07.14 For each cluster the node that has a fault, the part of gossip
 * that is wrong, and the fault, such as
 * `{
 *   first: { node: 'ann', part: 'push', fault: 'never-pushes' },
 *   second: { node: 'ben', part: 'push', fault: 'never-pushes' },
 * }`
 */
export const debug: Debug = () => {
  return todo('07.14');
};
