/** Answers, computed: a solution must be right for the questions of every learner. Yours may be written down. */
import type { Explain, Trace } from '#given/lab-01-content-address';

const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f'];

/** A record without its own id, in one spelling. Given a list of keys, `stringify` writes them in that order. */
const meaningOf = (text: string): string =>
  JSON.stringify({ ...JSON.parse(text), id: undefined }, text.match(/\w+(?=":)/g)?.sort());

/** 01.8 The pairs that mean the same. */
export const trace: Trace = (pairs) => {
  const areSame = pairs.map(({ left, right }) => meaningOf(left) === meaningOf(right));
  return LETTERS.filter((_, index) => areSame[index]);
};

/** 01.9 A string that looks like a second key, and an inner object in two orders. */
export const explain: Explain = ([first = '', second = '']) => ({
  'escapes-nothing': [{ [first]: `roof","${second}":"ben` }, { [first]: 'roof', [second]: 'ben' }],
  'sorts-the-top': [
    { [first]: { a: 1, b: 2 }, [second]: 3 },
    { [first]: { b: 2, a: 1 }, [second]: 3 },
  ],
});
