/**
 * Answers: two questions about signatures. You need no code of this lab
 * to answer them.
 *
 * The questions are drawn for you. Read them under "Questions" in the
 * browser, or with `npm run lab 06 questions` in a terminal. An answer
 * is a value as in the examples below, or a function that returns it.
 */
import { todo } from '#checkpoint';
import type { Explain, Trace } from '#given/lab-06-signed-record';

/**
 * 06.8 The verdict of `open` about each record: 'accepted',
 * 'id_mismatch' or 'signature_invalid'. An answer looks like this:
 * `{
 *   a: 'accepted', b: 'accepted', c: 'id_mismatch',
 *   d: 'accepted', e: 'signature_invalid', f: 'accepted',
 * }`
 */
export const trace: Trace = () => {
  return todo('06.8');
};

/**
 * 06.9 The Hellos that cleo sends, so that ben takes her for ann. An
 * answer looks like this:
 * `{
 *   'no-binding': {
 *     toAnn: { did: 'cleo', nonce: 'x1' },
 *     toBen: { did: 'cleo', nonce: 'x2' },
 *   },
 *   'no-peer-nonce': { toBen: { did: 'cleo', nonce: 'x3' } },
 * }`
 */
export const explain: Explain = () => {
  return todo('06.9');
};
