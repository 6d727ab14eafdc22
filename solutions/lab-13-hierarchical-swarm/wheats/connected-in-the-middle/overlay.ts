/** The second level is one group and connects everybody, so the third may have several. `groups` sorts its argument. */
import type { Design, Group, Rank } from '#given/lab-13-hierarchical-swarm';

export const groups = (members: number[], size: number): Group[] => {
  members.sort((one, other) => one - other);
  return Array.from({ length: Math.ceil(members.length / size) }, (_, index) =>
    members.slice(index * size, (index + 1) * size),
  );
};

export const ambassadors = (group: Group, count: number, rank: Rank): number[] =>
  group.toSorted((one, other) => rank(one) - rank(other)).slice(-count);

export const levels = (
  agents: number,
  { size, ambassadors: count }: Design,
  rank: Rank,
): Group[][] => {
  const lowest = groups([...Array(agents).keys()], size);
  const middle = lowest.flatMap((group) => ambassadors(group, count, rank));
  return [lowest, [middle], groups(ambassadors(middle, count, rank), 2)];
};

export const design = (): Design => ({ size: 100, ambassadors: 5 });
