/**
 * Turns the events of a consensus run in the swarm into metrics, spans and telemetry events. An agent counts as
 * informed when it has decided.
 */
import type { ConsensusRun, RunEvent, RunOptions } from '../consensus/run.ts';
import { reportBrokenLaw, roundReporter } from './reports.ts';
import type { SwarmTelemetry } from './signals.ts';

export interface ConsensusReporter {
  observe(event: RunEvent): void;
  /** `run` is undefined if the run was stopped. */
  finish(run: ConsensusRun | undefined): void;
}

export const consensusReporter = (
  telemetry: SwarmTelemetry,
  { agents, faults }: RunOptions,
): ConsensusReporter => {
  const correct = agents - faults.liars.length;
  const report = roundReporter(telemetry, 'swarm', correct);
  const values = new Set<string>();
  let [informed, bytes] = [0, 0];
  let endRound: (() => void) | undefined;
  telemetry.count('swarm_crashes_total', 0);

  const beginRound = (round: number): void => {
    endRound?.();
    bytes = 0;
    const ended = telemetry.span('swarm.round', { round });
    endRound = () => {
      ended();
      report({ round, informed, bytes });
    };
  };

  const observe = (event: RunEvent): void => {
    const { round } = event;
    switch (event.kind) {
      case 'round':
        return beginRound(round);
      case 'message':
        bytes += event.bytes;
        if (event.arrival === undefined) telemetry.count('swarm_messages_dropped_total', 1, 'lost');
        return telemetry.count('swarm_messages_sent_total', 1, event.type);
      case 'view':
        return telemetry.event('swarm.view.entered', {
          round,
          agent: event.agent,
          view: event.view,
        });
      case 'decision':
        informed++;
        values.add(event.value);
        return telemetry.event('swarm.agent.decided', {
          round,
          agent: event.agent,
          value: event.value,
        });
      case 'crash':
        telemetry.count('swarm_crashes_total', 1);
        return telemetry.event('swarm.agent.crashed', { round, agent: event.agent });
      case 'restart':
        return telemetry.event('swarm.agent.restarted', { round, agent: event.agent });
      case 'partition':
        return telemetry.event('swarm.network.split', { round, apart: event.apart.length });
      case 'isolation':
        telemetry.count('swarm_messages_dropped_total', event.lost, 'lost');
        return telemetry.event('swarm.network.split', { round, apart: 1 });
      case 'calm':
        return telemetry.event('swarm.network.calm', { round });
      case 'violation':
        if (event.law !== 'progress') reportBrokenLaw(telemetry, event.law, event.detail);
    }
  };

  return {
    observe,
    finish(run) {
      endRound?.();
      telemetry.gauge('swarm_agents', correct, 'correct');
      telemetry.gauge('swarm_agents', faults.liars.length, 'faulty');
      telemetry.gauge('swarm_informed_ratio', informed / correct);
      telemetry.gauge('swarm_accepted_states', values.size);
      if (!run) return;
      telemetry.gauge('swarm_views', run.views);
      telemetry.gauge('swarm_peak_load_messages', run.peakLoad);
      telemetry.gauge('swarm_peak_signature_checks', run.peakChecks);
      if (!run.violation) telemetry.event('swarm.converged', { round: run.rounds.length });
    },
  };
};
