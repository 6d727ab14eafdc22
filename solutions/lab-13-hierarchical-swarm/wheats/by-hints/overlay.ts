/** Follows the third hints word for word. It passes, and leaves the goal of 13.6 open. */
import type { Design, Group, Rank } from '#given/lab-13-hierarchical-swarm';

// The first group begins at index 0, and each next one `size` later. Go on while there are members left; slice can go
// beyond the end.
// Go through the list once: the index of a member already says in which group it is. Take each group with slice, not
// splice or shift, and add it to the result with push.
export const groups = (members: Group, size: number): Group[] => {
  const result: Group[] = [];
  for (let index = 0; index < members.length; index += size)
    result.push(members.slice(index, index + size));
  return result;
};

// Sort a copy of the group by rank, and take the first `count` members.
export const ambassadors = (group: Group, count: number, rank: Rank): Group =>
  [...group].sort((one, other) => rank(one) - rank(other)).slice(0, count);

export const levels = (agents: number, design: Design, rank: Rank): Group[][] => {
  // Begin with all agents in groups. While the last level has more than one group and there are fewer than three
  // levels, collect the super-peers of its groups, and make the next level of them.
  const result = [groups([...Array(agents).keys()], design.size)];
  while (result.at(-1)!.length > 1 && result.length < 3) {
    const collected = result
      .at(-1)!
      .flatMap((group) => ambassadors(group, design.ambassadors, rank));
    result.push(groups(collected, design.size));
  }
  // One group at the top connects all groups below it. Make the third level one group, however large it is.
  if (result[2]) result[2] = [result[2].flat()];
  return result;
};

export const design = (): Design => {
  // The chance is 0.1 to the power of the number of super-peers. With three levels it counts twice: the group can be
  // cut off, or the one above it. Together it must be below 1 in 2 000.
  let count = 1;
  while (2 * 0.1 ** count >= 1 / 2_000) count++;
  // Make each group exactly one site, and choose the fewest super-peers with which 13.5 passes. The rows of the check
  // show what other numbers cost.
  return { size: 100, ambassadors: count };
};
