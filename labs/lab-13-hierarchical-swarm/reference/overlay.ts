/** The reference's hierarchy for lab 13 (hierarchical swarm), with the same exports as the learner's `overlay.ts`. */
import { AMBASSADORS_DEFAULT, GROUP_SIZE_DEFAULT, type Level } from '#contracts/hierarchy.ts';
import { firstBy, membersOf, overlayBy, startsOf } from '#reference/layers/hierarchy/hierarchy.ts';
import type { Design, Group, Rank } from '../given.ts';

const groupsIn = (level: Level): readonly Group[] =>
  Array.from({ length: level.groupStarts.length - 1 }, (_, group) => membersOf(level, group));

export const groups = (members: Group, size: number): readonly Group[] =>
  groupsIn({
    members: Uint32Array.from(members),
    groupStarts: startsOf(members.length, size),
  });

export const ambassadors = (group: Group, count: number, rank: Rank): Group =>
  firstBy(rank, group, count);

export const levels = (
  agents: number,
  { size, ambassadors: count }: Design,
  rank: Rank,
): readonly (readonly Group[])[] =>
  overlayBy({ agents, groupSize: size, ambassadors: count }, () => rank).levels.map(groupsIn);

export const design = (): Design => ({
  size: GROUP_SIZE_DEFAULT,
  ambassadors: AMBASSADORS_DEFAULT,
});
