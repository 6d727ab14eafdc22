/** Answers, computed: a solution must be right for the questions of every learner. Yours may be written down. */
import type { Explain, Trace } from '#given/lab-01-content-address';
import { nameOf } from './content.ts';

const LETTERS = ['a', 'b', 'c', 'd', 'e', 'f'];

/** 01.8 The pairs whose hashes are equal. The canonical form takes the place of its hash. */
export const trace: Trace = (pairs) => {
  const names = (text: string) => nameOf(JSON.parse(text), (each) => each);
  return LETTERS.filter((_, index) => names(pairs[index]!.left) === names(pairs[index]!.right));
};

/** 01.9 A string that looks like a second key, and an inner object in two orders. */
export const explain: Explain = ([first = '', second = '']) => ({
  'escapes-nothing': [{ [first]: `roof","${second}":"ben` }, { [first]: 'roof', [second]: 'ben' }],
  'sorts-the-top': [
    { [first]: { a: 1, b: 2 }, [second]: 3 },
    { [first]: { b: 2, a: 1 }, [second]: 3 },
  ],
});
