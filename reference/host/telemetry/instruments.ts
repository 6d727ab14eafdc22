/**
 * Describes each metric of a node: its unit, its label and its buckets. The metrics in `telemetry/registry.yaml` are
 * generated from these tables, for programs and people who read no TypeScript.
 */
import type { Counter, Histogram, Observed } from '#contracts/telemetry.ts';

export interface Instrument {
  /** The unit in UCUM notation, as OpenTelemetry spells it: `By`, `s`, `{record}`. */
  readonly unit: string;
  readonly brief: string;
  readonly label?: string;
}

export const counters: { readonly [Name in Counter]: Instrument } = {
  icn_gossip_announces_sent_total: {
    unit: '{message}',
    brief: 'Announcements sent. Each receiver counts once.',
  },
  icn_gossip_announces_received_total: { unit: '{message}', brief: 'Announcements received.' },
  icn_gossip_requests_sent_total: {
    unit: '{message}',
    brief: 'Requests for records by id that this node sent.',
  },
  icn_gossip_requests_received_total: {
    unit: '{message}',
    brief: 'Requests for records by id that this node received.',
  },
  icn_gossip_responses_sent_total: {
    unit: '{message}',
    brief: 'Answers that this node sent to requests by id.',
  },
  icn_gossip_responses_received_total: {
    unit: '{message}',
    brief: 'Answers that this node received to its requests by id.',
  },
  icn_gossip_digests_sent_total: {
    unit: '{message}',
    brief: 'Digests sent. Each receiver counts once.',
  },
  icn_gossip_digests_received_total: { unit: '{message}', brief: 'Digests received.' },
  icn_gossip_pull_requests_sent_total: { unit: '{message}', brief: 'Pull requests sent.' },
  icn_gossip_pull_requests_received_total: {
    unit: '{message}',
    brief: 'Pull requests received.',
  },
  icn_gossip_pull_responses_sent_total: {
    unit: '{message}',
    brief: 'Frames that this node sent as answers to pulls.',
  },
  icn_gossip_pull_responses_received_total: {
    unit: '{message}',
    brief: 'Frames that this node received as answers to pulls.',
  },
  icn_gossip_pull_truncated_total: {
    unit: '{answer}',
    brief: 'Answers to pulls that this node cut short, because the budget was used up.',
  },
  icn_gossip_bytes_pulled_total: {
    unit: 'By',
    brief: 'Bytes of the records that this node received by pulls.',
  },
  icn_gossip_bytes_pushed_total: {
    unit: 'By',
    brief:
      'Bytes of sent frames that contain records: announcements, and answers to requests and pulls.',
  },
  icn_gossip_subscribes_received_total: {
    unit: '{message}',
    brief: 'Subscribe messages received.',
  },
  icn_gossip_subscriptions_rejected_total: {
    unit: '{topic}',
    brief: 'Subscriptions of peers that this node refused.',
    label: 'status',
  },
  icn_gossip_entries_published_total: {
    unit: '{record}',
    brief: 'Ledger records that this node signed.',
  },
  icn_gossip_entries_received_total: {
    unit: '{record}',
    brief: 'Ledger records of other authors that this node stored.',
  },
  icn_ledger_transactions_total: {
    unit: '{record}',
    brief: 'Records that the ledger judged. The label is the verdict.',
    label: 'status',
  },
  icn_ledger_merge_conflicts_total: {
    unit: '{conflict}',
    brief: 'Forks found: an author signed two records with the same number.',
  },
  icn_ledger_entries_quarantined_total: {
    unit: '{record}',
    brief: 'Records that were put into quarantine.',
  },
  icn_ledger_entries_discarded_total: {
    unit: '{record}',
    brief:
      'Discarded records: duplicates, unreadable records, and records of another network or topic.',
  },
  icn_network_connections_total: {
    unit: '{link}',
    brief: 'Links opened. The label is the side of this node.',
    label: 'side',
  },
  icn_network_bytes_sent_total: { unit: 'By', brief: 'Bytes sent on all links.' },
  icn_network_bytes_received_total: { unit: 'By', brief: 'Bytes received on all links.' },
  icn_node_mishaps_total: {
    unit: '{mishap}',
    brief: 'Counted events, such as a refused message or a time-out.',
    label: 'event',
  },
  icn_rpc_requests_total: {
    unit: '{request}',
    brief: 'JSON-RPC requests to the control server.',
    label: 'outcome',
  },
};

export interface HistogramInstrument extends Instrument {
  /** Upper ends of all buckets but the last. */
  readonly bounds: readonly number[];
}

export const histograms: { readonly [Name in Histogram]: HistogramInstrument } = {
  icn_store_commit_duration_seconds: {
    unit: 's',
    brief: 'Time that the store takes to make the writes of one step durable.',
    bounds: [0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5],
  },
  icn_gossip_bloom_fp_rate: {
    unit: '1',
    brief: 'Expected rate of false positives of each filter that a peer sent.',
    bounds: [0.0001, 0.001, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5],
  },
  icn_store_commit_writes: {
    unit: '{write}',
    brief: 'Number of writes in one commit to the store.',
    bounds: [1, 2, 4, 8, 16, 64, 256, 1_024],
  },
};

export interface ObservedInstrument extends Instrument {
  readonly instrument: 'gauge' | 'counter';
}

export const observed: { readonly [Name in Observed]: ObservedInstrument } = {
  icn_gossip_topics: {
    instrument: 'gauge',
    unit: '{topic}',
    brief: 'Topics that are open on this node.',
  },
  icn_gossip_entries: {
    instrument: 'gauge',
    unit: '{record}',
    brief: 'Records that the node holds, with all the earlier records that they name.',
    label: 'topic',
  },
  icn_gossip_waiting_entries: {
    instrument: 'gauge',
    unit: '{record}',
    brief: 'Records that wait for missing earlier records.',
    label: 'topic',
  },
  icn_gossip_peer_deficit_bytes: {
    instrument: 'gauge',
    unit: 'By',
    brief: 'Bytes that a peer may still fetch before it must wait. Negative if it fetched more.',
    label: 'peer',
  },
  icn_ledger_quarantine_size: {
    instrument: 'gauge',
    unit: '{record}',
    brief: 'Items in quarantine.',
  },
  icn_council_certificates_certified: {
    instrument: 'gauge',
    unit: '{certificate}',
    brief: 'Certificates that have enough votes.',
  },
  icn_council_certificates_accepted: {
    instrument: 'gauge',
    unit: '{certificate}',
    brief: 'Certificates that this node has checked and accepted.',
  },
  icn_council_equivocations: {
    instrument: 'gauge',
    unit: '{proof}',
    brief: 'Cases in which a steward signed two proposals or two votes for one certificate number.',
  },
  icn_ledger_accounts: {
    instrument: 'gauge',
    unit: '{account}',
    brief: 'Accounts with a balance.',
    label: 'topic',
  },
  icn_network_connections_active: {
    instrument: 'gauge',
    unit: '{link}',
    brief: 'Open links whose peer has proven its key.',
  },
  process_cpu_seconds_total: {
    instrument: 'counter',
    unit: 's',
    brief: 'Processor time, user and system.',
  },
  process_resident_memory_bytes: {
    instrument: 'gauge',
    unit: 'By',
    brief: 'Memory that is in RAM.',
  },
  process_start_time_seconds: {
    instrument: 'gauge',
    unit: 's',
    brief: 'Start of the process, in seconds since 1970.',
  },
  nodejs_heap_used_bytes: {
    instrument: 'gauge',
    unit: 'By',
    brief: 'Memory of JavaScript objects.',
  },
};
