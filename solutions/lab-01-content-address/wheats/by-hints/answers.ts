/** The answers of a learner who follows each third hint word for word. */
import type { Explain, Trace } from '#given/lab-01-content-address';
import { canonical } from './content.ts';

// Parse both records, cross out their own id and signature, and write the rest in canonical form. A pair shares a
// hash if the two strings are equal.
const formOf = (text: string): string | undefined => {
  const { id: _id, signature: _signature, ...rest } = JSON.parse(text);
  return canonical(rest);
};

export const trace: Trace = (pairs) =>
  pairs.flatMap(({ left, right }, index) =>
    formOf(left) === formOf(right) ? ['abcdef'[index]!] : [],
  );

// For escapes-nothing, one value has the two keys of the question, each with a string. The other has only the first
// key, and its string imitates the end of a string and the second key. For sorts-the-top, both values have the two
// keys, and one key holds an inner object, whose keys you write in two orders.
export const explain: Explain = ([first = '', second = '']) => ({
  'escapes-nothing': [{ [first]: 'x', [second]: 'y' }, { [first]: `x","${second}":"y` }],
  'sorts-the-top': [
    { [first]: 1, [second]: { x: 1, y: 2 } },
    { [first]: 1, [second]: { y: 2, x: 1 } },
  ],
});
