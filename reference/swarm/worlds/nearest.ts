/**
 * Finds the nearest agents in the swarm's world `plane`, with a grid. The cost of a search does not grow with the
 * number of agents.
 */
import type { AgentNumber } from '#contracts/swarm.ts';

/** A point of the unit square. Both coordinates are below 1. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** The average number of agents in a cell of the grid. */
const CELL_AGENTS = 4;

/** Returns a function that lists up to `count` other agents, by distance and then by number. */
export const nearestAmong = (
  places: readonly Point[],
): ((agent: AgentNumber, count: number) => readonly AgentNumber[]) => {
  const side = Math.ceil(Math.sqrt(places.length / CELL_AGENTS));
  const lineOf = (coordinate: number): number =>
    Math.max(0, Math.min(side - 1, Math.floor(coordinate * side)));
  const cells = Array.from({ length: side * side }, (): AgentNumber[] => []);
  for (const [agent, { x, y }] of places.entries()) {
    cells[lineOf(y) * side + lineOf(x)]!.push(agent);
  }

  /** All other agents in a circle, with the squares of their distances. */
  const within = (agent: AgentNumber, radius: number): { peer: AgentNumber; square: number }[] => {
    const { x, y } = places[agent]!;
    const found = [];
    for (let row = lineOf(y - radius); row <= lineOf(y + radius); row++) {
      for (let column = lineOf(x - radius); column <= lineOf(x + radius); column++) {
        for (const peer of cells[row * side + column]!) {
          const square = (places[peer]!.x - x) ** 2 + (places[peer]!.y - y) ** 2;
          if (peer !== agent && square <= radius ** 2) found.push({ peer, square });
        }
      }
    }
    return found;
  };

  return (agent, count) => {
    // The first circle has about 1.5 times `count` agents.
    for (let radius = Math.sqrt(count / places.length / 2); ; radius *= 1.5) {
      const found = within(agent, radius);
      if (found.length < Math.min(count, places.length - 1)) continue;
      found.sort((left, right) => left.square - right.square || left.peer - right.peer);
      return found.slice(0, count).map(({ peer }) => peer);
    }
  };
};
