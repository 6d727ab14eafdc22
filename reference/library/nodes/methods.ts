/**
 * What a program may ask a node: the everyday methods of the control server, with all that they take and answer. The
 * manual lists every method under "The control server". A test keeps these types equal to those of the methods.
 */
import type { RecordId } from '#contracts/identifiers.ts';
import type { CouncilRecord, CouncilStatus, Proposal, WaitingList } from './council-types.ts';
import type {
  Balances,
  Currency,
  Dispute,
  EntryCount,
  FeedPage,
  HistoryPage,
  SignedPayment,
  UnmovedPayment,
} from './ledger-types.ts';
import type { NetworkStatus, OpenTopic, Peer, TopicStatus, Trust } from './network-types.ts';

/**
 * Each method with its parameters and its answer.
 *
 * - People: a name, a DID, or the beginning or end of a DID.
 * - `currency`: a code such as `hours`. Default: the first currency of the network.
 * - Amounts: a decimal text such as `2.50`.
 * - Entries, disputes and proposals: the id, or the beginning of it.
 * - Times: milliseconds since 1970.
 */
export interface NodeMethods {
  /**
   * Signs that somebody provided something: the debt of this node grows by `amount`. Resolves when that is durable
   * on this node. `waitForDelivery` waits until a peer holds it too.
   *
   * With `once`, a call whose answer was lost can be repeated, also after a restart. Give each payment a `memo` of its own,
   * such as the number of the invoice, and `once: { since: 0, nth: 1 }`. If it is paid, the call rejects with the code
   * `paid_already`.
   */
  'ledger.pay'(params: {
    to: string;
    amount: string;
    currency?: string;
    memo?: string;
    /**
     * Pays only if this node has signed fewer than `nth` payments with the same payee, amount, currency and memo, from the
     * time `since` on. Memos are compared exactly. It does not work together with `refunds`.
     */
    once?: {
      /** Milliseconds since 1970. */
      since: number;
      nth: number;
    };
    /** The entry that this one gives back. */
    refunds?: string;
    /** Pays also to a key that would be refused, such as one that differs from a member's in a character. */
    anyway?: boolean;
    /** Pays only if the payee could spend it. If this key has a fork, the code is `key_forked`. */
    spendable?: boolean;
  }): SignedPayment & {
    /** A warning, as of an equal payment a moment ago. */
    note?: string;
  };
  /** The balance and the limit of each account. */
  'ledger.balance'(params?: { currency?: string }): Balances;
  /**
   * What is new or changed for an account, by default the own one, in the order in which this node learned of it. An item
   * comes again when a fork displaces it or when it becomes final, and may also come again unchanged. So keep the newest
   * item for each `id`. Their `change` then adds up to the balance of the account and of the keys that it replaces.
   *
   * A cursor survives a restart. The code `cursor_unknown` means that it is of another account, currency or node, or that
   * the store was restored or a key replaced since. Then empty your book, and begin again without `after`.
   */
  'ledger.feed'(params?: {
    account?: string | undefined;
    currency?: string | undefined;
    /** The `cursor` of the last answer. */
    after?: string | null | undefined;
  }): FeedPage;
  /**
   * Entries that name an account, by default the own one, oldest first. `after` skips an entry that arrives late and is
   * older than that one, and any change of an earlier entry. To follow an account, use `ledger.feed`.
   */
  'ledger.history'(params?: {
    account?: string;
    currency?: string;
    /** The id of an entry, such as the `cursor` of the last page. */
    after?: string;
    /** At most 1 000, which is the default. */
    limit?: number;
  }): HistoryPage;
  /** Gives back what an entry gave this node. With `anyway`, also if the stewards have ruled about it. */
  'ledger.refund'(params: {
    entry: string;
    memo?: string;
    anyway?: boolean;
  }): SignedPayment & { refunds: RecordId };
  /** Files a dispute about an entry that names this node. */
  'ledger.dispute'(params: { entry: string; reason: string }): {
    id: RecordId;
    entry: RecordId;
    peers: number;
  };
  /** The disputes in a currency, or `everywhere`. */
  'ledger.disputes'(params?: { currency?: string; everywhere?: boolean }): Dispute[];

  /** Every currency of the network. */
  'currency.list'(): Currency[];
  /** Stores the ledger of a currency from now on. */
  'currency.follow'(params: { currency: string }): Currency;
  /** Stops storing this ledger. */
  'currency.leave'(params: { currency: string }): Currency;

  /** Whom this node trusts; with `who`, how far it trusts that person. */
  'trust.list'(params?: { who?: string }): Trust[];
  /** Says to others how far this node trusts somebody, from 0 to 1, for so many days (365). */
  'trust.attest'(params: {
    who: string;
    score: number;
    days?: number;
  }): Trust & { id: RecordId; peers: number };

  /** The stewards, and the proposals on which they have to vote. */
  'council.status'(): CouncilStatus;
  /** The newcomers who wait for admission. */
  'council.waiting'(): WaitingList;
  /** Proposes a decision, and votes for it. A running node votes for a plain checkpoint in its turn. For stewards. */
  'council.propose'(params: Proposal): CouncilRecord & {
    voted: boolean;
    /** Why the vote failed. */
    refused: string | null;
    /** The credit limits before and after, in words. */
    limits: string[];
  };
  /** Votes for an open proposal. With `anyway`, the steward confirms an unusual vote. For stewards. */
  'council.vote'(params: { id: string; anyway?: boolean }): CouncilRecord & { proposal: RecordId };
  /** Takes back an own proposal. */
  'council.withdraw'(params: { id: string }): CouncilRecord & { proposal: RecordId };

  /** The topics of this node, ledgers included. */
  'gossip.topics'(): TopicStatus[];
  /**
   * Opens a topic for notes: for everybody, or only for some people (`allowed`). It keeps so many `records` for so many
   * `days`. Default: 10 000 records, 30 days.
   */
  'gossip.open'(params: {
    topic: string;
    allowed?: readonly string[];
    /** Accepts the private topic that this person opened for you. */
    by?: string;
    /** Opens the topic for everybody, although somebody has opened a private one of this name for you. */
    public?: boolean;
    /** Opens it only for those whom this node trusts so far. */
    minTrust?: Trust['class'];
    /** A `local` topic is for this node only. Default: `network`. */
    scope?: 'network' | 'local';
    records?: number;
    days?: number;
  }): OpenTopic;
  /** Closes it on this node. */
  'gossip.close'(params: { topic: string }): { closed: string };
  /** Signs a note and sends it to the readers of an open topic. */
  'gossip.publish'(params: { topic: string; text: string }): { id: RecordId; topic: string };
  /** The notes of an open topic; each comes after those that its author had read. */
  'gossip.said'(params: {
    topic: string;
    /** The last so many notes. At most 1 000, which is the default. */
    limit?: number;
  }): {
    topic: string;
    said: {
      id: RecordId;
      author: string;
      sequence: number;
      timestamp: number;
      kind: string;
      text: string;
    }[];
  };

  /** Who this node is, and at which `addresses` others reach it. */
  'network.status'(): NetworkStatus;
  /** The peers with an open link. */
  'network.peers'(): Peer[];
  /**
   * Waits until this node has all that its linked peers have, and they have its payments. Rejects with the code
   * `no_peer_answered` or `sync_incomplete` after `timeoutMs`, which is at most 60 000.
   */
  'network.sync'(params: { timeoutMs: number }): {
    /** The names of those who answered. */
    peers: string[];
    /** Payments that this node has made meanwhile. */
    unconfirmed: EntryCount[];
    /** Set if this key is replaced. */
    keyWarning?: string;
    unmoved?: UnmovedPayment[];
  };
  /** Dials `host:port` until it answers, and again if that link is lost. If `forget` is true, the node stops dialling it. */
  'network.dial'(params: {
    address: string;
    forget?: boolean;
  }): { dialling: string; remembered?: true } | { forgotten: string };
}
