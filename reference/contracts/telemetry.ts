/**
 * Telemetry: the metrics and spans that a node shows to its operators.
 *
 * A part of the node reports events (`count`), sizes (`measure`), current values (`observe`) and durations (`span`).
 * This file lists all names, and `reference/telemetry/registry.yaml` explains each of them.
 *
 * No telemetry function may throw or block. The simulator uses `noTelemetry`, and a node behaves the same with it.
 *
 * A metric has at most one label, and a label has a bounded number of values. With an unbounded label, such as a peer
 * or a record, strangers could fill the memory of the collector. The attributes of spans have no such limit.
 */

/** The names of the counters. A counter never decreases. */
export const COUNTERS = [
  'icn_gossip_announces_sent_total',
  'icn_gossip_announces_received_total',
  'icn_gossip_requests_sent_total',
  'icn_gossip_requests_received_total',
  'icn_gossip_responses_sent_total',
  'icn_gossip_responses_received_total',
  'icn_gossip_digests_sent_total',
  'icn_gossip_digests_received_total',
  'icn_gossip_pull_requests_sent_total',
  'icn_gossip_pull_requests_received_total',
  'icn_gossip_pull_responses_sent_total',
  'icn_gossip_pull_responses_received_total',
  'icn_gossip_pull_truncated_total',
  'icn_gossip_bytes_pulled_total',
  'icn_gossip_bytes_pushed_total',
  'icn_gossip_subscribes_received_total',
  'icn_gossip_subscriptions_rejected_total',
  'icn_gossip_entries_published_total',
  'icn_gossip_entries_received_total',
  'icn_ledger_transactions_total',
  'icn_ledger_merge_conflicts_total',
  'icn_ledger_entries_quarantined_total',
  'icn_ledger_entries_discarded_total',
  'icn_network_connections_total',
  'icn_network_bytes_sent_total',
  'icn_network_bytes_received_total',
  'icn_node_mishaps_total',
  'icn_rpc_requests_total',
] as const;
/** One of `COUNTERS`. */
export type Counter = (typeof COUNTERS)[number];

/** The names of the histograms. */
export const HISTOGRAMS = [
  'icn_gossip_bloom_fp_rate',
  'icn_store_commit_duration_seconds',
  'icn_store_commit_writes',
] as const;
/** One of `HISTOGRAMS`. */
export type Histogram = (typeof HISTOGRAMS)[number];

/** The names of the metrics that are read on demand. All of them except the processor time may decrease. */
export const OBSERVED = [
  'icn_gossip_topics',
  'icn_gossip_entries',
  'icn_gossip_waiting_entries',
  'icn_gossip_peer_deficit_bytes',
  'icn_ledger_accounts',
  'icn_ledger_quarantine_size',
  'icn_council_certificates_certified',
  'icn_council_certificates_accepted',
  'icn_council_equivocations',
  'icn_network_connections_active',
  'process_cpu_seconds_total',
  'process_resident_memory_bytes',
  'process_start_time_seconds',
  'nodejs_heap_used_bytes',
] as const;
/** One of `OBSERVED`. */
export type Observed = (typeof OBSERVED)[number];

/** The names of the spans. A span measures the duration of one piece of work. */
export const SPANS = [
  'node.restore',
  'session.hello',
  'store.commit',
  'gossip.pull',
  'rpc.request',
] as const;
/** One of `SPANS`. */
export type SpanName = (typeof SPANS)[number];

/** The attributes that describe the work of a span. */
export type Attributes = { readonly [name: string]: string | number | boolean };

/** One value, or one value for each value of the metric's label. */
export type Observation = number | ReadonlyMap<string, number>;

/** A piece of work in progress. */
export interface Span {
  /** Ends the span. If the work failed, `failure` is the reason. A second call has no effect. */
  end(attributes?: Attributes, failure?: string): void;
}

/** A span that has ended. */
export interface FinishedSpan {
  readonly name: SpanName;
  /** The serial number of the span on this node. Spans are numbered in the order in which they ended. */
  readonly number: number;
  /** The start of the span, in milliseconds since 1970, with a fraction. */
  readonly beganAt: number;
  readonly tookMs: number;
  readonly attributes: Attributes;
  readonly failure: string | undefined;
}

/** The data of a histogram for one value of its label. */
export interface Distribution {
  /** The upper bounds of all buckets except the last. */
  readonly bounds: readonly number[];
  /** The number of values in each bucket. This list has one more element than `bounds`. */
  readonly counts: readonly number[];
  readonly count: number;
  readonly sum: number;
}

/** The current values of one metric, by the value of its label. If the metric has no label, the key is `''`. */
export type Reading =
  | { readonly name: Counter | Observed; readonly values: ReadonlyMap<string, number> }
  | { readonly name: Histogram; readonly distributions: ReadonlyMap<string, Distribution> };

/** Collects metrics and spans from the parts of a node, and returns them on request. */
export interface Telemetry {
  /** Increases a counter by `by`, or by 1 by default. */
  count(counter: Counter, by?: number, label?: string): void;
  measure(histogram: Histogram, value: number, label?: string): void;
  /** Registers the function that reads a metric on demand. It replaces an earlier function for the same metric. */
  observe(observed: Observed, read: () => Observation): void;
  /** Starts a span. The caller must call its `end` when the work is over. */
  span(name: SpanName, attributes?: Attributes): Span;

  /** The current values of all metrics, including metrics without any data. */
  readings(): readonly Reading[];
  /** The most recent spans of each name, oldest first. */
  spans(): readonly FinishedSpan[];
}

const silentSpan: Span = { end: () => undefined };

/** A `Telemetry` that discards everything. */
export const noTelemetry: Telemetry = {
  count: () => undefined,
  measure: () => undefined,
  observe: () => undefined,
  span: () => silentSpan,
  readings: () => [],
  spans: () => [],
};
