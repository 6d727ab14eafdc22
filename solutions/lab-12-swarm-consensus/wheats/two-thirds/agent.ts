/** Votes once, and returns nothing after that. Relays its own vote first. */
import type { AgentNumber, Memory, StateId, Vote } from '#given/lab-12-swarm-consensus';

const votesFor = ({ votes }: Memory, id: StateId): readonly Vote[] =>
  votes.filter(({ state }) => state === id);

export const vouch = (memory: Memory): StateId | undefined => {
  const [first] = memory.states;
  return memory.vouched === undefined ? first : undefined;
};

export const accepts = (memory: Memory, votesMin: number): StateId | undefined => {
  for (const id of memory.states) if (votesFor(memory, id).length >= votesMin) return id;
  return undefined;
};

export const tells = (memory: Memory, self: AgentNumber): readonly Vote[] => {
  const own = memory.votes.filter(({ voter }) => voter === self);
  const others = memory.states.flatMap((id) =>
    votesFor(memory, id).filter(({ voter }) => voter !== self),
  );
  return [...own, ...others];
};
