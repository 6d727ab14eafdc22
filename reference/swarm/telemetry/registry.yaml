# The metrics, spans and events of a swarm, in the form of OpenTelemetry's semantic conventions.
# test/reference/commands/swarm/telemetry.system.test.ts compares this file with signals.ts, real runs, the page and the
# alerts.
file_format: definition/2

attributes:
  - key: phase
    type: string
    brief: 'Who plays the round: committee, or swarm for all agents.'
    stability: development
  - key: level
    type: string
    brief: 'The level of a hierarchy, from 0.'
    stability: development
  - key: type
    type: string
    brief: 'The type of a message, such as push or ack.'
    stability: development
  - key: reason
    type: string
    brief: 'lost in the network, or ignored: shunned (from a known liar), inbox_full, repeated or unasked.'
    stability: development
  - key: result
    type: string
    brief: 'What a transfer brought: news, nothing_new or false.'
    stability: development
  - key: answer
    type: string
    brief: 'computed, or cached if the simulation had verified the same signature before.'
    stability: development
  - key: law
    type: string
    brief: 'The name of a law, such as agreement or validity.'
    stability: development
  - key: role
    type: string
    brief: 'correct or faulty.'
    stability: development
  - key: round
    type: int
    brief: 'The number of a round, from 1.'
    stability: development
  - key: agent
    type: int
    brief: 'The number of the agent that acts.'
    stability: development
  - key: peer
    type: int
    brief: 'The number of the other agent.'
    stability: development
  - key: liar
    type: int
    brief: 'The number of the agent that lied.'
    stability: development
  - key: informed
    type: int
    brief: 'Correct agents that are informed.'
    stability: development
  - key: correct
    type: int
    brief: 'Agents that do not lie.'
    stability: development
  - key: members
    type: int
    brief: 'Members of the committee.'
    stability: development
  - key: liars
    type: int
    brief: 'Members of the committee that lie.'
    stability: development
  - key: detail
    type: string
    brief: 'How the law was broken.'
    stability: development
  - key: command
    type: string
    brief: 'The command that replays the run.'
    stability: development
  - key: verdict
    type: string
    brief: 'converged, or how the run failed.'
    stability: development
  - key: omitted.spans
    type: int
    brief: 'Spans that are not in the file.'
    stability: development
  - key: omitted.events
    type: int
    brief: 'Events that are not in the file.'
    stability: development
  - key: view
    type: int
    brief: 'The number of a view or term, from 1.'
    stability: development
  - key: value
    type: string
    brief: 'The value that was decided.'
    stability: development
  - key: apart
    type: int
    brief: 'Agents that were cut off.'
    stability: development

# The metrics are generated from signals.ts. Edit that file, then run:
#   npm run renew manual
metrics:
  - name: swarm_informed_ratio
    instrument: gauge
    unit: '1'
    brief: 'Share of the correct agents that are informed at the end.'
    stability: development
  - name: swarm_agents
    instrument: gauge
    unit: '{agent}'
    brief: 'Agents of the swarm.'
    stability: development
    attributes: [{ ref: role }]
  - name: swarm_expected_rounds
    instrument: gauge
    unit: '{round}'
    brief: 'Rounds that the oracle expects.'
    stability: development
  - name: swarm_accepted_states
    instrument: gauge
    unit: '{state}'
    brief: 'Different states that correct agents accepted.'
    stability: development
  - name: swarm_equivocators
    instrument: gauge
    unit: '{agent}'
    brief: 'Agents that are proved to have signed twice.'
    stability: development
  - name: swarm_peak_load_messages
    instrument: gauge
    unit: '{message}'
    brief: 'The most messages that one correct agent sent and received.'
    stability: development
  - name: swarm_peak_signature_checks
    instrument: gauge
    unit: '{signature}'
    brief: 'The most signatures that one correct agent checked.'
    stability: development
  - name: swarm_views
    instrument: gauge
    unit: '{view}'
    brief: 'The last view or term that a correct agent entered. The first is 1.'
    stability: development
  - name: swarm_rounds_total
    instrument: counter
    unit: '{round}'
    brief: 'Rounds that were played.'
    stability: development
    attributes: [{ ref: phase }]
  - name: swarm_contacts_total
    instrument: counter
    unit: '{contact}'
    brief: 'Contacts between two agents.'
    stability: development
    attributes: [{ ref: phase }]
  - name: swarm_sent_bytes_total
    instrument: counter
    unit: 'By'
    brief: 'Bytes that the messages would have on a network.'
    stability: development
    attributes: [{ ref: phase }]
  - name: swarm_level_contacts_total
    instrument: counter
    unit: '{contact}'
    brief: 'Contacts on each level of a hierarchy. Level 0 is inside the groups.'
    stability: development
    attributes: [{ ref: level }]
  - name: swarm_messages_sent_total
    instrument: counter
    unit: '{message}'
    brief: 'Messages that were sent.'
    stability: development
    attributes: [{ ref: type }]
  - name: swarm_messages_dropped_total
    instrument: counter
    unit: '{message}'
    brief: 'Messages that were lost, or that a correct agent ignored.'
    stability: development
    attributes: [{ ref: reason }]
  - name: swarm_merges_total
    instrument: counter
    unit: '{merge}'
    brief: 'Transfers of states or votes to a correct agent.'
    stability: development
    attributes: [{ ref: result }]
  - name: swarm_signature_checks_total
    instrument: counter
    unit: '{signature}'
    brief: 'Signatures that correct agents checked.'
    stability: development
    attributes: [{ ref: answer }]
  - name: swarm_liar_detections_total
    instrument: counter
    unit: '{detection}'
    brief: 'Cases in which a correct agent detected a liar.'
    stability: development
  - name: swarm_crashes_total
    instrument: counter
    unit: '{crash}'
    brief: 'Crashes of agents.'
    stability: development
  - name: swarm_laws_broken_total
    instrument: counter
    unit: '{law}'
    brief: 'Broken laws of safety.'
    stability: development
    attributes: [{ ref: law }]
  - name: swarm_agent_wait_rounds
    instrument: histogram
    unit: '{round}'
    brief: 'Correct agents, by the rounds until they were informed.'
    stability: development
  - name: swarm_agent_load_messages
    instrument: histogram
    unit: '{message}'
    brief: 'Correct agents, by the messages that they sent and received.'
    stability: development

spans:
  - type: swarm.run
    kind: internal
    name: { note: swarm.run }
    brief: 'The whole run. All other spans are inside it.'
    stability: development
    attributes:
      [{ ref: command }, { ref: verdict }, { ref: omitted.spans }, { ref: omitted.events }]
  - type: swarm.setup
    kind: internal
    name: { note: swarm.setup }
    brief: 'The engine makes the agents and their groups.'
    stability: development
  - type: swarm.committee
    kind: internal
    name: { note: swarm.committee }
    brief: 'The committee votes.'
    stability: development
  - type: swarm.round
    kind: internal
    name: { note: swarm.round }
    brief: 'One round of all agents.'
    stability: development
    attributes: [{ ref: round }]
  - type: swarm.level.groups
    kind: internal
    name: { note: swarm.level.groups }
    brief: 'The contacts of one round inside the groups.'
    stability: development
    attributes: [{ ref: level }]
  - type: swarm.level.ambassadors
    kind: internal
    name: { note: swarm.level.ambassadors }
    brief: 'The contacts of one round among the ambassadors of one level.'
    stability: development
    attributes: [{ ref: level }]
  - type: swarm.contact
    kind: internal
    name: { note: swarm.contact }
    brief: 'One contact, with all its messages.'
    stability: development
    attributes: [{ ref: agent }, { ref: peer }]
  - type: swarm.message.receive
    kind: internal
    name: { note: swarm.message.receive }
    brief: 'An agent receives a message and makes its answers.'
    stability: development
    attributes: [{ ref: agent }, { ref: peer }, { ref: type }]
  - type: swarm.state.merge
    kind: internal
    name: { note: swarm.state.merge }
    brief: 'An agent checks and stores the states and votes of a message.'
    stability: development
    attributes: [{ ref: agent }, { ref: peer }]
  - type: swarm.vote.count
    kind: internal
    name: { note: swarm.vote.count }
    brief: 'An agent counts one vote.'
    stability: development
    attributes: [{ ref: agent }]
  - type: swarm.signature.verify
    kind: internal
    name: { note: swarm.signature.verify }
    brief: 'A signature is verified for the first time.'
    stability: development
  - type: swarm.convergence.check
    kind: internal
    name: { note: swarm.convergence.check }
    brief: 'The engine compares the states of the correct agents.'
    stability: development
    attributes: [{ ref: round }]

events:
  - name: swarm.round.completed
    brief: 'A round ended.'
    stability: development
    attributes: [{ ref: phase }, { ref: round }, { ref: informed }, { ref: correct }]
  - name: swarm.committee.drawn
    brief: 'A committee was drawn.'
    stability: development
    attributes: [{ ref: members }, { ref: liars }]
  - name: swarm.liar.detected
    brief: 'A correct agent detected a liar, and ignores it from now on.'
    stability: development
    attributes: [{ ref: agent }, { ref: liar }]
  - name: swarm.view.entered
    brief: 'A correct agent entered a new view or term.'
    stability: development
    attributes: [{ ref: round }, { ref: agent }, { ref: view }]
  - name: swarm.agent.decided
    brief: 'A correct agent decided.'
    stability: development
    attributes: [{ ref: round }, { ref: agent }, { ref: value }]
  - name: swarm.agent.crashed
    brief: 'An agent crashed.'
    stability: development
    attributes: [{ ref: round }, { ref: agent }]
  - name: swarm.agent.restarted
    brief: 'An agent restarted from its disk.'
    stability: development
    attributes: [{ ref: round }, { ref: agent }]
  - name: swarm.network.split
    brief: 'Some agents were cut off from the others.'
    stability: development
    attributes: [{ ref: round }, { ref: apart }]
  - name: swarm.network.calm
    brief: 'Loss, delay, partitions and crashes ended.'
    stability: development
    attributes: [{ ref: round }]
  - name: swarm.law.broken
    brief: 'A law of safety was broken.'
    stability: development
    attributes: [{ ref: law }, { ref: detail }]
  - name: swarm.converged
    brief: 'The run ended, and all correct agents hold the same state.'
    stability: development
    attributes: [{ ref: round }]
