/**
 * Runs a whole swarm for lab 12 (swarm consensus). Its correct agents use the learner's functions, and some agents are
 * faulty.
 */
import type { Lie } from '#contracts/swarm.ts';
import { quorumOf } from '#reference/layers/swarm/quorum.ts';
import { runMessages } from '#reference/swarm/engines/message-engine.ts';
import type { SwarmRun } from '#reference/swarm/engines/run.ts';
import type { Memory } from '../given.ts';
import { holdingOf } from '../acceptance.ts';
import type { AgentRules } from '../parts.ts';

/** The number of agents that each one contacts in a round. */
const FAN_OUT = 3;

export interface Setting {
  readonly agents: number;
  readonly liars: number;
  readonly lie: Extract<Lie, 'silent' | 'equivocate'>;
  readonly seed: number;
  readonly roundsMax: number;
  /** Agents that vote for all. By default everybody votes. */
  readonly committee?: readonly number[];
}

/** The largest number of rounds that a check runs a swarm for. */
export const ROUNDS_MAX = 25;
export const SEED_MAX = 2 ** 31;

/** A swarm with f faulty agents. */
export const settingOf = (lie: Setting['lie'], agents: number, seed: number): Setting => ({
  agents,
  liars: quorumOf(agents).faultsMax,
  lie,
  seed,
  roundsMax: ROUNDS_MAX,
});

export const settingText = ({ agents, liars, lie }: Setting): string =>
  `${agents} agents, of which ${liars} ${lie === 'silent' ? `${liars === 1 ? 'has' : 'have'} crashed` : 'equivocate'}`;

/** Plays a swarm. Without rules, its agents are those of the reference. */
export const playSwarm = (
  { agents, liars, lie, seed, roundsMax, committee }: Setting,
  rules?: AgentRules,
  heard?: (agent: number, memory: Memory, accepted: string | undefined) => void,
): SwarmRun => {
  // The writer has number 0. It never crashes, because then nothing would be written.
  const first = lie === 'equivocate' ? 0 : 1;
  const lying = Array.from({ length: liars }, (_, index) => first + index);
  return runMessages({
    agents,
    fanOut: FAN_OUT,
    seed,
    roundsMax,
    ...(committee ? { rule: 'committee', committee } : { rule: 'relayed-votes' }),
    ...(liars > 0 && { adversary: { lie, liars: lying, valueSeed: seed } }),
    ...(rules && {
      holding: (seat, proposal) =>
        holdingOf({
          ...rules,
          accepts(memory, votesMin) {
            const accepted = rules.accepts(memory, votesMin);
            heard?.(seat.number, memory, accepted);
            return accepted;
          },
        })(seat, proposal),
    }),
  });
};

/** What a run costs. */
export const costOf = ({ rounds }: Pick<SwarmRun, 'rounds'>, agents: number) => ({
  rounds: rounds.length,
  bytes: Math.round(rounds.reduce((sum, { bytes }) => sum + bytes, 0) / agents),
});
export type Cost = ReturnType<typeof costOf>;

export const costText = ({ rounds, bytes }: Cost): string =>
  `${rounds} rounds and ${bytes.toLocaleString('en').replaceAll(',', ' ')} bytes per agent`;
