/**
 * Layer 13 (hierarchy and scale): builds an overlay in levels for the swarm simulator. Agents with consecutive numbers
 * form the groups of level 0. A few members of each group, its super-peers (`ambassadors`), also belong to the level
 * above, where they form groups again, until one group is left.
 *
 * `overlayBy` builds the levels. `trafficOf` and the functions after it only compute what an overlay costs.
 *
 * A simpler design would make the first agent of each group its only super-peer. But an attacker would know that agent
 * before the run, and one silent agent would cut its group off. Several super-peers that are chosen by a seeded hash
 * have neither weakness.
 */
import { blake3 } from '@noble/hashes/blake3.js';
import {
  LEVELS_MAX,
  type Hierarchy,
  type HierarchyOptions,
  type Level,
  type Overlay,
  type Traffic,
} from '#contracts/hierarchy.ts';
import type { AgentNumber } from '#contracts/swarm.ts';

/** An implementation of BLAKE3. A caller may pass one that is faster for short inputs. */
export type Hash = (bytes: Uint8Array) => Uint8Array;

/** Gives an agent its pseudo-random rank. The members of a group with the smallest ranks are its super-peers. */
export type Rank = (agent: AgentNumber) => number;

/** The reference implementation of layer 13. */
export const create = (hash: Hash = blake3): Hierarchy => ({
  overlay: (options) => overlayBy(options, (level) => rankBy(options.seed, level, hash)),
  ambassadors: ambassadorsOf,
  traffic: trafficOf,
});

const TAG = new TextEncoder().encode('murmuration/ambassador/1');

/** The rank of an agent is the first 48 bits of the hash of (seed, level, agent), so anybody can recompute it. */
export const rankBy = (seed: number, level: number, hash: Hash): Rank => {
  const message = new Uint8Array(TAG.length + 16);
  message.set(TAG);
  const view = new DataView(message.buffer, TAG.length);
  view.setBigUint64(0, BigInt(seed), true);
  view.setUint32(8, level, true);
  return (agent) => {
    view.setUint32(12, agent, true);
    return Buffer.from(hash(message)).readUIntBE(0, 6);
  };
};

/**
 * Divides `count` members into groups. It returns the index at which each group starts, and then `count`: 250 members
 * in groups of 100 give [0, 100, 200, 250]. A level is one array with these indices, not an array for each group.
 */
export const startsOf = (count: number, groupSize: number): Uint32Array =>
  Uint32Array.from({ length: Math.ceil(count / groupSize) + 1 }, (_, group) =>
    Math.min(count, group * groupSize),
  );

const groupCountOf = (level: Level): number => level.groupStarts.length - 1;

/** The members of one group. Level 0 has no array `members`, because there the index of an agent is its number. */
export const membersOf = (
  { members, groupStarts }: Level,
  group: number,
): readonly AgentNumber[] => {
  const [start, end] = [groupStarts[group]!, groupStarts[group + 1]!];
  if (members) return [...members.subarray(start, end)];
  return Array.from({ length: end - start }, (_, index) => start + index);
};

/** The `count` members with the smallest ranks. Of two with the same rank, the smaller number comes first. */
export const firstBy = (
  rankOf: Rank,
  members: readonly AgentNumber[],
  count: number,
): readonly AgentNumber[] => {
  const ranked = members.map((agent) => ({ agent, rank: rankOf(agent) }));
  ranked.sort((left, right) => left.rank - right.rank || left.agent - right.agent);
  return ranked.slice(0, count).map(({ agent }) => agent);
};

type Shape = Omit<HierarchyOptions, 'seed'>;

/** Builds levels until one has a single group. `rankAt` gives the ranks that choose the super-peers of each level. */
export const overlayBy = (options: Shape, rankAt: (level: number) => Rank): Overlay => {
  const { agents, groupSize } = options;
  const levels: Level[] = [{ members: undefined, groupStarts: startsOf(agents, groupSize) }];
  while (groupCountOf(levels.at(-1)!) > 1) {
    levels.push(levelAbove(levels, options, rankAt(levels.length - 1)));
  }
  return { agents, levels };
};

/**
 * Builds the next level. The super-peers of `groupSize` groups below form one group in it. The highest level that
 * `LEVELS_MAX` allows puts all super-peers into one group.
 */
const levelAbove = (
  levels: readonly Level[],
  { groupSize, ambassadors }: Shape,
  rankOf: Rank,
): Level => {
  const below = levels.at(-1)!;
  const isLast = levels.length + 1 === LEVELS_MAX;
  const groupsPerGroup = isLast ? groupCountOf(below) : groupSize;
  const members: AgentNumber[] = [];
  const groupStarts: number[] = [];
  for (let group = 0; group < groupCountOf(below); group++) {
    if (group % groupsPerGroup === 0) groupStarts.push(members.length);
    members.push(...firstBy(rankOf, membersOf(below, group), ambassadors));
  }
  groupStarts.push(members.length);
  return { members: Uint32Array.from(members), groupStarts: Uint32Array.from(groupStarts) };
};

/** The members of a group that are also in the level above, sorted by number. */
const ambassadorsOf: Hierarchy['ambassadors'] = (overlay, level, group) => {
  const [below, above] = [overlay.levels[level], overlay.levels[level + 1]];
  if (!below || !above?.members) return [];
  const promoted = new Set(above.members);
  return membersOf(below, group)
    .filter((agent) => promoted.has(agent))
    .toSorted((left, right) => left - right);
};

/** The contacts of one round, if each agent makes `fanOut` of them in every group that it belongs to. */
const trafficOf = ({ agents, levels }: Overlay, fanOut: number): Traffic => {
  const homes = homesOf(levels[0]!, agents);
  const contactsOf = new Uint32Array(agents);
  let [contacts, across] = [0, 0];
  for (const [index, level] of levels.entries()) {
    for (let group = 0; group < groupCountOf(level); group++) {
      const members = membersOf(level, group);
      if (members.length < 2) continue;
      for (const agent of members) contactsOf[agent]! += fanOut;
      contacts += members.length * fanOut;
      if (index > 0) across += fanOut * expectedAcross(members, homes);
    }
  }
  return {
    contactsPerAgent: contacts / agents,
    contactsMax: contactsOf.reduce((most, each) => Math.max(most, each), 0),
    crossGroupShare: across / contacts,
  };
};

/** For each agent, the group of level 0 that it belongs to, here called its home. */
const homesOf = (level: Level, agents: number): Uint32Array => {
  const homes = new Uint32Array(agents);
  for (let group = 0; group < groupCountOf(level); group++) {
    for (const agent of membersOf(level, group)) homes[agent] = group;
  }
  return homes;
};

/** The expected number of contacts between different groups of level 0, if each member contacts a random other one. */
const expectedAcross = (members: readonly AgentNumber[], homes: Uint32Array): number => {
  const perHome = new Map<number, number>();
  for (const agent of members) {
    const home = homes[agent]!;
    perHome.set(home, (perHome.get(home) ?? 0) + 1);
  }
  let across = 0;
  for (const count of perHome.values()) {
    across += (count * (members.length - count)) / (members.length - 1);
  }
  return across;
};
