/**
 * Puts the boxes of a graph into rows, as Sugiyama's method does. An arrow that spans several rows gets a gap in each
 * row between, so that it never passes behind a box. The functions are pure, because the sizes are left to the browser.
 */
import type { Box } from '../../drawing.ts';

/** A place in a row: a box, or a gap for an arrow. */
export interface Vertex {
  readonly id: number;
  readonly box?: Box;
  /** The vertices of the next higher row to which a line leads. */
  readonly above: Vertex[];
}

/** The row of each box. A parent that is not in the graph, or that closes a cycle, does not count. */
const rowsByName = (boxes: readonly Box[]): ReadonlyMap<string, number> => {
  const byName = new Map(boxes.map((box) => [box.name, box]));
  const rows = new Map<string, number>();
  const rowOf = (name: string): number => {
    const box = byName.get(name);
    if (box && !rows.has(name)) {
      rows.set(name, -1);
      rows.set(name, box.row ?? Math.max(-1, ...(box.parents ?? []).map(rowOf)) + 1);
    }
    return rows.get(name) ?? -1;
  };
  for (const { name } of boxes) rowOf(name);
  return rows;
};

/** Sorts the vertices that have lines by the mean position of their ends, so that few lines cross. */
const untangled = (row: readonly Vertex[], higher: readonly Vertex[]): Vertex[] => {
  const meanOf = ({ above }: Vertex): number =>
    above.reduce((sum, end) => sum + higher.indexOf(end), 0) / above.length;
  const sorted = row
    .filter(({ above }) => above.length > 0)
    .toSorted((left, right) => meanOf(left) - meanOf(right));
  return row.map((vertex) => (vertex.above.length > 0 ? sorted.shift()! : vertex));
};

/** The rows from the top, each from the left. */
export const layersOf = (boxes: readonly Box[]): readonly (readonly Vertex[])[] => {
  const rowOf = rowsByName(boxes);
  const rows = Array.from({ length: Math.max(-1, ...rowOf.values()) + 1 }, (): Vertex[] => []);
  let count = 0;
  const add = (row: number, parts: Omit<Vertex, 'id'>): Vertex => {
    const vertex = { id: count++, ...parts };
    rows[row]!.push(vertex);
    return vertex;
  };
  const vertices = new Map(
    boxes.map((box) => [box.name, add(rowOf.get(box.name)!, { box, above: [] })]),
  );
  for (const { name, parents = [] } of boxes) {
    const own = rowOf.get(name)!;
    for (const parent of new Set(parents)) {
      const top = rowOf.get(parent) ?? own;
      if (top >= own) continue;
      let end = vertices.get(parent)!;
      for (let row = top + 1; row < own; row += 1) end = add(row, { above: [end] });
      vertices.get(name)!.above.push(end);
    }
  }
  for (let row = 1; row < rows.length; row += 1) rows[row] = untangled(rows[row]!, rows[row - 1]!);
  return rows;
};
