/**
 * Draws the random peers that the agents of a swarm contact. The bulk engine and the message engine draw them in the
 * same order, so they play the same contacts.
 *
 * Each round has its own random stream, derived from the seed and the round. In each group, `fanOut` times over, every
 * member draws one peer, whether it is silent or not. The higher levels follow, each in the order of its members. An
 * agent that is alone in its group draws nothing.
 *
 * The generator is xorshift32 (Marsaglia, 2003), with one word of state and three shifts. It gives the same mean number
 * of rounds, within the standard error, as a hash of (seed, round, agent, slot), which costs twice as much in the inner
 * loop. Its seeds must be scrambled, because similar ones give correlated streams.
 */
import type { Overlay } from '#contracts/hierarchy.ts';
import type { AgentNumber } from '#contracts/swarm.ts';

/** Mixes 32 bits so that each depends on all (the finalizer of MurmurHash3, Appleby). */
const scramble = (word: number): number => {
  let mixed = word >>> 0;
  mixed = Math.imul(mixed ^ (mixed >>> 16), 0x85eb_ca6b);
  mixed = Math.imul(mixed ^ (mixed >>> 13), 0xc2b2_ae35);
  return (mixed ^ (mixed >>> 16)) >>> 0;
};

/** The state with which a round's stream begins: a 32-bit integer, never 0. */
export const streamOf = (seed: number, round: number): number =>
  scramble(scramble(seed) ^ Math.imul(round + 1, 0x9e37_79b9)) || 1;

/** The next state of xorshift32. It is a signed integer, as JavaScript's shifts leave it. */
export const nextWord = (state: number): number => {
  let word = state;
  word ^= word << 13;
  word ^= word >>> 17;
  return word ^ (word << 5);
};

/**
 * Chooses one of the `others` other indexes for the agent at index `place`. No draw is rejected, and among a million
 * indexes none is likelier than another by more than one part in four thousand. The agent's own index is skipped by
 * using the sign of a difference. A branch would be unpredictable for the processor, and cost as much as all the rest
 * of a contact (5.3 ns instead of 2.2).
 */
export const peerAt = (word: number, place: number, others: number): number => {
  const drawn = ((word >>> 0) * (others / 2 ** 32)) | 0; // Math.floor is 50 % slower.
  return drawn + 1 - ((drawn - place) >>> 31);
};

/** The overlay of a flat swarm, in which all agents are one group. */
export const flatOverlay = (agents: number): Overlay => ({
  agents,
  levels: [{ members: undefined, groupStarts: Uint32Array.of(0, agents) }],
});

/** The inputs of the draws: the groups, the contacts that an agent makes in each of its levels, and the seed. */
export interface Drawing {
  readonly overlay: Overlay;
  readonly fanOut: number;
  readonly seed: number;
}

/** All contacts of a round, in the order of their draws. The bulk engine plays the same contacts in an inlined loop. */
export function* contactsOf(
  { overlay, fanOut, seed }: Drawing,
  round: number,
): Generator<readonly [from: AgentNumber, to: AgentNumber]> {
  let word = streamOf(seed, round);
  for (const { members, groupStarts } of overlay.levels) {
    for (let group = 0; group + 1 < groupStarts.length; group++) {
      const [start, end] = [groupStarts[group]!, groupStarts[group + 1]!];
      const others = end - start - 1;
      if (others < 1) continue; // An agent that is alone has no peer to draw.
      for (let slot = 0; slot < fanOut; slot++) {
        for (let at = start; at < end; at++) {
          word = nextWord(word);
          const to = start + peerAt(word, at - start, others);
          yield members ? [members[at]!, members[to]!] : [at, to];
        }
      }
    }
  }
}

/**
 * Chooses `count` agents other than `spared`, in ascending order (Knuth, selection sampling), for example the silent or
 * Byzantine ones. It uses its own stream of the seed, apart from those of the rounds.
 */
export const chosenAgents = (
  agents: number,
  count: number,
  seed: number,
  spared: AgentNumber = 0,
): Uint32Array => {
  const chosen = new Uint32Array(Math.min(count, agents - 1));
  let word = streamOf(seed, -1);
  let found = 0;
  let left = agents - 1;
  for (let agent = 0; found < chosen.length; agent++) {
    if (agent === spared) continue;
    word = nextWord(word);
    if ((word >>> 0) * left < (chosen.length - found) * 2 ** 32) chosen[found++] = agent;
    left--;
  }
  return chosen;
};
