/** Given in lab 13 (hierarchical swarm): the types, and ranks for your own tests. The lab page explains them. */
import { streamOf } from '#reference/swarm/engines/draws.ts';

/** The members of a group. Agents are numbers: 0, 1, 2 and so on, up to 999 999. */
export type Group = readonly number[];

/** A random whole number below 2 ** 32 for each agent. The seed determines it. */
export type Rank = (agent: number) => number;

/** The ranks that the checks use with this seed. */
export const rankBy =
  (seed: number): Rank =>
  (agent) =>
    streamOf(seed, agent) >>> 0;

export interface Design {
  /** The largest number of members in a group of the lowest level. */
  readonly size: number;
  /** The number of super-peers of each group. */
  readonly ambassadors: number;
}

type Answer<Question, Value> = Value | ((question: Question) => Value);

/** A group of question 13.8. */
export type Letter = 'a' | 'b' | 'c' | 'd' | 'e';

export interface Swarm {
  /** The five agents of each group. */
  readonly groups: { readonly [letter in Letter]: Group };
  /** The two super-peers of each group. Together they are the group at the top. */
  readonly ambassadors: { readonly [letter in Letter]: Group };
  /** The agents that have crashed. */
  readonly silent: Group;
  /** `first` and `second` are the agents at which the two updates begin. */
  readonly first: number;
  readonly second: number;
}

/** The answer to question 13.8: for each of the two updates, the groups in which nobody ever gets it. */
export type Trace = Answer<
  Swarm,
  { readonly first: readonly Letter[]; readonly second: readonly Letter[] }
>;
