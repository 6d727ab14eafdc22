/**
 * Layer 13, hierarchy: divides a swarm into groups, which super-peers connect. Names in the code call a super-peer an
 * _ambassador_.
 *
 * A hierarchy does not save rounds: it needs about twice as many. It reduces the traffic between groups. With groups of
 * 100 agents, about 1 contact in 100 crosses between groups for each super-peer that a group has.
 */
import type { AgentNumber } from './swarm.ts';

/** The default number of agents in a group. */
export const GROUP_SIZE_DEFAULT = 100;
/** Maximum number of levels, including level 0, which has all agents. */
export const LEVELS_MAX = 3;
/**
 * The default number of super-peers of a group. If 10 % of the agents have crashed and each group has one super-peer,
 * an update misses about a fifth of a large swarm. With five, it reaches almost every running agent.
 */
export const AMBASSADORS_DEFAULT = 5;

/**
 * The members of one level, listed group by group. In each level that it belongs to, an agent contacts only members of
 * its own group.
 */
export interface Level {
  /** The agents, in the order of their groups. Undefined means all agents, in the order of their numbers. */
  readonly members: Uint32Array | undefined;
  /** The index in `members` at which each group begins. The last element is the end of the last group. */
  readonly groupStarts: Uint32Array;
}

/** Defines which agents can contact each other. A flat swarm has one level with one group of all agents. */
export interface Overlay {
  readonly agents: number;
  /** Level 0 contains every agent. */
  readonly levels: readonly Level[];
}

/** The size of an overlay, and the seed that chooses its super-peers. */
export interface HierarchyOptions {
  readonly agents: number;
  readonly groupSize: number;
  /** The number of super-peers that each group has in the level above. */
  readonly ambassadors: number;
  readonly seed: number;
}

/** The traffic of an overlay. It does not depend on which agents have crashed. */
export interface Traffic {
  /** The average number of contacts that an agent makes in a round. */
  readonly contactsPerAgent: number;
  /**
   * The highest number of contacts that one agent makes in a round. An agent that is in every level makes that many.
   */
  readonly contactsMax: number;
  /** The expected share of all contacts that connect two different groups of level 0. */
  readonly crossGroupShare: number;
}

/** Layer 13: builds overlays and computes their traffic. The same options give the same overlay. */
export interface Hierarchy {
  /**
   * Builds an overlay. A group has `groupSize` agents with consecutive numbers. Its super-peers are the members with
   * the smallest hashes of `(seed, level, agent)`.
   */
  overlay(options: HierarchyOptions): Overlay;
  ambassadors(overlay: Overlay, level: number, group: number): readonly AgentNumber[];
  traffic(overlay: Overlay, fanOut: number): Traffic;
}

/** Makes layer 13. */
export type CreateHierarchy = () => Hierarchy;
