/**
 * Builds the hierarchy for `npm run swarm world`. It follows the regions: groups inside each region, then a group of
 * their super-peers (`ambassadors`), and at the top a group of the super-peers of all regions.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { firstBy, membersOf, rankBy, startsOf } from '#reference/layers/hierarchy/hierarchy.ts';
import { blake3 } from '#reference/layers/swarm/blake3.ts';
import { regionStart } from '#reference/swarm/worlds/worlds.ts';

type Group = readonly AgentNumber[];

export interface GroupsOptions {
  readonly agents: number;
  readonly regions: number;
  readonly size: number;
  readonly ambassadors: number;
  readonly seed: number;
}

/** The groups of all levels. Only the last group has members from several regions. */
export const groupsInRegions = (options: GroupsOptions): readonly Group[] => {
  const { agents, regions, size, ambassadors, seed } = options;
  const ambassadorsOf = (groups: readonly Group[], level: number): Group => {
    const rank = rankBy(seed, level, blake3);
    return groups.flatMap((group) => firstBy(rank, group, ambassadors));
  };
  /** The last group of a region connects all its other groups. */
  const groupsOf = (region: number): readonly Group[] => {
    const start = regionStart(agents, regions, region);
    const count = regionStart(agents, regions, region + 1) - start;
    const groupStarts = startsOf(count, size).map((place) => start + place);
    const groups = Array.from({ length: groupStarts.length - 1 }, (_, group) =>
      membersOf({ members: undefined, groupStarts }, group),
    );
    return groups.length === 1 ? groups : [...groups, ambassadorsOf(groups, 0)];
  };
  const byRegion = Array.from({ length: regions }, (_, region) => groupsOf(region));
  const highest = byRegion.map((groups) => groups.at(-1)!);
  return [...byRegion.flat(), ambassadorsOf(highest, 1)];
};

/** Whether a group has present members, but none of them is an ambassador. Takes the result of `groupsInRegions`. */
export const hasCutOffGroup = (
  groups: readonly Group[],
  isPresent: (agent: AgentNumber) => boolean,
): boolean => {
  // An ambassador is also in a later group.
  const lastGroupOf = new Map(
    groups.flatMap((group, index) => group.map((agent) => [agent, index] as const)),
  );
  return groups.slice(0, -1).some((group, index) => {
    const present = group.filter(isPresent);
    return present.length > 0 && present.every((agent) => lastGroupOf.get(agent) === index);
  });
};
