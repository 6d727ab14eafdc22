/**
 * Chooses near peers for the agents of a swarm with network delays, and tracks the success rates that the agents learn
 * about them.
 *
 * An agent keeps rates only for its near peers. It contacts any other agent too rarely to learn something about it.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { fractionOf, type SwarmWorld } from './worlds.ts';

/**
 * - uniform: each contact goes to any agent, with the same chance.
 * - mixed: every second contact goes to a near peer (compare Kempe, Kleinberg and Demers, "Spatial gossip", 2004).
 * - nearest: each contact goes to a near peer. The state may never leave a cluster of agents.
 */
export const PEER_CHOICES = ['uniform', 'mixed', 'nearest'] as const;
export type PeerChoice = (typeof PEER_CHOICES)[number];

export interface NearPeers {
  /** Draws one of the `2 * fanOut` nearest peers that are not paused. If all are paused, it ignores the pauses. */
  choose(agent: AgentNumber, word: number, nowMs: number): AgentNumber;
  /** Updates the success rate of a peer that `choose` returned. */
  record(agent: AgentNumber, peer: AgentNumber, hasAnswered: boolean, nowMs: number): void;
}

/** The weight of the newest contact in a success rate. Old contacts fade, so a peer can recover. */
export const NEWEST_WEIGHT = 0.25;
/** If a peer does not answer and its rate is below this, the peer is paused. */
export const SUCCESS_MIN = 0.7;
/** After this time, a paused peer is tried again: it may have returned. */
export const PAUSE_MS = 1_000;

/** Each agent knows its `4 * fanOut` nearest peers. Every success rate begins at 1. */
export const createNearPeers = (
  world: Pick<SwarmWorld, 'agents' | 'nearest'>,
  fanOut: number,
): NearPeers => {
  const [usedMax, knownMax] = [2 * fanOut, 4 * fanOut];
  const known = Array.from({ length: world.agents }, (_, agent) => world.nearest(agent, knownMax));
  const rates = new Float32Array(world.agents * knownMax).fill(1);
  const pausedUntilMs = new Float32Array(world.agents * knownMax).fill(-Infinity);
  const used = new Uint32Array(usedMax);
  return {
    choose(agent, word, nowMs) {
      const peers = known[agent]!;
      let count = 0;
      for (let rank = 0; rank < peers.length && count < usedMax; rank++) {
        if (pausedUntilMs[agent * knownMax + rank]! <= nowMs) used[count++] = peers[rank]!;
      }
      if (count > 0) return used[Math.floor(fractionOf(word) * count)]!;
      return peers[Math.floor(fractionOf(word) * Math.min(usedMax, peers.length))]!;
    },
    record(agent, peer, hasAnswered, nowMs) {
      const at = agent * knownMax + known[agent]!.indexOf(peer);
      rates[at]! += NEWEST_WEIGHT * (Number(hasAnswered) - rates[at]!);
      if (!hasAnswered && rates[at]! < SUCCESS_MIN) pausedUntilMs[at] = nowMs + PAUSE_MS;
    },
  };
};
