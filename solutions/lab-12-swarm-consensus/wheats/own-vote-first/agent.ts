/** Relies on what holds in every swarm: a member votes for its first state at once, so its own vote comes first. */
import type { AgentNumber, Memory, StateId, Vote } from '#given/lab-12-swarm-consensus';

export const vouch = ({ states, votes }: Memory): StateId | undefined =>
  votes.length === 0 ? states.at(-1) : undefined;

export const accepts = (
  { states, votes, vouched }: Memory,
  votesMin: number,
): StateId | undefined =>
  [vouched ?? states[0], states[1]].find(
    (id) => votes.filter(({ state }) => state === id).length >= votesMin,
  );

export const tells = ({ votes, vouched }: Memory, self: AgentNumber): readonly Vote[] =>
  vouched === undefined ? votes : [...votes.slice(1), { voter: self, state: vouched }];
