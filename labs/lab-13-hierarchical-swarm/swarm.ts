/**
 * Simulates the swarm of lab 13 (hierarchical swarm), whose agents contact each other within the learner's levels, and
 * computes what a design costs.
 *
 * Agents are spread over sites of 100 consecutive numbers. `far` counts the cross-site contacts. The cost does not
 * depend on whether a contact leaves a group, because then one group of all agents would be the best design.
 */
import type { Level, Overlay } from '#contracts/hierarchy.ts';
import { bulkRun, type BulkRun } from '#reference/swarm/engines/bulk.ts';
import { chosenAgents } from '#reference/swarm/engines/draws.ts';
import { ROUNDS_MAX } from '#reference/swarm/sizing/oracle.ts';
import type { Group } from './given.ts';

export type Levels = readonly (readonly Group[])[];

export const SITE_AGENTS = 100;
/** The share of all agents that have crashed. */
export const SILENT_SHARE = 0.1;

/** The members of all groups. `flat` takes several times as long. */
export const membersIn = (groups: readonly Group[]): Group => {
  const members: number[] = [];
  for (const group of groups) group.forEach((agent) => members.push(agent));
  return members;
};

const levelOf = (groups: readonly Group[], agents: number): Level => {
  const groupStarts = new Uint32Array(groups.length + 1);
  for (const [index, { length }] of groups.entries()) {
    groupStarts[index + 1] = groupStarts[index]! + length;
  }
  const members = new Uint32Array(membersIn(groups));
  // The engine is faster if the members are simply all agents in order, which `undefined` stands for.
  const isInOrder = members.length === agents && members.every((agent, place) => agent === place);
  return { members: isInOrder ? undefined : members, groupStarts };
};

export const overlayOf = (agents: number, levels: Levels): Overlay => ({
  agents,
  levels: levels.map((groups) => levelOf(groups, agents)),
});

interface News {
  readonly source: number;
  readonly silent?: Iterable<number>;
  readonly seed: number;
  readonly roundsMax?: number;
}

/** Spreads one update. In each round, an agent makes one contact in each of its groups. */
export const spread = (
  overlay: Overlay,
  { source, silent = [], seed, roundsMax = ROUNDS_MAX }: News,
): BulkRun =>
  bulkRun({ overlay, fanOut: 1, seed, source, silent: Uint32Array.from(silent), roundsMax });

export const siteOf = (agent: number): number => Math.floor(agent / SITE_AGENTS);

/** Cross-site contacts that one group is expected to make in a round. */
const farOf = (group: Group): number => {
  const home = siteOf(group[0] ?? 0);
  if (group.every((agent) => siteOf(agent) === home)) return 0;
  const perSite = new Map<number, number>();
  for (const agent of group) {
    const site = siteOf(agent);
    perSite.set(site, (perSite.get(site) ?? 0) + 1);
  }
  let far = 0;
  for (const count of perSite.values()) {
    far += (count * (group.length - count)) / Math.max(1, group.length - 1);
  }
  return far;
};

/** Cross-site contacts that these groups are expected to make in a round. */
export const farIn = (groups: readonly Group[]): number =>
  groups.reduce((sum, group) => sum + farOf(group), 0);

/**
 * Returns for each group the probability that it is cut off from the top, given that probability for each group of the
 * level above.
 */
const chancesBelow = (groups: readonly Group[], above: readonly Group[], chances: readonly number[]): readonly number[] => {
  const upper = new Map<number, number>();
  for (const [index, chance] of chances.entries()) {
    for (const agent of above[index]!) upper.set(agent, chance);
  }
  return groups.map((group) => {
    const speaking = group.filter((agent) => upper.has(agent));
    const allSilent = SILENT_SHARE ** speaking.length;
    // The super-peers may be in several groups above. The best connected of these groups counts.
    const fromAbove = speaking.reduce((least, agent) => Math.min(least, upper.get(agent)!), 1);
    return allSilent + (1 - allSilent) * fromAbove;
  });
};

/**
 * The share of the agents that is expected to be cut off: all super-peers of their group have crashed, or those of a
 * group above it.
 */
export const cutOffShare = (levels: Levels): number => {
  const sizes = levels[0]!.map(({ length }) => length);
  let chances: readonly number[] = levels.at(-1)!.map(() => 0);
  for (let level = levels.length - 2; level >= 0; level--) {
    chances = chancesBelow(levels[level]!, levels[level + 1]!, chances);
  }
  const cutOff = chances.reduce((sum, chance, index) => sum + chance * sizes[index]!, 0);
  return cutOff / sizes.reduce((sum, size) => sum + size, 0);
};

/** An update has spread when this share of the correct agents has it: the last few depend on chance alone. */
const MOST = 0.95;
const SPREAD_ROUNDS_MAX = 60;
const SEEDS = [1, 2, 3];

/** What a design costs. */
export interface Price {
  /** The average number of rounds over the runs in which the update spread, or undefined if it spread in none. */
  readonly rounds: number | undefined;
  /** Cross-site contacts of an agent, on average: in one round, and in all of them. */
  readonly farPerRound: number;
  readonly far: number;
  /** The size of the largest group in any level. Each of its members has to know all the others. */
  readonly largest: number;
}

const roundsOf = (overlay: Overlay, seed: number): number | undefined => {
  const { agents } = overlay;
  // Levels without agent 0 fail another check, but their cost must still be computed.
  const source = overlay.levels[0]!.members?.includes(0) === false ? 1 : 0;
  const silent = [...chosenAgents(agents, SILENT_SHARE * agents, seed, source)];
  const run = spread(overlay, { source, silent, seed, roundsMax: SPREAD_ROUNDS_MAX });
  for (const { round, informed } of run.rounds()) {
    if (informed >= MOST * run.correct) return round;
  }
  return undefined;
};

/** Cross-site contacts of an agent in a round, on average. */
export const farPerRoundIn = (agents: number, levels: Levels): number =>
  levels.reduce((far, groups) => far + farIn(groups), 0) / agents;

/** How many members the largest group of all levels has. */
export const largestIn = (levels: Levels): number =>
  levels.flat().reduce((most, { length }) => Math.max(most, length), 0);

/** What a swarm with these levels costs. */
export const priceOf = (agents: number, levels: Levels): Price => {
  const overlay = overlayOf(agents, levels);
  const runs = SEEDS.map((seed) => roundsOf(overlay, seed)).filter((each) => each !== undefined);
  const rounds =
    runs.length === 0 ? undefined : runs.reduce((sum, each) => sum + each, 0) / runs.length;
  const farPerRound = farPerRoundIn(agents, levels);
  const far = farPerRound * (rounds ?? SPREAD_ROUNDS_MAX);
  return { rounds, farPerRound, far, largest: largestIn(levels) };
};
