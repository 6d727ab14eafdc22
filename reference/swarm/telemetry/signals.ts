/**
 * The metrics, spans and events of a swarm, and the interface through which an engine reports them.
 * `registry.yaml` has the same signals with their attributes; its metrics are generated from the tables here. A test
 * compares both with real runs.
 *
 * No metric has an agent or a round as its label, because a million agents would be a million series.
 */
import type { Attributes } from '#contracts/telemetry.ts';

export interface SwarmInstrument {
  /** The unit in UCUM notation, as OpenTelemetry writes units. */
  readonly unit: string;
  readonly brief: string;
  readonly label?: string;
}

export const COUNTERS = {
  swarm_rounds_total: { unit: '{round}', brief: 'Rounds that were played.', label: 'phase' },
  swarm_contacts_total: {
    unit: '{contact}',
    brief: 'Contacts between two agents.',
    label: 'phase',
  },
  swarm_sent_bytes_total: {
    unit: 'By',
    brief: 'Bytes that the messages would have on a network.',
    label: 'phase',
  },
  swarm_level_contacts_total: {
    unit: '{contact}',
    brief: 'Contacts on each level of a hierarchy. Level 0 is inside the groups.',
    label: 'level',
  },
  swarm_messages_sent_total: {
    unit: '{message}',
    brief: 'Messages that were sent.',
    label: 'type',
  },
  swarm_messages_dropped_total: {
    unit: '{message}',
    brief: 'Messages that were lost, or that a correct agent ignored.',
    label: 'reason',
  },
  swarm_merges_total: {
    unit: '{merge}',
    brief: 'Transfers of states or votes to a correct agent.',
    label: 'result',
  },
  swarm_signature_checks_total: {
    unit: '{signature}',
    brief: 'Signatures that correct agents checked.',
    label: 'answer',
  },
  swarm_liar_detections_total: {
    unit: '{detection}',
    brief: 'Cases in which a correct agent detected a liar.',
  },
  swarm_crashes_total: { unit: '{crash}', brief: 'Crashes of agents.' },
  swarm_laws_broken_total: { unit: '{law}', brief: 'Broken laws of safety.', label: 'law' },
} as const satisfies Record<string, SwarmInstrument>;

export const GAUGES = {
  swarm_informed_ratio: {
    unit: '1',
    brief: 'Share of the correct agents that are informed at the end.',
  },
  swarm_agents: { unit: '{agent}', brief: 'Agents of the swarm.', label: 'role' },
  swarm_expected_rounds: { unit: '{round}', brief: 'Rounds that the oracle expects.' },
  swarm_accepted_states: {
    unit: '{state}',
    brief: 'Different states that correct agents accepted.',
  },
  swarm_equivocators: { unit: '{agent}', brief: 'Agents that are proved to have signed twice.' },
  swarm_peak_load_messages: {
    unit: '{message}',
    brief: 'The most messages that one correct agent sent and received.',
  },
  swarm_peak_signature_checks: {
    unit: '{signature}',
    brief: 'The most signatures that one correct agent checked.',
  },
  swarm_views: {
    unit: '{view}',
    brief: 'The last view or term that a correct agent entered. The first is 1.',
  },
} as const satisfies Record<string, SwarmInstrument>;

/** `bounds` has the upper bounds of all buckets except the last. */
export const HISTOGRAMS = {
  swarm_agent_wait_rounds: {
    unit: '{round}',
    brief: 'Correct agents, by the rounds until they were informed.',
    bounds: [1, 2, 4, 6, 8, 10, 12, 14, 16, 20, 25, 30, 40, 60, 100, 250, 1_000],
  },
  swarm_agent_load_messages: {
    unit: '{message}',
    brief: 'Correct agents, by the messages that they sent and received.',
    bounds: [2, 5, 10, 20, 50, 100, 200, 500, 1_000, 10_000],
  },
} as const satisfies Record<string, SwarmInstrument & { readonly bounds: readonly number[] }>;

/** What each span measures. */
export const SPANS = {
  'swarm.run': 'The whole run. All other spans are inside it.',
  'swarm.setup': 'The engine makes the agents and their groups.',
  'swarm.committee': 'The committee votes.',
  'swarm.round': 'One round of all agents.',
  'swarm.level.groups': 'The contacts of one round inside the groups.',
  'swarm.level.ambassadors': 'The contacts of one round among the ambassadors of one level.',
  'swarm.contact': 'One contact, with all its messages.',
  'swarm.message.receive': 'An agent receives a message and makes its answers.',
  'swarm.state.merge': 'An agent checks and stores the states and votes of a message.',
  'swarm.vote.count': 'An agent counts one vote.',
  'swarm.signature.verify': 'A signature is verified for the first time.',
  'swarm.convergence.check': 'The engine compares the states of the correct agents.',
} as const;

/** What each event reports. */
export const EVENTS = {
  'swarm.round.completed': 'A round ended.',
  'swarm.committee.drawn': 'A committee was drawn.',
  'swarm.liar.detected': 'A correct agent detected a liar, and ignores it from now on.',
  'swarm.view.entered': 'A correct agent entered a new view or term.',
  'swarm.agent.decided': 'A correct agent decided.',
  'swarm.agent.crashed': 'An agent crashed.',
  'swarm.agent.restarted': 'An agent restarted from its disk.',
  'swarm.network.split': 'Some agents were cut off from the others.',
  'swarm.network.calm': 'Loss, delay, partitions and crashes ended.',
  'swarm.law.broken': 'A law of safety was broken.',
  'swarm.converged': 'The run ended, and all correct agents hold the same state.',
} as const;

export type SwarmSpan = keyof typeof SPANS;
export type SwarmEvent = keyof typeof EVENTS;

/** Receives the signals of a run. An engine has no clock, so the receiver measures the spans. */
export interface SwarmTelemetry {
  count(counter: keyof typeof COUNTERS, by: number, label?: string): void;
  gauge(gauge: keyof typeof GAUGES, value: number, label?: string): void;
  /** Adds a value `times` times. */
  measure(histogram: keyof typeof HISTOGRAMS, value: number, times: number): void;
  /** Starts a span inside the open span, and returns the function that ends it. Inner spans end first. */
  span(span: SwarmSpan, attributes?: Attributes): () => void;
  event(event: SwarmEvent, attributes: Attributes): void;
}

const ignore = (): void => undefined;

/** Ignores all signals. */
export const noSwarmTelemetry: SwarmTelemetry = {
  count: ignore,
  gauge: ignore,
  measure: ignore,
  span: () => ignore,
  event: ignore,
};
