/**
 * Pure functions for the network drawing of the live page: the positions of the nodes, the links between them, and the
 * entries that travelled along the links.
 */
import type { Entry } from '../recording.ts';
import type { Carried, Link, Overview } from './scene.ts';

/** A link between two nodes, from the reports of both ends. */
export interface Wire {
  readonly ends: readonly [string, string];
  readonly state: Link['state'];
}

/** Records that one node has sent to another one. */
export interface Travel {
  readonly from: string;
  readonly to: string;
  readonly last: Entry;
  readonly count: number;
}

/** A place in a picture, in percent of its width and height. */
export interface Position {
  readonly x: number;
  readonly y: number;
}

/** If the two ends report different states, the one that comes later in this list counts. */
const STATES: readonly Link['state'][] = ['open', 'lost', 'cut'];

export const wiresOf = (nodes: readonly Overview[]): readonly Wire[] => {
  const wires = new Map<string, Wire>();
  for (const node of nodes) {
    for (const { name, state } of node.links.items) {
      const ends = node.name < name ? ([node.name, name] as const) : ([name, node.name] as const);
      const known = wires.get(ends.join(' '))?.state ?? 'open';
      if (STATES.indexOf(state) >= STATES.indexOf(known))
        wires.set(ends.join(' '), { ends, state });
    }
  }
  return [...wires.values()];
};

/** What the links carried between two scenes. If both ends report, the sender's count is used. */
export const travelsOf = (
  before: readonly Overview[],
  after: readonly Overview[],
): readonly Travel[] =>
  after.flatMap((node) => {
    const earlier = before.find(({ name }) => name === node.name)?.links.items;
    if (!earlier) return [];
    return node.links.items.flatMap(({ name, sent, received }) => {
      const was = earlier.find((link) => link.name === name);
      const isReporting = after.some((other) => other.name === name);
      return [
        ...travelOf(node.name, name, sent, was?.sent),
        ...(isReporting ? [] : travelOf(name, node.name, received, was?.received)),
      ];
    });
  });

const travelOf = (from: string, to: string, now: Carried, was?: Carried): readonly Travel[] => {
  // A smaller count belongs to a link that has opened again.
  const count = was && was.count <= now.count ? now.count - was.count : now.count;
  return count > 0 && now.last !== undefined ? [{ from, to, last: now.last, count }] : [];
};

/** Places on a circle that fills the picture. The first half of them is on the left. */
export const placesOf = (count: number): readonly Position[] => {
  const left = Math.ceil(count / 2);
  const points = Array.from({ length: count }, (_, index) => {
    const angle = Math.PI + (2 * Math.PI * (index - (left - 1) / 2)) / count;
    return { x: Math.cos(angle), y: Math.sin(angle) };
  });
  const spread = (value: number, all: readonly number[]): number => {
    const [low, high] = [Math.min(...all), Math.max(...all)];
    return high - low < 0.01 ? 50 : 100 * ((value - low) / (high - low));
  };
  const [xs, ys] = [points.map(({ x }) => x), points.map(({ y }) => y)];
  return points.map(({ x, y }) => ({ x: spread(x, xs), y: 100 - spread(y, ys) }));
};
