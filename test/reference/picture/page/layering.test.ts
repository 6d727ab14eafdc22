/** The rows of a graph. */
import { expect, it } from 'vitest';
import { layersOf } from '#reference/picture/page/drawings/layering.ts';

/** `c:a,b` is a box with two parents. In the result, `|` is a gap for an arrow. */
const rowsOf = (graph: string) => {
  const boxes = graph.split(' ').map((word) => {
    const [name, parents] = word.split(':');
    return { name: name!, parents: parents?.split(',') };
  });
  return layersOf(boxes).map((row) => row.map(({ box }) => box?.name ?? '|').join(' '));
};

it.each([
  ['a box stands below its lowest parent', 'd:b,c b:a c:a a', ['a', 'b c', 'd']],
  ['a long arrow gets a gap', 'a b:a c:a,b', ['a', 'b |', 'c']],
  ['arrows do not cross without need', 'a b c:b d:a', ['a b', 'd c']],
  ['an unknown parent does not count', 'a:x', ['a']],
  ['a cycle ends', 'a:b b:a', ['b', 'a']],
])('%s', (_, graph, rows) => {
  expect(rowsOf(graph)).toEqual(rows);
});
