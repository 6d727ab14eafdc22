/** States as the checks show them: two ids of eight digits, in either order, and the votes for each. */
import { counted } from '#labs/harness/context/layout.ts';
import type { Random } from '#reference/sim/random.ts';
import type { Memory, StateId } from '../given.ts';

const drawId = (random: Random): string => Buffer.from(random.bytes(4)).toString('hex');

/** Two different ids. Either may be the smaller one. */
export const drawStates = (random: Random): readonly [string, string] => {
  for (;;) {
    const [one, other] = [drawId(random), drawId(random)];
    if (one !== other) return [one, other];
  }
};

/** For each state that an agent has heard of, the number of votes in its memory. */
export type VotesByState = readonly (readonly [state: StateId, votes: number])[];

export const votesByState = ({ states, votes }: Memory): VotesByState =>
  states.map((id) => [id, votes.filter(({ state }) => state === id).length]);

/** `7 votes for 3ba8bef2, 1 vote for ac950d3a`, with the first digits of each hash. */
export const votesText = (tally: VotesByState): string =>
  tally.map(([id, votes]) => `${counted(votes, 'vote')} for ${short(id)}`).join(', ');

/** The first digits of a hash. */
export const short = (id: string): string => id.slice(0, 8);
