/** Given in lab 12 (swarm consensus): the types, and one helper. The lab page explains them. */
import type { AgentNumber } from '#contracts/swarm.ts';

export type { AgentNumber };

/** The hash of a state. */
export type StateId = string;

/** A vote. Its signature has been verified: `voter` has voted for `state`. */
export interface Vote {
  /** The number of the agent. The members are numbered from 0, and all other agents have larger numbers. */
  readonly voter: AgentNumber;
  readonly state: StateId;
}

/**
 * The states and votes that one agent has received for the next version. The object is frozen, so you cannot change it.
 */
export interface Memory {
  /** The states that the agent keeps: at most two, oldest first. Each has a correct hash and the writer's signature. */
  readonly states: readonly StateId[];
  /**
   * The votes in the order of their arrival, including this agent's own. Each is by a member and for one of `states`,
   * and none is there twice.
   */
  readonly votes: readonly Vote[];
  /** The state for which this agent has voted, if there is one. */
  readonly vouched?: StateId;
}

/**
 * `unsafeChance(agents, faulty, size)` is the chance that more than `(size - 1) / 3` members of a committee are
 * Byzantine. The committee is a random sample of `agents`, of which `faulty` are Byzantine.
 */
export { unsafeChance } from '#reference/swarm/sizing/committee.ts';

/** An answer, or a function that returns it. */
type Answer<Question extends readonly unknown[], Value> = Value | ((...question: Question) => Value);

/** One swarm of question 12.8. The writer is Byzantine, and has signed the states a and b. */
export interface Swarm {
  readonly name: string;
  readonly members: number;
  /** The size of a quorum. */
  readonly votesMin: number;
  /** The number of Byzantine members, which vote for both states. */
  readonly liars: number;
  /** The number of honest agents that received the state `a` first. */
  readonly a: number;
  /** The number of honest agents that received the state `b` first. */
  readonly b: number;
}

export const OUTCOMES = ['one', 'none', 'both'] as const;
/** How many of the two states get a quorum. */
export type Outcome = (typeof OUTCOMES)[number];

/** The answer to question 12.8: the outcome of each swarm, by its name. */
export type Trace = Answer<[swarms: readonly Swarm[]], { readonly [name: string]: Outcome }>;

/** The two agents that must decide on a state. Only the first one may get it from mallory. */
type Accepting = readonly [first: string, second: string];

/** The answer to question 12.9: steps such as `'show a ann'` and `'meet ann ben'`. */
export type Explain = Answer<
  [asked: { readonly a: Accepting; readonly b: Accepting }],
  readonly string[]
>;

/** One line of question 12.10: `from` relays the vote of `voter` for `state` to ann. */
export interface Heard {
  readonly line: number;
  readonly from: string;
  readonly voter: string;
  readonly state: string;
}

/** The answer to question 12.10: the agent that equivocates, and the two lines that prove it. */
export type Debug = Answer<
  [heard: readonly Heard[]],
  { readonly agent: string; readonly lines: readonly number[] }
>;
