/**
 * Gives the kit typed access to the learner's functions of lab 12 (swarm consensus). A call throws a TypeError if the
 * function returns a value of the wrong type.
 */
import type { Parts } from '#checkpoint';
import { calling, type Returns } from '../harness/checks/calling.ts';
import type { AgentNumber, Memory, StateId, Vote } from './given.ts';

const isState: Returns = (value) => value === undefined || typeof value === 'string';
const isVote: Returns = (value) =>
  typeof value === 'object' && value !== null && 'voter' in value && 'state' in value;
const isVotes: Returns = (value) => Array.isArray(value) && value.every(isVote);

/** What an agent does with its memory. */
export interface AgentRules {
  readonly votesMin: (members: number) => number;
  readonly vouch: (memory: Memory) => StateId | undefined;
  readonly accepts: (memory: Memory, votesMin: number) => StateId | undefined;
  readonly tells: (memory: Memory, self: AgentNumber) => readonly Vote[];
}

interface Functions extends AgentRules {
  readonly convinces: (state: StateId, votes: readonly Vote[], members: number) => boolean;
  readonly committee: (agents: number, liarsMax: number) => number;
}

/**
 * Returns the learner's functions. Each is looked up only when it is called, so a check needs only those that it tests.
 */
export const functionsOf = (parts: Parts): Functions => {
  // -0 is refused here, because in the grader it would be shown as 0. Neither is ever right.
  const isNumber: Returns = (value) => Number.isSafeInteger(value) && !Object.is(value, -0);
  const isYesOrNo: Returns = (value) => typeof value === 'boolean';
  const state = 'the id of a state, or undefined';
  return {
    votesMin: calling(parts, ['quorum', 'votesMin'], isNumber, 'a whole number from 1'),
    convinces: calling(parts, ['quorum', 'convinces'], isYesOrNo, 'true or false'),
    committee: calling(parts, ['quorum', 'committee'], isNumber, 'a whole number from 1'),
    vouch: calling(parts, ['agent', 'vouch'], isState, state),
    accepts: calling(parts, ['agent', 'accepts'], isState, state),
    tells: calling(parts, ['agent', 'tells'], isVotes, 'a list of votes'),
  };
};

/** Returns the result of the learner's `votesMin`, even if it is not a whole number. */
export const unroundedQuorum = (parts: Parts, members: number): number =>
  Number((parts['quorum']!['votesMin'] as (members: number) => unknown)(members));
