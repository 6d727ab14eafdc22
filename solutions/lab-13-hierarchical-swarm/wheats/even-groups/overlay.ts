/** Groups that differ by one member at most, the last ones first; super-peers with the highest ranks. */
import type { Design, Group, Rank } from '#given/lab-13-hierarchical-swarm';

export function groups(members: Group, size: number): Group[] {
  const count = Math.ceil(members.length / size);
  const startOf = (group: number) => Math.floor((group * members.length) / count);
  const all: Group[] = [];
  for (let group = count - 1; group >= 0; group--) {
    all.push(members.slice(startOf(group), startOf(group + 1)));
  }
  return all;
}

export function ambassadors(group: Group, count: number, rank: Rank): Group {
  const left = new Set(group);
  const chosen: number[] = [];
  while (chosen.length < count && left.size > 0) {
    let best: number | undefined;
    for (const agent of left) {
      if (best === undefined || rank(agent) > rank(best)) best = agent;
    }
    left.delete(best!);
    chosen.push(best!);
  }
  return chosen;
}

export function levels(agents: number, { size, ambassadors: count }: Design, rank: Rank) {
  const chosenOf = (level: readonly Group[]) => level.map((each) => ambassadors(each, count, rank));
  const first = groups([...Array(agents).keys()], size);
  if (first.length === 1) return [first];
  const second = groups(chosenOf(first).flat(), size);
  if (second.length === 1) return [first, second];
  return [first, second, [chosenOf(second).flat()]];
}

/** A site has 40 super-peers, so the groups of level 1 stay inside a site too. This meets the goal of 13.6. */
export const design = (): Design => ({ size: 20, ambassadors: 8 });
