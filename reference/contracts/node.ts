/**
 * The interface of a node, for the programs that start, query and watch it: the command line, the control server and
 * the simulator. It hides the layers of the node.
 */
import type { HomeStatus, HomeView } from './acknowledged.ts';
import type { NodeCouncil } from './certificates.ts';
import type { CouncilEvent } from './council.ts';
import type { NodeCurrencies } from './currencies.ts';
import type { NodeDelivery } from './delivery.ts';
import type { GossipEvent } from './effects.ts';
import type { ReadFeed } from './feed.ts';
import type { Genesis } from './genesis.ts';
import type { Cancel, Candidate } from './host.ts';
import type { Did, Json, NetworkId, RecordId, Topic } from './identifiers.ts';
import type { Membership } from './joining.ts';
import type { Knowledge } from './knowledge.ts';
import type { LayerReport } from './layers.ts';
import type {
  Conflict,
  Credit,
  Dispute,
  HistoryRow,
  HistorySearch,
  LedgerStatus,
  Verdict,
} from './ledger.ts';
import type { MergeDecision } from './merge.ts';
import type { Outcome, Refused } from './outcome.ts';
import type { PeerExchange } from './peer-exchange.ts';
import type { QuarantineRecord } from './quarantine.ts';
import type { EntryBody, SignedRecord } from './records.ts';
import type { NodeReplicas } from './replicas.ts';
import type { CoordinationState, SnapshotStore } from './snapshot.ts';
import type { Invitation, TopicOpenStatus, TopicPolicy } from './topics.ts';
import type {
  AddressBook,
  ClockView,
  DateCause,
  DialView,
  Foreigner,
  Search,
} from './surroundings.ts';
import type { Conduct, Grounds, TrustClass } from './trust.ts';
import type { Telemetry } from './telemetry.ts';

export type { HistoryRow };

/** The founding document (genesis) of a network, and its hash. */
export interface Network {
  readonly genesis: Genesis;
  readonly id: NetworkId;
}

/** The events that a node counts on its connections to peers. */
export const SESSION_EVENTS = [
  'frame_refused',
  'message_before_hello',
  'hello_refused',
  'hello_timed_out',
  'peer_silent',
  'frame_stalled',
  'session_too_often',
  'send_dropped',
  'digest_base_unknown',
] as const;
/** One of `SESSION_EVENTS`. */
export type SessionEvent = (typeof SESSION_EVENTS)[number];

/** The counted events for messages about a topic that the node refuses or defers before they reach gossip. */
export const TOPIC_EVENTS = [
  'peer_ignored',
  'rate_exceeded',
  'topic_unknown',
  'request_not_permitted',
  'pull_deferred',
  'request_deferred',
] as const;
/** One of `TOPIC_EVENTS`. */
export type TopicEvent = (typeof TOPIC_EVENTS)[number];

/** The counted events about saving snapshots. */
export const KEEPER_EVENTS = ['snapshot_failed'] as const;
/** One of `KEEPER_EVENTS`. */
export type KeeperEvent = (typeof KEEPER_EVENTS)[number];

/** Any event that a node counts. `modules/manual/refusals.md` explains each event. */
export type NodeCount = GossipEvent | TopicEvent | SessionEvent | KeeperEvent;

/** The ledger records that a connection has carried in one direction, duplicates included. */
export interface Traffic {
  readonly count: number;
  /** The last record. For a received record, these values come from the peer and are not verified. */
  readonly last?: Pick<SignedRecord, 'author' | 'sequence'>;
}

/** A peer as operators see it. */
export interface PeerView {
  readonly did: Did;
  readonly address: string;
  readonly side: 'dialler' | 'listener';
  readonly roundTripMs: number | undefined;
  /** The records that the connection has carried since it opened. */
  readonly traffic?: { readonly sent: Traffic; readonly received: Traffic };
}

/** This node's trust in a peer, the statements behind the score, and the conduct of the peer. */
export interface TrustView {
  readonly did: Did;
  readonly score: number;
  readonly trustClass: TrustClass;
  readonly grounds: Grounds;
  readonly conduct: Conduct;
}

/** Maximum lifetime of an attestation (a signed statement of trust in a peer), in days. */
export const ATTESTATION_DAYS_MAX = 3_650;
/** The default lifetime of an attestation, in days. */
export const ATTESTATION_DAYS_DEFAULT = 365;

/** Why an attestation was not signed, in order of precedence. */
export const ATTEST_STATUSES = [
  'person_self',
  'score_out_of_range',
  'days_out_of_range',
  'topic_unknown',
  'not_permitted',
] as const;
/** One of `ATTEST_STATUSES`. */
export type AttestStatus = (typeof ATTEST_STATUSES)[number];

/** A payment. The account that received the service makes it, as in `pay ALICE 10 hours`. */
export interface Payment {
  readonly currency: string;
  /** The account that provided the service. Its balance rises. */
  readonly to: Did;
  /** The amount, in minor units. */
  readonly amount: bigint;
  readonly memo?: string;
  /** The entry that this payment refunds. */
  readonly refunds?: RecordId;
  /**
   * A last check: if it returns a refusal, the payment is not signed. The node calls it directly before signing, when
   * it holds all its own records. It reports the refusal when they are durable.
   */
  readonly objection?: () => Refused<'paid_already'> | undefined;
  /** The first tag of the payment (see `NodeTags`). If the payment survives a crash, so does the tag. */
  readonly tag?: string;
}

/**
 * Tags: strings without spaces that a node stores beside its own payments. They are not signed, and no peer gets them.
 */
export interface NodeTags {
  get(entry: RecordId): readonly string[];
  /** Replaces the tags of an entry, and resolves when that is durable. Rejects as `pay` does. */
  set(entry: RecordId, tags: readonly string[]): Promise<void>;
}

/** Why a note was not signed. */
export type PublishStatus = 'topic_reserved' | 'topic_unknown' | 'not_permitted';

/**
 * Why a payment was not signed. `key_replaced`: the stewards (the members who vote on decisions) have replaced the key
 * of this node.
 */
export type PaymentStatus = 'currency_unknown' | 'key_replaced' | Exclude<LedgerStatus, 'accepted'>;

/** Why a dispute was not signed. */
export type DisputeStatus = Exclude<LedgerStatus, 'accepted'>;

/** Why an item stays in quarantine. */
export const RELEASE_STATUSES = [
  'quarantine_unknown',
  /** Another call is releasing the item. */
  'quarantine_busy',
  /** The node judged the item again, and refused it again. */
  'still_refused',
] as const;
/** One of `RELEASE_STATUSES`. */
export type ReleaseStatus = (typeof RELEASE_STATUSES)[number];

/**
 * The operator's functions for refused and displaced records (see `quarantine.ts`). Dropping or purging an item changes
 * no balance.
 */
export interface NodeQuarantine {
  /**
   * The items, newest first. A record can begin to count, as when the stewards choose its branch. Its item is then
   * listed only with `withCounting`, and `get`, `release` and `drop` still find it.
   */
  list(withCounting?: boolean): readonly QuarantineRecord[];
  get(key: string): QuarantineRecord | undefined;
  /**
   * Judges an item again, and removes it from quarantine if its record counts now. If two calls release the same item
   * at once, one of them gets `quarantine_busy`.
   */
  release(key: string): Promise<Outcome<RecordId, ReleaseStatus>>;
  /** Removes an item without judging it. Resolves when that is durable, or with false if there is no such item. */
  drop(key: string): Promise<boolean>;
  /** Removes the expired items, and resolves with their number. */
  purge(): Promise<number>;
}

/** A fork and the signed records that prove it, in the order of `children`. */
export interface ConflictView {
  readonly conflict: Conflict;
  readonly records: readonly SignedRecord[];
  /** The child that the stewards settled; undefined until they decide. */
  readonly decided: RecordId | undefined;
}

/** A dispute and the record that filed it. */
export interface DisputeView {
  readonly dispute: Dispute;
  readonly record: SignedRecord;
}

/** The records of a topic in reading order. Nodes that hold the same records compute the same chronicle. */
export interface Chronicle {
  /** The ids of all held records. Each record comes after those that it refers to. Otherwise the order is by date. */
  readonly ids: readonly RecordId[];
  /** The estimated signing time of each record whose timestamp is wrong, judging by the records of other authors. */
  readonly estimates: ReadonlyMap<RecordId, number>;
}

/** An event for people and programs that watch the node. The node reports a change only after it is durable. */
export type NodeEvent =
  | { readonly event: 'connected' | 'disconnected'; readonly peer: Did }
  | {
      readonly event: 'delivered';
      readonly record: SignedRecord;
      readonly verdict: Verdict;
    }
  /** A record was delivered in a topic that is not a ledger. */
  | { readonly event: 'heard'; readonly record: SignedRecord }
  /** Another node opened a private topic and named this node as a reader. The operator may accept the invitation. */
  | { readonly event: 'invited'; readonly invitation: Invitation }
  /** The report on the entries of a step, if at least one entry was new. */
  | { readonly event: 'merged'; readonly decision: MergeDecision }
  | CouncilEvent
  /** The node has stopped signing, for the reason in `status`. If `status` is undefined, the node signs again. */
  | {
      readonly event: 'signing';
      readonly status: HomeStatus | undefined;
      readonly reason: string;
    }
  | { readonly event: 'searching'; readonly search: Search }
  /** This node met another node that cannot be a peer. Reported once for each node and network. */
  | { readonly event: 'foreign'; readonly foreigner: Foreigner }
  /** Dials to an address that a person gave have failed for some seconds. Reported once for each address. */
  | { readonly event: 'unanswered'; readonly address: string; readonly reason: string }
  /** The clock of this computer differs from the clocks of peers, or agrees with them again. */
  | { readonly event: 'clock'; readonly clock: ClockView }
  | { readonly event: 'failed'; readonly reason: string };

/** A topic as operators see it: its policy, and counts of its records. */
export interface TopicView extends TopicPolicy {
  /** The node that decides who may read a private topic. Topics of different openers may have the same name. */
  readonly opener?: Did;
  readonly records: number;
  readonly authors: number;
  readonly heads: number;
  readonly waiting: number;
  readonly missing: number;
  readonly forked: readonly Did[];
  /** A hash that is equal on two nodes if and only if they hold the same records of this topic. */
  readonly fingerprint: string;
}

/** A node, for callers in the same process. The control server offers nearly the same functions to other processes. */
export interface Node extends NodeCurrencies, NodeDelivery, NodeReplicas {
  readonly did: Did;
  /**
   * The network with its current genesis. It includes the keys that the stewards replaced, the members that they named
   * and the currencies that they added. It lists only the currencies that this node follows.
   */
  readonly network: Network;
  /** Listens on the address `listen`, dials the `known` peers, and starts gossip. Rejects with a `Fault`. */
  start(listen: string, known: readonly Candidate[]): Promise<string>;
  /** Closes every connection, and waits for the commits in progress. Safe to call twice. */
  stop(): Promise<void>;
  readonly address: string | undefined;
  /** Whether a text is a valid DID. Use this function for every check of a DID. */
  isDid(text: string): boolean;
  /** Whether a key belongs to a member, according to the records that this node holds. */
  membership(did: Did): Membership;

  /**
   * Signs, commits and pushes a payment. Resolves when the payment is durable on this node. Rejects with a `Fault` if
   * the store has failed or the node has stopped.
   */
  pay(payment: Payment): Promise<Outcome<RecordId, PaymentStatus | 'paid_already' | HomeStatus>>;
  readonly tags: NodeTags;
  /** Works like `pay`, for an entry whose lines the caller has computed, such as the result of a contract. */
  enter(currency: string, body: EntryBody): Promise<Outcome<RecordId, PaymentStatus | HomeStatus>>;

  /**
   * Opens a topic, which starts without records. If the node saves snapshots, the topic stays open after a restart.
   *
   * - If the policy is restricted, this node becomes the opener of a private topic.
   * - If the policy is for all members and an invitation has that name, the node accepts the invitation.
   *
   * `whose` selects the invitation of one opener, and then no other topic is opened. With `'everybody'` or `isPublic`,
   * the node accepts no invitation. If the topic is open already and differs in `isPublic`, it then gets this policy
   * and keeps its records. Only `isPublic` lets keys that are no members read: `'everybody'` does not.
   */
  open(policy: TopicPolicy, whose?: Did | 'everybody'): Outcome<void, TopicOpenStatus>;
  /** Closes a topic. Returns false if the topic is not open, or is reserved, such as a ledger or the trust topic. */
  close(topic: Topic): boolean;
  /**
   * Makes `publish` refuse an open topic that has other readers as `topic_undecided`, until `open` succeeds or the
   * topic is closed. The caller must call it if the operator could not open a different private topic of that name,
   * because the next note may be meant for that one. It lasts over a restart.
   */
  withhold(topic: Topic): void;
  /** The private topics that other nodes opened for this node, and that this node has not opened. */
  invitations(): readonly Invitation[];
  /** The name that people use for the `topic` of a record. The two differ for a private topic. */
  topicName(topic: Topic): Topic;
  /** Publishes a note in an open topic. Resolves when its sequence is durably reserved. Rejects as `pay` does. */
  publish(
    topic: Topic,
    text: string,
  ): Promise<Outcome<RecordId, PublishStatus | 'topic_undecided' | HomeStatus>>;
  /** The retained records of a topic that is not a ledger, in the order of its chronicle. None if it is closed. */
  said(topic: Topic): readonly SignedRecord[];
  /** The state that a snapshot saves. */
  coordination(): CoordinationState;
  /** Signs, commits and pushes a dispute, in the same way as `pay` does for a payment. */
  dispute(
    topic: Topic,
    entry: RecordId,
    reason: string,
  ): Promise<Outcome<RecordId, DisputeStatus | HomeStatus>>;
  /**
   * Freezes this node's account. Use it if somebody else has the key. Records that the key signs from now on do not
   * count, unless the stewards decide otherwise. Resolves when the freeze is durable.
   */
  freeze(): Promise<void>;
  /** All accepted disputes that no fork excludes, oldest first. */
  disputes(topic: Topic): readonly DisputeView[];
  /** Every fork of the topic, with its proof. */
  conflicts(topic: Topic): readonly ConflictView[];
  /** The report on the last step that had new entries. It survives a restart. Undefined before the first such step. */
  mergeReport(): MergeDecision | undefined;
  readonly quarantine: NodeQuarantine;
  /** The proposals, votes and certificates of the stewards. */
  readonly council: NodeCouncil;
  /**
   * Saves a snapshot now, and resolves when it is durable. Rejects with a `Fault` if saving fails, or if the node has
   * no snapshot store.
   */
  keep(): Promise<void>;
  /** The snapshot store. Undefined if the node saves no snapshots. */
  readonly snapshots: SnapshotStore | undefined;

  balances(topic: Topic): ReadonlyMap<Did, bigint>;
  /** The balances that a learner's ledger has computed, if one runs. They are only for display. */
  shownBalances?(topic: Topic): ReadonlyMap<Did, bigint> | undefined;
  credit(topic: Topic, account: Did): Credit;
  /** The total that others have paid to an account, as `credit` counts it. 0 if the ledger does not report that. */
  provided(topic: Topic, account: Did): bigint;
  /**
   * The entries that name an account, oldest first. Entries with a timestamp before `since` are left out. Of the
   * others, only the last `count` are returned.
   */
  history(topic: Topic, account: Did, since?: number, count?: number): readonly HistoryRow[];
  /** The rows of `history` that a search finds. With the reference ledger, it reads no other record. */
  searchHistory(topic: Topic, account: Did, search: HistorySearch): readonly HistoryRow[];
  /**
   * Reads the change feed of an account: its new and changed entries and rulings, in the order of arrival. The cost
   * does not grow with the ledger.
   */
  readonly feed: ReadFeed;
  /** The entries, disputes and notes of a topic in reading order. The cost grows with the size of the topic. */
  chronicle(topic: Topic): Chronicle;
  verdict(id: RecordId): Verdict | undefined;
  /** A held record of a ledger, as `history` lists it. The cost does not grow with the ledger. */
  judged(id: RecordId): Omit<HistoryRow, 'change'>;

  /** This node's trust in a peer. Also works for a DID that the node has never seen. */
  trust(peer: Did): TrustView;
  /** All DIDs with a score above 0, highest score first. */
  trusted(): readonly TrustView[];
  /**
   * Signs, publishes and applies an attestation: this node trusts `subject` with `score`, for `days` days. It replaces
   * this node's earlier attestations about the subject. Resolves when all three steps are done.
   */
  attest(
    subject: Did,
    score: number,
    days: number,
  ): Promise<Outcome<RecordId, AttestStatus | HomeStatus>>;

  topics(): readonly TopicView[];
  knowledge(topic: Topic): Knowledge;
  peers(): readonly PeerView[];
  /**
   * The metrics and spans of the node. If the node runs in a real process, they include the metrics of that process.
   */
  readonly telemetry: Telemetry;
  /** Reports which layers a learner wrote. Undefined if all layers are the reference's. */
  readonly layerReport?: (() => LayerReport) | undefined;
  /** How often each counted event has occurred since the start. */
  counters(): ReadonlyMap<NodeCount, number>;

  /**
   * The records of a topic as canonical text, one per line, in causal order. Nodes that hold the same records export
   * the same bytes.
   */
  exported(topic: Topic): Iterable<string>;
  /**
   * Imports records from a file. Resolves when the new records are durable. A record counts neither as `taken` nor as
   * `refused` if the node already held it, or if it waits for ancestors or a certificate.
   */
  imported(
    topic: Topic,
    records: readonly Json[],
  ): Promise<{
    readonly taken: number;
    readonly refused: number;
    /**
     * The gossip events with which records were refused, without duplicates. `currency_not_followed` if this node does
     * not follow the currency of the records.
     */
    readonly reasons: readonly string[];
    /** The records that are not held after the import, each with its index in `records` and the reason. */
    readonly outside: readonly {
      readonly index: number;
      readonly why: GossipEvent | 'currency_not_followed';
    }[];
  }>;
  /**
   * Checks every stored record again, recomputes the ledger from the start, and compares the certificates with the
   * result. Returns one line for each problem, so an empty list means success.
   */
  verify(): Generator<{ readonly checked: number }, readonly string[]>;

  /** Whether the data directory has lost records, and whether the node signs. */
  home(): HomeView;
  /**
   * Whether the node skipped older records at its start, and has not checked them yet. While this is true, `home` may
   * not show a loss of records.
   */
  isChecking(): boolean;
  /**
   * Waits for the check of the skipped records. Resolves with false if the check found damage. The node has then ended,
   * and its next start reads all records.
   */
  check(): Promise<boolean>;
  /**
   * Lets the node sign again from this data directory. The node stops waiting for missing records, and ignores other
   * copies of the directory. If another copy also signs, the account forks. Until the node stops, its steward can vote
   * without an answer from a peer. Resolves when the decision is durable.
   */
  claim(): Promise<void>;

  /** The saved addresses to dial. Undefined if the program that starts the node gives it all addresses each time. */
  readonly addressBook?: AddressBook | undefined;
  /** The addresses that members learn from each other. */
  readonly peerExchange: PeerExchange;
  /** Adds an address to dial. */
  meet(candidate: Candidate): void;
  /**
   * Stops dialling an address. An open connection stays open.
   *
   * - With `peer` and `address`: discovery lost this address of the peer.
   * - With only `peer`: discovery lost all addresses that the peer announced.
   * - With only `address`: the address is one that a person gave.
   */
  lose(peer: Did | undefined, address?: string): void;
  /** Reports that discovery found a node that uses another transport, so no dial can succeed. */
  unlike(did: Did, address: string): void;
  /** Reports where discovery searches for peers from now on. */
  searching(search: Search): void;
  /** The clock of this computer, compared with the clocks of peers. */
  clock(): ClockView;
  /**
   * The timestamp for an entry signed now, in milliseconds since 1970. An entry that refers to a record with a later
   * timestamp can get that later timestamp.
   */
  now(): number;
  /** The timestamp of an entry that this node has just signed. If it is not this computer's time, `cause` shows why. */
  dated(entry: RecordId): { readonly timestamp: number; readonly cause: DateCause | undefined };
  /** Where discovery searches for peers. Undefined before the first call of `searching`. */
  readonly search: Search | undefined;
  /** The nodes that this node met in the last minutes and that cannot be peers, latest first. */
  foreigners(): readonly Foreigner[];
  /** Every address that a person gave to dial. */
  dials(): readonly DialView[];
  /**
   * Simulates a partition for demonstrations: closes the connections to these peers, and allows no new ones until
   * `heal` is called.
   */
  cut(peers: readonly Did[]): void;
  heal(): void;
  readonly cutPeers: readonly Did[];

  watch(listener: (event: NodeEvent) => void): Cancel;
}
