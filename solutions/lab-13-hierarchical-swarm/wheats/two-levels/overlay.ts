/** All super-peers in one group, however many they are. */
import type { Design, Group, Rank } from '#given/lab-13-hierarchical-swarm';

export const groups = (members: Group, size: number): readonly Group[] =>
  Array.from({ length: Math.ceil(members.length / size) }, (_, group) =>
    members.slice(group * size, (group + 1) * size),
  );

export const ambassadors = (group: Group, count: number, rank: Rank): Group => {
  const ranked = group.map((agent) => ({ agent, rank: rank(agent) }));
  ranked.sort((one, other) => one.rank - other.rank);
  return ranked.slice(0, count).map(({ agent }) => agent);
};

export const levels = (agents: number, design: Design, rank: Rank): Group[][] => {
  const lowest = [...groups([...Array(agents).keys()], design.size)];
  if (lowest.length === 1) return [lowest];
  return [lowest, [lowest.flatMap((group) => ambassadors(group, design.ambassadors, rank))]];
};

export const design = (): Design => ({ size: 50, ambassadors: 5 });
