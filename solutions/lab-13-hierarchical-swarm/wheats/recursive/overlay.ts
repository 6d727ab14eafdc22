/** Each level calls for the one above it. Higher groups have the super-peers of whole groups. */
import type { Design, Group, Rank } from '#given/lab-13-hierarchical-swarm';

const inPieces = <Item>(items: readonly Item[], size: number): Item[][] => {
  const pieces: Item[][] = [];
  items.forEach((item, place) => {
    if (place % size === 0) pieces.push([]);
    pieces.at(-1)!.push(item);
  });
  return pieces;
};

export const groups = (members: Group, size: number): readonly Group[] => inPieces(members, size);

export const ambassadors = (group: Group, count: number, rank: Rank): Group =>
  [...group].sort((one, other) => rank(one) - rank(other) || one - other).slice(0, count);

const withAbove = (
  level: readonly Group[],
  levelsLeft: number,
  design: Design,
  rank: Rank,
): (readonly Group[])[] => {
  if (level.length === 1) return [level];
  const chosen = level.map((group) => ambassadors(group, design.ambassadors, rank));
  const pieces = inPieces(chosen, levelsLeft === 1 ? chosen.length : design.size);
  const above = pieces.map((piece) => piece.flat());
  return [level, ...withAbove(above, levelsLeft - 1, design, rank)];
};

export const levels = (agents: number, design: Design, rank: Rank) => {
  const everybody = Array.from({ length: agents }, (_, agent) => agent);
  return withAbove(groups(everybody, design.size), 2, design, rank);
};

export const design = (): Design => ({ size: 100, ambassadors: 10 });
