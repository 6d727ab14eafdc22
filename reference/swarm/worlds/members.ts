/**
 * Draws the faults for a swarm run in a world (a model of network delays): which agents are silent or unreliable, and
 * when agents leave, return and join.
 */
import type { AgentNumber } from '#contracts/swarm.ts';
import { chosenAgents, streamOf } from '../engines/draws.ts';
import { fractionOf, seedFor } from './worlds.ts';

export interface MembersOptions {
  readonly agents: number;
  /** The number of silent agents. */
  readonly liars: number;
  /** The share of the correct agents that lose messages. */
  readonly unreliable: number;
  /** The share of the correct agents that leave, return or join. */
  readonly churn: number;
  readonly seed: number;
}

/** How many agents leave and stay away, leave and return, and join late. */
export interface Churn {
  readonly leave: number;
  readonly return: number;
  readonly join: number;
}

export interface Members {
  /** Whether any contact can stay without an answer. */
  readonly hasFaults: boolean;
  readonly churn: Churn;
  /** The time of the last change by churn, or 0. */
  readonly lastChangeMs: number;
  /** Whether an agent sends and receives at that time. A silent agent is never present. */
  isPresent(agent: AgentNumber, nowMs: number): boolean;
  /** The time that an agent has been present between 0 and `nowMs`. */
  presentMs(agent: AgentNumber, nowMs: number): number;
  /** The chance that a message between two present agents arrives. */
  deliveryChance(from: AgentNumber, to: AgentNumber): number;
}

/** An unreliable agent loses this share of the messages that it sends or should receive. */
export const UNRELIABLE_LOSS = 0.5;
/** Agents leave and join up to this time after the state is written. An agent that returns is away for up to this time. */
export const CHURN_MS = 400;

const CHANGES = ['return', 'join', 'leave'] as const;

/** Draws the faults from the seed. Agent 0 is the writer, and has no fault. */
export const createMembers = (options: MembersOptions): Members => {
  const { agents, liars, seed } = options;
  // Each agent is away during at most one span of time.
  const awayFromMs = new Float64Array(agents).fill(Infinity);
  const awayUntilMs = new Float64Array(agents).fill(Infinity);
  for (const agent of chosenAgents(agents, liars, seed)) awayFromMs[agent] = -Infinity;

  const correct = [...awayFromMs.keys()].filter((agent) => awayFromMs[agent] === Infinity);
  const drawn = (use: 'unreliable' | 'churn'): readonly AgentNumber[] => {
    const count = Math.round(options[use] * correct.length);
    return [...chosenAgents(correct.length, count, seedFor(use, seed))].map((at) => correct[at]!);
  };
  const [unreliable, changing] = [drawn('unreliable'), drawn('churn')];

  const delivery = new Float32Array(agents).fill(1);
  for (const agent of unreliable) delivery[agent] = 1 - UNRELIABLE_LOSS;

  const spanMs = (index: number): number =>
    Math.ceil(CHURN_MS * fractionOf(streamOf(seedFor('times', seed), index)));
  const churn = { leave: 0, return: 0, join: 0 };
  let lastChangeMs = 0;
  for (const [index, agent] of changing.entries()) {
    const change = CHANGES[index % CHANGES.length]!;
    const firstMs = spanMs(2 * index);
    const lastMs = change === 'return' ? firstMs + spanMs(2 * index + 1) : firstMs;
    awayFromMs[agent] = change === 'join' ? -Infinity : firstMs;
    awayUntilMs[agent] = change === 'leave' ? Infinity : lastMs;
    churn[change]++;
    lastChangeMs = Math.max(lastChangeMs, lastMs);
  }

  return {
    hasFaults: liars + unreliable.length + changing.length > 0,
    churn,
    lastChangeMs,
    isPresent: (agent, nowMs) => nowMs < awayFromMs[agent]! || nowMs >= awayUntilMs[agent]!,
    presentMs: (agent, nowMs) =>
      nowMs - Math.max(0, Math.min(nowMs, awayUntilMs[agent]!) - Math.max(0, awayFromMs[agent]!)),
    deliveryChance: (from, to) => delivery[from]! * delivery[to]!,
  };
};
