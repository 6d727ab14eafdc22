/** Reports the telemetry that several engines of the swarm share: rounds, levels and violated properties ("laws"). */
import type { SwarmTelemetry } from './signals.ts';

/** Who plays a round: the committee, or all agents. */
export type Phase = 'committee' | 'swarm';

interface Round {
  readonly round: number;
  readonly informed: number;
  readonly bytes: number;
  /** The contacts of the round. It is missing if the algorithm has no contacts. */
  readonly contacts?: number;
}

/** Returns the function that reports each round of one phase at its end. */
export const roundReporter = (
  telemetry: SwarmTelemetry,
  phase: Phase,
  correct: number,
): ((round: Round) => void) => {
  let informedMax = 0;
  return ({ round, informed, bytes, contacts }) => {
    telemetry.count('swarm_rounds_total', 1, phase);
    telemetry.count('swarm_sent_bytes_total', bytes, phase);
    if (contacts !== undefined) telemetry.count('swarm_contacts_total', contacts, phase);
    if (phase === 'swarm' && informed > informedMax) {
      telemetry.measure('swarm_agent_wait_rounds', round, informed - informedMax);
      informedMax = informed;
    }
    telemetry.event('swarm.round.completed', { phase, round, informed, correct });
  };
};

/** Starts the span of one level of a hierarchy. */
export const levelSpan = (telemetry: SwarmTelemetry, level: number): (() => void) =>
  telemetry.span(level === 0 ? 'swarm.level.groups' : 'swarm.level.ambassadors', {
    level: String(level),
  });

export const reportBrokenLaw = (telemetry: SwarmTelemetry, law: string, detail: string): void => {
  telemetry.count('swarm_laws_broken_total', 1, law);
  telemetry.event('swarm.law.broken', { law, detail });
};
