/** Which entries a bounded map keeps. */
import { expect, it } from 'vitest';
import { createBoundedMap } from '#reference/layers/trust/bounded-map.ts';

/** Runs the steps on a map with room for three entries. The value of a key is the number of the step that set it. */
const entriesAfter = (steps: string) => {
  const map = createBoundedMap<string, number>(3);
  for (const [index, step] of steps.split(', ').entries()) {
    const [verb, key] = step.split(' ') as ['set' | 'get' | 'delete', string];
    map[verb](key, index);
  }
  const entries = ['a', 'b', 'c', 'd', 'e'].flatMap((key) =>
    map.get(key) === undefined ? [] : [`${key}${map.get(key)}`],
  );
  expect(map.size).toBe(entries.length);
  return entries.join(' ');
};

it.each([
  ['keeps as many entries as it has room for', 'set a, set b, set c', 'a0 b1 c2'],
  ['evicts the oldest entry for each new one', 'set a, set b, set c, set d, set e', 'c2 d3 e4'],
  ['evicts nothing for a key that it has', 'set a, set b, set c, set b', 'a0 b3 c2'],
  ['refreshes a key that is set again', 'set a, set b, set a, set c, set d', 'a2 c3 d4'],
  ['refreshes it also when it is full', 'set a, set b, set c, set a, set d', 'a3 c2 d4'],
  ['does not refresh a key that is read', 'set a, set b, set c, get a, set d', 'b1 c2 d4'],
  ['forgets a deleted key', 'set a, set b, delete a', 'b1'],
  ['has room again after a deletion', 'set a, set b, set c, delete b, set d', 'a0 c2 d4'],
])('%s', (_, steps, expected) => {
  expect(entriesAfter(steps)).toBe(expected);
});
