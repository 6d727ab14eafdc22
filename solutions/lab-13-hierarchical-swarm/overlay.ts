/** Overlay: groups of consecutive agents, and the members with the lowest ranks one level up. */
import type { Design, Group, Rank } from '#given/lab-13-hierarchical-swarm';

export const groups = (members: Group, size: number): readonly Group[] => {
  const all: Group[] = [];
  for (let start = 0; start < members.length; start += size) {
    all.push(members.slice(start, start + size));
  }
  return all;
};

export const ambassadors = (group: Group, count: number, rank: Rank): Group =>
  group.toSorted((one, other) => rank(one) - rank(other)).slice(0, count);

export const levels = (
  agents: number,
  { size, ambassadors: count }: Design,
  rank: Rank,
): readonly (readonly Group[])[] => {
  const everybody = Array.from({ length: agents }, (_, agent) => agent);
  const all = [groups(everybody, size)];
  while (all.at(-1)!.length > 1) {
    const members = all.at(-1)!.flatMap((group) => ambassadors(group, count, rank));
    all.push(all.length === 2 ? [members] : groups(members, size));
  }
  return all;
};

/** A group is a site. With 4 super-peers, it is cut off once in 10 000 times; a fifth one costs little. */
export const design = (): Design => ({ size: 100, ambassadors: 5 });
