/**
 * The types of the methods that a program calls with `ask` of `murmuration-kit/node`. They are the everyday methods of
 * the control server, with all their parameters and answers. The manual lists every method under "The control server".
 * A test keeps these types equal to those of the methods.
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
 * The methods of a node, each with its parameters and its answer. Values have these forms:
 *
 * - People: a name, a DID, or the beginning or end of a DID.
 * - `currency`: a code such as `hours`. Default: the first currency of the network.
 * - Amounts: a decimal string such as `2.50`.
 * - Entries, disputes and proposals: the id, or the beginning of it.
 * - Times: milliseconds since 1970.
 */
export interface NodeMethods {
  /**
   * Pays `to`: signs an entry that lowers the balance of this node by `amount`. Resolves when the entry is durable on
   * this node. `waitForDelivery` waits until a peer stores it too.
   *
   * With `once`, the call is idempotent: if its answer was lost, you can repeat it, even after a restart. Give each
   * payment a `memo` of its own, such as the number of the invoice, and `once: { since: 0, nth: 1 }`. If the payment
   * was already made, the call rejects with the code `paid_already`.
   */
  'ledger.pay'(params: {
    to: string;
    amount: string;
    currency?: string;
    memo?: string;
    /**
     * Pays only if this node has signed fewer than `nth` payments with the same payee, amount, currency and memo, from
     * the time `since` on. Memos are compared exactly. This option cannot be combined with `refunds`.
     */
    once?: {
      /** Milliseconds since 1970. */
      since: number;
      nth: number;
    };
    /** The entry that this payment refunds. */
    refunds?: string;
    /**
     * Pays even if the payee is no member (the codes `person_not_member`, `person_similar` and `person_replaced`), or
     * could not spend the payment because this node's key has a fork (`key_forked`).
     */
    anyway?: boolean;
    /** With this, `anyway` confirms only the payee, and a fork still gives `key_forked`. */
    spendable?: boolean;
  }): SignedPayment & {
    /** A warning, for example that an equal payment was made a moment ago. */
    note?: string;
  };
  /** The balance and the limit of each account. */
  'ledger.balance'(params?: { currency?: string }): Balances;
  /**
   * The new and changed items of an account, by default this node's, in the order in which this node learned of them.
   * An item comes again when a fork displaces it or when it becomes final, and may also come again unchanged. So the
   * caller must keep only the newest item for each `id`. The `change` of these items adds up to the balance of the
   * account and of the keys that it replaces.
   *
   * A cursor survives a restart. The code `cursor_unknown` means that the cursor belongs to another account, currency
   * or node, or that the store was restored or a key was replaced since. Then discard your items, and begin again
   * without `after`.
   */
  'ledger.feed'(params?: {
    account?: string | undefined;
    currency?: string | undefined;
    /** The `cursor` of the last answer. */
    after?: string | null | undefined;
  }): FeedPage;
  /**
   * The entries of an account, by default this node's, oldest first. Paging with `after` misses an older entry that
   * arrives late, and any change of an earlier entry. To follow an account, use `ledger.feed`.
   */
  'ledger.history'(params?: {
    account?: string;
    currency?: string;
    /** The id of an entry, such as the `cursor` of the last page. */
    after?: string;
    /** The maximum number of entries. It is at most 1 000, which is the default. */
    limit?: number;
  }): HistoryPage;
  /**
   * Refunds the amount that an entry gave this node. With `anyway`, it does so even if the stewards have ruled on the
   * entry, or this node's key has a fork.
   */
  'ledger.refund'(params: {
    entry: string;
    memo?: string;
    anyway?: boolean;
  }): SignedPayment & { refunds: RecordId };
  /** Files a dispute about an entry that involves this node's account. */
  'ledger.dispute'(params: { entry: string; reason: string }): {
    id: RecordId;
    entry: RecordId;
    peers: number;
  };
  /** The disputes in one currency, or with `everywhere` in all currencies. */
  'ledger.disputes'(params?: { currency?: string; everywhere?: boolean }): Dispute[];

  /** Every currency of the network. */
  'currency.list'(): Currency[];
  /** Follows a currency: this node stores and shows its ledger. */
  'currency.follow'(params: { currency: string }): Currency;
  /** Leaves a currency: this node stops receiving its entries. The ledger of a founding currency is only hidden. */
  'currency.leave'(params: { currency: string }): Currency;

  /** The people whom this node trusts. With `who`, the answer shows how far it trusts that person. */
  'trust.list'(params?: { who?: string }): Trust[];
  /**
   * Publishes how far this node trusts somebody, as a `score` from 0 to 1. It is valid for `days` days (default: 365).
   */
  'trust.attest'(params: {
    who: string;
    score: number;
    days?: number;
  }): Trust & { id: RecordId; peers: number };

  /** The stewards, and the proposals on which they have to vote. */
  'council.status'(): CouncilStatus;
  /** The newcomers who wait for admission. */
  'council.waiting'(): WaitingList;
  /**
   * Proposes a decision, and votes for it. For a checkpoint that decides no fork, a running node votes later, in its
   * turn. Only stewards can propose.
   */
  'council.propose'(params: Proposal): CouncilRecord & {
    voted: boolean;
    /** The reason why this node's vote failed, or null. */
    refused: string | null;
    /** The credit limits before and after, in words. */
    limits: string[];
  };
  /** Votes for an open proposal. With `anyway`, the steward confirms an unusual vote. Only stewards can vote. */
  'council.vote'(params: { id: string; anyway?: boolean }): CouncilRecord & { proposal: RecordId };
  /** Withdraws a proposal of this node. */
  'council.withdraw'(params: { id: string }): CouncilRecord & { proposal: RecordId };

  /** The topics of this node, ledgers included. */
  'gossip.topics'(): TopicStatus[];
  /**
   * Opens a topic for notes, either for all members or only for the people in `allowed`. The topic keeps at most
   * `records` records, for `days` days. Default: 10 000 records, 30 days. To join a private topic, always give `by`:
   * the name alone opens a topic for all members if the invitation has not arrived.
   */
  'gossip.open'(params: {
    topic: string;
    allowed?: readonly string[];
    /** Accepts the private topic that this person opened for you, and never opens another one. */
    by?: string;
    /** Opens the topic for all members, even if you are invited to a private one of this name. It undoes `public`. */
    members?: boolean;
    /** Lets keys that are no members read too. A topic that is open for members keeps its notes and its limits. */
    public?: boolean;
    /** Opens the topic only for members who have at least this trust class on this node. */
    minTrust?: Trust['class'];
    /** A `local` topic is for this node only. Default: `network`. */
    scope?: 'network' | 'local';
    records?: number;
    days?: number;
  }): OpenTopic & {
    /** For a private topic, what the other readers give as `by`: the opener's name, or else the whole DID. */
    by?: string;
    /** The listed readers who are no members. They read nothing until they are admitted. */
    unadmitted?: string[];
    /** Is set if an open topic got new limits, which apply from the next start. */
    needsRestart?: boolean;
  };
  /** Closes a topic on this node. */
  'gossip.close'(params: { topic: string }): { closed: string };
  /** Signs a note and sends it to the readers of an open topic. */
  'gossip.publish'(params: { topic: string; text: string }): { id: RecordId; topic: string };
  /** The notes of an open topic, in causal order: each comes after those that its author had read. */
  'gossip.said'(params: {
    topic: string;
    /** How many of the last notes to return. It is at most 1 000, which is the default. */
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

  /** The identity and state of this node, with the `addresses` at which others reach it. */
  'network.status'(): NetworkStatus;
  /** The peers with an open link. */
  'network.peers'(): Peer[];
  /**
   * Waits until this node has all records of its linked peers, and they have its payments. Rejects with the code
   * `no_peer_answered` or `sync_incomplete` after `timeoutMs`, which is at most 60 000. Rejects with `key_forked` if a
   * fork excludes a payment of this node's key.
   */
  'network.sync'(params: { timeoutMs: number }): {
    /** The names of the peers that answered. */
    peers: string[];
    /** Counts the payments that this node has made during the call, and that no peer is known to store. */
    unconfirmed: EntryCount[];
    /** A warning if this node's key is replaced. */
    keyWarning?: string;
    unmoved?: UnmovedPayment[];
  };
  /** Dials `host:port` until it answers, and again if that link is lost. If `forget` is true, the node stops dialling it. */
  'network.dial'(params: {
    address: string;
    forget?: boolean;
  }): { dialling: string; remembered?: true } | { forgotten: string };
}
