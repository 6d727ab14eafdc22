/** Counts in a Map. Relays the newest votes first. */
import type { Memory, StateId, Vote } from '#given/lab-12-swarm-consensus';

/** Takes the smaller id, if it has received two states before it votes. */
export function vouch({ vouched, states }: Memory): StateId | undefined {
  if (vouched !== undefined) return vouched;
  return states.toSorted()[0];
}

export function accepts({ votes }: Memory, votesMin: number): StateId | undefined {
  const counts = new Map<StateId, number>();
  for (const { state } of votes) counts.set(state, (counts.get(state) ?? 0) + 1);
  for (const [state, count] of counts) if (count >= votesMin) return state;
  return undefined;
}

export function tells({ votes }: Memory): readonly Vote[] {
  return [...votes].reverse();
}
