/**
 * Layer 5, the ledger: judges signed records and computes balances from them.
 *
 * A **debit** raises the balance of an account that provided a service. A **credit** lowers the balance of an account
 * that received a service.
 *
 * The receiver of the service signs the entry, so nobody can create a debt for another account. Each author numbers its
 * own records, so payments need no consensus (Guerraoui et al., PODC 2019). Preventing a double spend would still need
 * a quorum. This ledger waits for no quorum, and only detects a double spend.
 *
 * One function, the fold `F`, takes a set of records that includes all their ancestors. It computes standings (whether
 * a fork excludes a record), balances, tips (the last records of each author's chain) and conflicts. A record _counts_
 * if it is accepted and no fork excludes it. The ledger uses `F` in two ways:
 *
 * ```text
 * verdict of record e = check(e, F(causal history of e))
 * state of a node     = F(all records that the node holds)
 * ```
 *
 * A verdict is final, and is the same on every node. The state depends only on the set of records, never on the order
 * of their arrival.
 *
 * A _certificate_ is a decision of the council (the members who vote), such as a grant, a checkpoint or a ruling. The
 * causal history of `e` contains all records that `e` reaches through `previous` and `parents`. It also contains the
 * newest certificate that `e` or one of these records refers to, and all earlier certificates.
 *
 * From these certificates, a verdict uses only the grants. A grant adds credit and never removes any. Checkpoints
 * decide forks, and rulings change balances, but both affect only the state of a node. So no verdict ever changes.
 */
import type { Certified } from './certificates.ts';
import type { Genesis } from './genesis.ts';
import type { Did, RecordId, Topic } from './identifiers.ts';
import type { Outcome } from './outcome.ts';
import type { Packing } from './packing.ts';
import type { SignedRecord } from './records.ts';

/** The statuses of a verdict, in order of precedence. A record gets the first status that applies. */
export const LEDGER_STATUSES = [
  /** The record was already added. */
  'duplicate',
  /** The entry has fewer than two lines. */
  'empty',
  /** An amount is zero or negative. */
  'amount_not_positive',
  /** An amount is outside the signed 64-bit range. */
  'overflow',
  /** The sum of the debits differs from the sum of the credits. */
  'unbalanced',
  /** The balance of an account other than the author's would fall. */
  'unauthorised',
  /**
   * An ancestor or the certificate that the record refers to is missing. The record does not count until that arrives.
   */
  'pending',
  /** `previous` is not the author's record with the number `sequence - 1`, or is itself `unlinked`. */
  'sequence_conflict',
  /** The timestamp is earlier than the timestamp of `previous`. */
  'timestamp_conflict',
  /** The author would owe more than its credit limit. */
  'over_limit',
  'accepted',
] as const;
/** One of `LEDGER_STATUSES`. */
export type LedgerStatus = (typeof LEDGER_STATUSES)[number];

/** Maximum amount of one line: the largest signed 64-bit integer. */
export const AMOUNT_MAX = 9_223_372_036_854_775_807n;
/** Maximum number of records that wait for ancestors, per ledger. At this limit, the oldest is dropped. */
export const PENDING_MAX = 10_000;

/** The decision of the ledger about one record. It is final, except for `pending`. */
export interface Verdict {
  readonly status: LedgerStatus;
  /** An explanation for people, with the relevant numbers. */
  readonly reason: string;
}

/**
 * Whether a fork excludes a record, given all records that the node holds.
 *
 * - `stands`: no fork excludes the record. It counts if its verdict is `accepted`.
 * - `fork`: the record does not count. Its author signed two records after the same record, and this record is not on
 *   the part of the chain that stands.
 * - `unlinked`: the record never belonged to a chain.
 */
export type Standing = 'stands' | 'fork' | 'unlinked';

/**
 * The proof of a fork: two or more records of one author with the same `previous`. For first records, `previous` is
 * null.
 */
export interface Conflict {
  readonly topic: Topic;
  readonly author: Did;
  readonly previous: RecordId | null;
  /** The ids of the conflicting records, sorted. There are at least two. */
  readonly children: readonly RecordId[];
}

/**
 * The state of a dispute, given all records that the node holds.
 *
 * - `open`: none of the other states applies.
 * - `settled`: the other parties have refunded the amount that was due.
 * - `moot`: a fork excludes the disputed entry, so there is nothing to refund.
 * - `ruled`: the council has decided the dispute. This state has precedence over all others.
 */
export const DISPUTE_STATES = ['open', 'settled', 'moot', 'ruled'] as const;
/** One of `DISPUTE_STATES`. */
export type DisputeState = (typeof DISPUTE_STATES)[number];

/**
 * A record of kind `icn/dispute/1` that was accepted and that no fork excludes. It changes no balance.
 *
 * The ledger accepts a dispute if both conditions are true. Otherwise the verdict is `unauthorised`.
 *
 * - In the causal history of the dispute, the disputed entry is accepted and no fork excludes it.
 * - The filer is a party of that entry: its author, or an account that it names.
 *
 * A refund is an entry of another party that names the disputed entry in `refunds`. Only refunds that count are added
 * up. The dispute is refunded when `returned >= due`. The order of arrival does not matter, so all nodes with the same
 * records agree.
 */
export interface Dispute {
  readonly id: RecordId;
  readonly topic: Topic;
  readonly entry: RecordId;
  readonly filer: Did;
  readonly state: DisputeState;
  /** The amount that the entry took from the filer, in minor units. 1 if it took nothing. */
  readonly due: bigint;
  /** The amount that the entries in `refunds` gave to the filer, in minor units. */
  readonly returned: bigint;
  /** The ids of the refunds, sorted. */
  readonly refunds: readonly RecordId[];
}

/** The changes that one call of `add`, `learn` or `certify` caused. */
export interface LedgerChange {
  /** First the added record, then the records that waited for it, in the order in which they were judged. */
  readonly verdicts: readonly { readonly id: RecordId; readonly verdict: Verdict }[];
  /** The earlier records whose standing changed, sorted. */
  readonly displaced: readonly RecordId[];
  /** Balances that changed, with their new values in minor units. */
  readonly balances: readonly {
    readonly topic: Topic;
    readonly account: Did;
    readonly balance: bigint;
  }[];
}

/** The entries that a checkpoint covers, and their balances: all chains up to its heads. */
export interface Cut {
  /** The ids of the covered entries, sorted. */
  readonly ids: readonly RecordId[];
  /** The balances, sorted by topic, then by account. They include the effects of certified rulings. */
  readonly balances: readonly {
    readonly topic: Topic;
    readonly account: Did;
    readonly balance: bigint;
  }[];
}

/** A record that names an account, and its effect on the balance of that account. */
export interface HistoryRow {
  readonly record: SignedRecord;
  readonly verdict: Verdict;
  readonly standing: Standing;
  /** Whether a certified checkpoint covers the record. If so, no fork can exclude it. If not, it is provisional. */
  readonly settled: boolean;
  /** The change of the balance, in minor units. 0 if the record does not count. */
  readonly change: bigint;
}

/** What a search looks for: the records whose id begins with `prefix`, or those that refund an entry in `refunding`. */
export type HistorySearch =
  { readonly prefix: string } | { readonly refunding: ReadonlySet<RecordId> };

/** Why the ledger refuses the heads of a checkpoint, in order of precedence. */
export const CUT_STATUSES = [
  'head_unknown',
  /** A fork excludes the record, or the record does not come after the settled entries of its chain. */
  'head_not_ahead',
  'head_twice',
] as const;
/** One of `CUT_STATUSES`. */
export type CutStatus = (typeof CUT_STATUSES)[number];

/**
 * The balance and the credit limit for the next record of an account, if all held records are in the causal history of
 * that record.
 */
export interface Credit {
  readonly balance: bigint;
  /** How much the account may owe, in minor units: a payment must leave `balance >= -limit`. */
  readonly limit: bigint;
}

/** Layer 5: takes records, and returns verdicts, balances and forks. Each result depends only on the set of records. */
export interface Ledger {
  /**
   * Adds a record. The caller must have checked its id and signature with the records layer. If ancestors are missing,
   * the record is `pending` until they arrive. Adding a record twice changes nothing.
   */
  add(record: SignedRecord): LedgerChange;

  /** Returns the verdict that `add` would give, and changes nothing. An author calls it before publishing a record. */
  judge(record: SignedRecord): Verdict;

  /**
   * Removes a surplus child of a fork: gossip keeps only a few children of one record (see the effect `forget`). No
   * other record refers to the removed one, so no verdict changes.
   */
  forget(id: RecordId): void;

  /**
   * Saves and restores what the ledger has computed from its records. A ledger without `packing` gets every record
   * again at start.
   */
  readonly packing?: Packing;

  /**
   * Registers a certificate of any kind that has reached its quorum. From then on, records may refer to it. Records
   * that waited for it are judged.
   *
   * The caller must call this once for each certificate, in the order of their numbers. It must do so before `certify`,
   * because an entry that a checkpoint covers may need a later grant.
   */
  learn(certificate: Certified): LedgerChange;
  /**
   * The certificate that an author's next record must refer to, so that all the author's grants count. `links` are the
   * `previous` and the parents of that record. Undefined if no certificate grants credit to the author, or if the
   * newest such certificate is already in the causal history of `links`.
   */
  certificateFor(topic: Topic, author: Did, links: readonly RecordId[]): RecordId | undefined;

  /**
   * Applies a certificate. The caller must have checked it against this node's own ledger, and must call this once for
   * each certificate.
   *
   * The entries that a checkpoint covers are settled at once, or when they arrive. No fork can exclude a settled entry,
   * whatever else its author signs.
   */
  certify(certificate: Certified): LedgerChange;
  /** Whether an accepted checkpoint covers this record. */
  isSettled(id: RecordId): boolean;
  /** The entries and balances that a checkpoint with these heads would cover, in all topics together. */
  cut(heads: readonly RecordId[]): Outcome<Cut, CutStatus>;

  /** The verdict about this record. A fork can still exclude an accepted record: see `standing`. */
  verdict(id: RecordId): Verdict | undefined;
  /** Whether a fork excludes this record. A record counts if its standing is `stands` and its verdict is `accepted`. */
  standing(id: RecordId): Standing | undefined;

  /** The balance of an account, in minor units. 0 if no record names the account. */
  balance(topic: Topic, account: Did): bigint;
  /**
   * The balances of the accounts that a counting record or a ruling names, sorted by DID. An account is left out if no
   * ruling names it and forks exclude all records that do.
   */
  balances(topic: Topic): ReadonlyMap<Did, bigint>;
  /** The balances that people see in place of `balances`, if a learner's ledger runs beside this one. */
  shownBalances?(topic: Topic): ReadonlyMap<Did, bigint> | undefined;
  credit(topic: Topic, account: Did): Credit;
  /** The total that others have paid to an account, as `credit` counts it, in minor units. */
  provided?(topic: Topic, account: Did): bigint;

  /**
   * The tips of all chains, or of the chains of `authors`, sorted. A tip is a record that has no child in its own
   * chain, so a forked chain has several. An `unlinked` record belongs to no chain, and is neither a tip nor a child.
   */
  tips(topic: Topic, authors?: ReadonlySet<Did>): ReadonlyMap<Did, readonly RecordId[]>;
  /** All forks, or the forks of `authors`, sorted by author, then by `previous`. */
  conflicts(topic: Topic, authors?: ReadonlySet<Did>): readonly Conflict[];

  /** All accepted disputes that no fork excludes, sorted by timestamp, then by id. */
  disputes(topic: Topic): readonly Dispute[];

  /**
   * The records that name the account and have a verdict, sorted by timestamp, then by id. A ledger may leave out those
   * whose timestamp is before `since`, and all but the last `count`.
   */
  history(topic: Topic, account: Did, since?: number, count?: number): readonly RecordId[];
  /** The records of `history` that a search finds. If a ledger gives no answer, the node reads the whole history. */
  search?(topic: Topic, account: Did, search: HistorySearch): readonly RecordId[] | undefined;
}

/**
 * A fork choice rule: decides which records stand in a forked chain of one author in one topic.
 *
 * The function gets the ids of all records of the chain (none of them is `unlinked`), in the order of their arrival. It
 * returns the ids of the records that stand.
 *
 * Nodes agree only if they all use the same rule, and if the result does not depend on the order of the ids.
 */
export type StandingRule = (ids: readonly RecordId[]) => ReadonlySet<RecordId>;

/** The options of layer 5: the genesis of the network, and optionally another rule for forks. */
export interface LedgerOptions {
  /** The founding document of the network, which has the first grants. */
  readonly genesis: Genesis;
  /**
   * The fork choice rule. By default, the records before the first fork stand, and so does the child with the smallest
   * id at that fork.
   *
   * Standings, balances and disputes follow this rule. Verdicts and `credit` always apply the default rule to the
   * causal history of a record.
   */
  readonly standing?: StandingRule;
}

/** Makes layer 5, without any records. */
export type CreateLedger = (options: LedgerOptions) => Ledger;
