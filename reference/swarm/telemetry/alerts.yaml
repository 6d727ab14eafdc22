# Alert rules for Prometheus, about the file that "npm run swarm metrics FILE" writes.
# The file has the result of a finished run, so no rule waits. See modules/manual/swarm-telemetry.md.
groups:
  - name: swarm
    rules:
      - alert: SwarmLawBroken
        expr: swarm_laws_broken_total > 0
        labels: { severity: critical }
        annotations:
          summary: 'The law {{ $labels.law }} is broken'
          description: A correct agent accepted a wrong state. Use fewer liars, or a stronger rule.

      - alert: SwarmStalled
        expr: swarm_informed_ratio < 1
        labels: { severity: warning }
        annotations:
          summary: 'Some correct agents are not informed'
          description: The run ended before all correct agents were informed. Use fewer liars. With groups, use more ambassadors.

      - alert: SwarmLate
        expr: swarm_rounds_total{phase="swarm"} > ignoring (phase) (swarm_expected_rounds + 2)
        labels: { severity: warning }
        annotations:
          summary: 'The run took {{ $value }} rounds'
          description: The run took at least 3 rounds more than the oracle expects. Raise the fan-out.

      - alert: SwarmLiarDetected
        expr: swarm_liar_detections_total > 0 or swarm_equivocators > 0
        labels: { severity: warning }
        annotations:
          summary: 'An agent lies'
          description: An agent sent false data, or signed twice. The event swarm.liar.detected or the output of the run names the agent.

      - alert: SwarmFlooded
        expr: swarm_messages_dropped_total{reason="inbox_full"} > 0
        labels: { severity: warning }
        annotations:
          summary: 'Agents refused contacts'
          description: An agent got more contacts in one round than it accepts. Look for liars that flood.

      - alert: SwarmViewChanged
        expr: swarm_views > 1
        labels: { severity: warning }
        annotations:
          summary: 'The agents reached view {{ $value }}'
          description: An agent stopped waiting for the first leader. If that leader was correct, raise the time-out.
