/** Reports the metrics and events that are known only at the end of a gossip run of `npm run swarm`. */
import { reportBrokenLaw } from '#reference/swarm/telemetry/reports.ts';
import type { SwarmTelemetry } from '#reference/swarm/telemetry/signals.ts';
import type { Plan } from '../plan.ts';
import type { SwarmPlayed } from '../play.ts';
import { explain, type SwarmVerdict } from '../verdict.ts';

const LAW_OF: { readonly [Name in SwarmVerdict]?: string } = {
  split: 'agreement',
  felled: 'validity',
};

export const reportResult = (
  telemetry: SwarmTelemetry,
  plan: Plan,
  played: SwarmPlayed,
  verdict: SwarmVerdict,
): void => {
  const { correct, informed, expected, decision, rounds } = played;
  telemetry.gauge('swarm_agents', correct, 'correct');
  telemetry.gauge('swarm_agents', plan.liars, 'faulty');
  telemetry.gauge('swarm_informed_ratio', informed / correct);
  if (expected) telemetry.gauge('swarm_expected_rounds', expected.length);
  if (decision) {
    const { asked, made } = decision.checks;
    telemetry.gauge('swarm_accepted_states', decision.accepted.size);
    telemetry.gauge('swarm_equivocators', decision.evidence.length);
    telemetry.count('swarm_signature_checks_total', made, 'computed');
    telemetry.count('swarm_signature_checks_total', asked - made, 'cached');
  }
  const law = LAW_OF[verdict];
  if (law !== undefined) reportBrokenLaw(telemetry, law, explain(plan, played, verdict)[0]!);
  if (verdict === 'converged') telemetry.event('swarm.converged', { round: rounds.length });
};
