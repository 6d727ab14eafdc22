/** The two laws for a pair of mutants. The matrix of each lab tries them on programs. */
import { expect, it } from 'vitest';
import { pairProblems } from '#labs/harness/matrix/mutant-pairs.ts';

const failing = (ids: string) =>
  Object.entries({ a: 10, b: 16, c: 5 }).map(([id, points]) =>
    ids.includes(id)
      ? { id, verdict: 'fail' as const, points: 0 }
      : { id, verdict: 'pass' as const, points },
  );

it.each([
  ['ab', {}, []],
  ['b', {}, []],
  ['a', {}, ['earns 6 more than the worse mutant alone']],
  ['abc', {}, ['fails c, which each mutant passes alone']],
  ['a', { exception: 'they cancel' }, []],
  ['ab', { exception: 'they cancel' }, ['keeps both laws, and declares an exception']],
])('mutants that fail a and b, and together %s, with %j', (ids, more, problems) => {
  const pair = { names: ['one', 'two'] as const, ...more };
  expect(pairProblems(pair, failing(ids), [failing('a'), failing('b')])).toEqual(problems);
});
