/** Follows the third hints word for word. */
import type { Memory, StateId, Vote } from '#given/lab-12-swarm-consensus';

// If the agent has voted, return the same state again. If not, return a state that it has received, or undefined if
// there is none.
export const vouch = (memory: Memory): StateId | undefined => {
  if (memory.vouched !== undefined) return memory.vouched;
  return memory.states.at(-1);
};

// For each state, count its votes. Return a state that has at least votesMin of them, and undefined if there is none.
// Count the votes for each state separately, also those of agents that voted for both. Decide on the state that has
// at least votesMin votes, and go on relaying all votes.
export const accepts = (memory: Memory, votesMin: number): StateId | undefined => {
  for (const state of memory.states) {
    if (memory.votes.filter((vote) => vote.state === state).length >= votesMin) return state;
  }
  return undefined;
};

// Return all votes in the memory, not only the one of this agent, and not only the newest ones.
export const tells = (memory: Memory): readonly Vote[] => memory.votes;
