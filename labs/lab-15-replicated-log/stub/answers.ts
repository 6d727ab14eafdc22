/**
 * Answers: three questions about Raft. You need figure 2 and §5.4.1 of
 * the paper, and no code of this lab.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 15 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type {
  Debug,
  Explain,
  Trace,
} from '#given/lab-15-replicated-log';

/**
 * 15.12 The votes that each server would get, and what becomes of one
 * follower's log, such as
 * `{
 *   votes: { s1: 2, s2: 5, s3: 2, s4: 3, s5: 4 },
 *   deleted: 1,
 *   log: [1, 1, 3],
 * }`
 */
export const trace: Trace = () => {
  return todo('15.12');
};

/**
 * 15.13 For each fault a schedule of at most five steps that shows it,
 * such as
 * `{
 *   'forgets-vote': ['timeout s1', 'restart s2'],
 *   'votes-for-any-log': ['split s3', 'propose s1'],
 * }`
 */
export const explain: Explain = () => {
  return todo('15.13');
};

/**
 * 15.14 For each cluster the server that has a fault, and the fault,
 * such as
 * `{
 *   first: { server: 's1', fault: 'commits-alone' },
 *   second: { server: 's2', fault: 'keeps-conflicts' },
 * }`
 */
export const debug: Debug = () => {
  return todo('15.14');
};
