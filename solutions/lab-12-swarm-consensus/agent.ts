/** An agent: it votes once, relays every vote, and counts the votes for each state separately. */
import type { AgentNumber, Memory, StateId, Vote } from '#given/lab-12-swarm-consensus';

export const vouch = ({ vouched, states }: Memory): StateId | undefined => vouched ?? states[0];

export const accepts = ({ states, votes }: Memory, votesMin: number): StateId | undefined =>
  states.find((id) => votes.filter(({ state }) => state === id).length >= votesMin);

export const tells = ({ votes }: Memory, _self: AgentNumber): readonly Vote[] => votes;
