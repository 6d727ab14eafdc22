/**
 * Spreads one state from agent 0 through a swarm with network delays (a "world"), by push-pull gossip in virtual time.
 *
 * All agents begin a round at a fixed interval, without waiting for answers. A request carries the state if its sender
 * holds it when the request leaves. An answer carries the state if its sender holds it when the request arrives.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { nextWord, peerAt, streamOf } from '../engines/draws.ts';
import { createEventQueue } from './event-queue.ts';
import type { Members } from './members.ts';
import { createNearPeers, type PeerChoice } from './peers.ts';
import { fractionOf, seedFor, type SwarmWorld } from './worlds.ts';

/** The time from one round to the next. */
export const INTERVAL_MS = 50;
/** Agents that learn success rates have gossiped for this long when the state is written, at time 0. */
export const WARM_UP_MS = 2_000;
/** A run ends if no agent has received the state for this long. */
export const QUIET_MS = 3_000;
/** An agent waits this many round trips for an answer. */
const TIMEOUT_ROUND_TRIPS = 2;

export interface SpreadOptions {
  readonly world: SwarmWorld;
  readonly members: Members;
  readonly fanOut: number;
  readonly peers: PeerChoice;
  readonly learning: boolean;
  /**
   * An agent makes `fanOut` contacts in each of its groups. By default, all agents are one group. With groups, `peers`
   * must be `uniform`.
   */
  readonly groups?: readonly (readonly AgentNumber[])[] | undefined;
  readonly seed: number;
}

/** The swarm at the end of a round. */
export interface Moment {
  readonly timeMs: number;
  readonly present: number;
  /** The present agents that hold the state. */
  readonly informed: number;
  /** The informed share of the present agents in each area; null if no agent is present there. */
  readonly shares: readonly (number | null)[];
}

/** The contacts from time 0 on. */
export interface ContactCounts {
  contacts: number;
  unanswered: number;
  betweenAreas: number;
}

export interface Spread {
  /**
   * Plays the run, and yields once for each round. The moments begin with time 0; a round of the warm-up yields
   * undefined. The run ends when the churn is over and all present agents hold the state, or after QUIET_MS.
   */
  play(): Generator<Moment | undefined>;
  /** For each agent, the time at which it received the state; Infinity if it has not. */
  readonly receivedMs: Float64Array;
  readonly traffic: Readonly<ContactCounts>;
}

/** Prepares a run. The same options give the same run. */
export const createSpread = (options: SpreadOptions): Spread => {
  const { world, members, fanOut, peers, seed } = options;
  const receivedMs = new Float64Array(world.agents).fill(Infinity);
  const groups = options.groups ?? [[...receivedMs.keys()]];
  const near = peers === 'uniform' ? undefined : createNearPeers(world, fanOut);
  // Without faults, every rate stays at 1.
  const learner = options.learning && members.hasFaults ? near : undefined;
  const startMs = learner ? -WARM_UP_MS : 0;
  const events = createEventQueue(startMs);
  const traffic: ContactCounts = { contacts: 0, unanswered: 0, betweenAreas: 0 };
  let lastReceivedMs = 0;
  let word = 0;

  const draw = (): number => (word = nextWord(word));
  const holds = (agent: AgentNumber): boolean => receivedMs[agent] !== Infinity;

  const receive = (agent: AgentNumber, nowMs: number): void => {
    if (!holds(agent)) receivedMs[agent] = lastReceivedMs = nowMs;
  };

  const isDelivered = (from: AgentNumber, to: AgentNumber, arrivalMs: number): boolean =>
    fractionOf(draw()) < members.deliveryChance(from, to) && members.isPresent(to, arrivalMs);

  const contact = (from: AgentNumber, to: AgentNumber, isNear: boolean, nowMs: number): void => {
    const delayMs = world.delayMs(from, to);
    const [thereMs, backMs] = [nowMs + delayMs, nowMs + 2 * delayMs];
    const arrives = isDelivered(from, to, thereMs);
    const isAnswered = arrives && isDelivered(to, from, backMs);
    if (isNear && learner) {
      const knownMs = isAnswered ? backMs : nowMs + TIMEOUT_ROUND_TRIPS * 2 * delayMs;
      events.at(knownMs, () => learner.record(from, to, isAnswered, knownMs));
    }
    if (nowMs < 0) return;
    traffic.contacts++;
    if (!isAnswered) traffic.unanswered++;
    if (world.areaOf(from) !== world.areaOf(to)) traffic.betweenAreas++;
    if (holds(from)) {
      if (arrives && !holds(to)) events.at(thereMs, () => receive(to, thereMs));
    } else if (isAnswered) {
      events.at(thereMs, () => {
        if (holds(to)) events.at(backMs, () => receive(from, backMs));
      });
    }
  };

  const playRound = (nowMs: number): void => {
    const round = nowMs / INTERVAL_MS;
    word = streamOf(seedFor('rounds', seed), round);
    for (const group of groups) {
      if (group.length < 2) continue;
      for (const [place, from] of group.entries()) {
        if (!members.isPresent(from, nowMs)) continue;
        for (let slot = 0; slot < fanOut; slot++) {
          const isNear = peers === 'mixed' ? (from + round + slot) % 2 === 0 : peers === 'nearest';
          const to = isNear
            ? near!.choose(from, draw(), nowMs)
            : group[peerAt(draw(), place, group.length - 1)]!;
          contact(from, to, isNear, nowMs);
        }
      }
    }
    events.runUntil(nowMs + INTERVAL_MS);
  };

  return {
    receivedMs,
    traffic,
    *play() {
      for (let nowMs = startMs; nowMs < 0; nowMs += INTERVAL_MS) {
        playRound(nowMs);
        yield undefined;
      }
      receive(0, 0);
      for (let nowMs = 0; ; nowMs += INTERVAL_MS) {
        const moment = momentOf(options, holds, nowMs);
        yield moment;
        if (moment.informed === moment.present && nowMs >= members.lastChangeMs) return;
        if (nowMs >= Math.max(lastReceivedMs, members.lastChangeMs) + QUIET_MS) return;
        playRound(nowMs);
      }
    },
  };
};

const momentOf = (
  { world, members }: SpreadOptions,
  holds: (agent: AgentNumber) => boolean,
  timeMs: number,
): Moment => {
  const [present, informed] = [new Uint32Array(world.areas), new Uint32Array(world.areas)];
  for (let agent = 0; agent < world.agents; agent++) {
    if (!members.isPresent(agent, timeMs)) continue;
    present[world.areaOf(agent)]!++;
    if (holds(agent)) informed[world.areaOf(agent)]!++;
  }
  return {
    timeMs,
    present: present.reduce((sum, count) => sum + count),
    informed: informed.reduce((sum, count) => sum + count),
    shares: [...present].map((count, area) => (count === 0 ? null : informed[area]! / count)),
  };
};
