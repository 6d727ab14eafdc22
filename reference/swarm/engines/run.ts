/** The result of a run of the swarm's message engine, and the function that computes it from the agents. */
import type { Equivocation, QuorumCertificate, Standing, StateId } from '#contracts/swarm.ts';
import type { Drop } from '../agents/agent.ts';
import type { CheckCosts } from './checks.ts';
import type { MessageOptions } from './options.ts';
import type { MessageRound, Meter } from './meter.ts';
import type { SwarmStage } from './stage.ts';

export interface SwarmRun {
  readonly seed: number;
  readonly rounds: readonly MessageRound[];
  readonly correct: number;
  /** For each state, the number of correct agents that accepted it. */
  readonly accepted: ReadonlyMap<StateId, number>;
  /** The state that each agent reports at the end, by its number. A liar reports version 0. */
  readonly held: readonly Standing[];
  /** Whether no two correct agents accepted different states of one version. */
  readonly isSafe: boolean;
  /**
   * Whether all correct agents accepted the writer's proposal. It is false if the writer is Byzantine, because liveness
   * is not promised then.
   */
  readonly isLive: boolean;
  /** One proof for each agent that equivocated, sorted by the agent's number. */
  readonly evidence: readonly Equivocation[];
  /** The quorum certificate of the first correct agent that has one. Anybody with the public keys can verify it. */
  readonly certificate: QuorumCertificate | undefined;
  /** The number of messages that correct agents ignored, for each reason. */
  readonly drops: ReadonlyMap<Drop, number>;
  readonly checks: CheckCosts;
  readonly traceHash: string;
}

/** Computes the result from the correct agents when a run is over. */
export const summarize = (
  { seed }: MessageOptions,
  { everybody, correct, proposal, checks, drops, start }: SwarmStage,
  rounds: readonly MessageRound[],
  meter: Pick<Meter, 'traceHash'>,
): SwarmRun => {
  const accepted = new Map<StateId, number>();
  const versions = new Map<number, Set<StateId>>();
  const evidence = new Map<number, Equivocation>();
  let certificate: QuorumCertificate | undefined;
  for (const agent of correct.values()) {
    const { version, id } = agent.held();
    certificate ??= agent.acceptance.certificate();
    for (const each of agent.acceptance.evidence()) {
      if (!evidence.has(each.by)) evidence.set(each.by, each);
    }
    if (version === start.version) continue;
    accepted.set(id, (accepted.get(id) ?? 0) + 1);
    versions.getOrInsertComputed(version, () => new Set()).add(id);
  }
  return {
    seed,
    rounds,
    correct: correct.size,
    accepted,
    held: everybody.map((agent) => agent.held()),
    isSafe: [...versions.values()].every((ids) => ids.size === 1),
    isLive: proposal !== undefined && accepted.get(proposal.state.id) === correct.size,
    evidence: [...evidence.values()].sort((left, right) => left.by - right.by),
    certificate,
    drops,
    checks: checks.costs(),
    traceHash: meter.traceHash(),
  };
};
