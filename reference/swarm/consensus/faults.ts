/**
 * Describes and draws the faults of a consensus run in the swarm: which agents are Byzantine ("liars"), and which
 * losses, delays, partitions and crashes happen before `calmRound`. The details are drawn from the seed.
 */
import { LIES, type AgentNumber } from '#contracts/swarm.ts';
import { nextWord, streamOf } from '../engines/draws.ts';
import type { Bounds } from './catalog.ts';

export const ALGORITHM_LIES = [...LIES, 'tamper'] as const;
export type AlgorithmLie = (typeof ALGORITHM_LIES)[number];

export interface Liar {
  readonly agent: AgentNumber;
  readonly lie: AlgorithmLie;
}

/** From round `from` to the start of round `until`, no message passes between `apart` and the other agents. */
export interface Partition {
  readonly from: number;
  readonly until: number;
  readonly apart: readonly AgentNumber[];
}

/** The agent loses its memory at the start of round `from`, and starts from its disk in round `until`. */
export interface Crash {
  readonly agent: AgentNumber;
  readonly from: number;
  readonly until: number;
}

export interface Disturbances {
  /** The share of messages that are lost. */
  readonly loss: number;
  /** A message is late by up to this many rounds. */
  readonly delayRounds: number;
  readonly partitions: readonly Partition[];
  readonly crashes: readonly Crash[];
  /**
   * If true, the messages in flight are lost when the first agent decides, and that agent is cut off until `calmRound`.
   */
  readonly isolates: boolean;
  /** From this round on, all agents run and every new message arrives. */
  readonly calmRound: number;
}

export interface Faults extends Disturbances {
  readonly liars: readonly Liar[];
  /** The correct agents to whom `equivocate` shows its second request. By default, every second one. */
  readonly shownSecond?: readonly AgentNumber[];
  /** Correct agents whose messages are always `SLOW_ROUNDS` late. */
  readonly slow: readonly AgentNumber[];
}

/** With the default time-out, this delay is short enough that no algorithm replaces the leader. */
export const SLOW_ROUNDS = 2;

/** Returns numbers from 0 to below 1. Each purpose has its own stream, so a new fault does not change other draws. */
export const chanceOf = (
  seed: number,
  purpose: 'faults' | 'network' | 'agents',
): (() => number) => {
  let word = streamOf(seed, ['faults', 'network', 'agents'].indexOf(purpose));
  return () => ((word = nextWord(word)) >>> 0) / 2 ** 32;
};

/**
 * Places Byzantine agents at equal distances, so that few of them lead one after another. Silent ones are followers.
 * Every other attack needs a leader, so agent 0 is then Byzantine.
 */
export const spreadLiars = (agents: number, count: number, lie: AlgorithmLie): Liar[] =>
  Array.from({ length: count }, (_, index) => ({
    agent:
      lie === 'silent'
        ? Math.floor(((index + 1) * agents) / (count + 1))
        : Math.floor((index * agents) / count),
    lie,
  }));

/** How many disturbances a run has. */
export interface DisturbanceCounts extends Omit<Disturbances, 'partitions' | 'crashes'> {
  readonly partitions: number;
  readonly crashes: number;
}

const PARTITION_ROUNDS_MAX = 100;
const CRASH_ROUNDS_MAX = 20;

/** Draws the times and the agents of partitions and crashes. */
export const drawDisturbances = (
  agents: number,
  counts: DisturbanceCounts,
  chance: () => number,
): Disturbances => {
  const { loss, delayRounds, isolates, calmRound } = counts;
  // Small numbers are more likely, because a fault after the decision shows nothing.
  const someRounds = (below: number): number => Math.floor(below ** chance());
  const somePeriod = (roundsMax: number): { readonly from: number; readonly until: number } => {
    const from = someRounds(calmRound);
    return { from, until: Math.min(calmRound, from + someRounds(roundsMax)) };
  };
  const someAgents = (): AgentNumber[] => {
    const apart = [...Array(agents).keys()].filter(() => chance() < 0.5);
    return apart.length % agents === 0 ? someAgents() : apart;
  };
  return {
    loss,
    delayRounds,
    isolates,
    calmRound,
    partitions: Array.from({ length: counts.partitions }, () => ({
      ...somePeriod(PARTITION_ROUNDS_MAX),
      apart: someAgents(),
    })),
    crashes: Array.from({ length: counts.crashes }, () => ({
      ...somePeriod(CRASH_ROUNDS_MAX),
      agent: Math.floor(chance() * agents),
    })),
  };
};

/** A mixture ends its faults after several time-outs, so that they hit several views. */
export const MIXTURE_CALM_ROUND = 300;

/**
 * Draws faults of all kinds, with at most as many liars as the algorithm promises to survive. If `tampers`, there are
 * exactly that many, and they all tamper.
 */
export const drawMixture = (
  agents: number,
  bounds: Bounds,
  seed: number,
  tampers = false,
): Faults => {
  const chance = chanceOf(seed, 'faults');
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(chance() * items.length)]!;
  const everybody = [...Array(agents).keys()];
  const counts: DisturbanceCounts = {
    loss: pick([0, 0, 0.02, 0.1, 0.3]),
    delayRounds: pick([0, 0, 1, 3, 12]),
    partitions: pick([0, 1, 3, 10]),
    crashes: pick([0, 1, 3, 10]),
    isolates: pick([false, true]),
    calmRound: MIXTURE_CALM_ROUND,
  };
  const lie = bounds.liarsMax > 0 ? pick([...LIES, 'equivocate', 'equivocate'] as const) : 'silent';
  const most = lie === 'silent' ? bounds.silentMax : bounds.liarsMax;
  const count = pick([0, Math.floor(chance() * (most + 1)), most, most]);
  const liars = new Set<AgentNumber>();
  // The first agents lead first, so they are more likely to be liars.
  while (liars.size < (tampers ? bounds.liarsMax : count))
    liars.add(Math.floor(agents * chance() ** 2));
  const secondShare = pick([0, 0.5, 0.5]);
  return {
    ...drawDisturbances(agents, counts, chance),
    liars: [...liars]
      .sort((a, b) => a - b)
      .map((agent) => ({ agent, lie: tampers ? 'tamper' : lie })),
    shownSecond: everybody.filter((agent) => !liars.has(agent) && chance() < secondShare),
    slow: [],
  };
};
