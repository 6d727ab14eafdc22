/**
 * What a program may ask a node: the everyday methods of the control server, with the fields that are promised. The
 * manual describes all of them under "The control server"; the compiler compares these types with the methods.
 */
import type { Did, RecordId } from '#contracts/identifiers.ts';

/** An account in one currency. */
export interface Account {
  name: string;
  did: Did;
  /** With its sign: `+2.50`, `-2.50`. The balances of a currency add up to zero. */
  balance: string;
  /** How far the balance may fall below zero. */
  limit: string;
}

/** An entry of a ledger: somebody acknowledged a debt. */
export interface Entry {
  id: RecordId;
  /** When it was signed, by the clock of its author. Milliseconds since 1970. */
  timestamp: number;
  /** Who owes more after it. */
  from: string;
  /** Who provided something. */
  to: string;
  amount: string;
  /** What it changed for the account whose history this is. */
  change: string;
  memo: string | null;
  /** `accepted`, or why the entry is invalid; `reason` says the same for people. */
  status: string;
  reason: string;
  /** An accepted entry changes balances if it `stands`. After a `fork`, its author has signed another one in its place. */
  standing: string;
  /** The entry that this one gives back. */
  refunds: RecordId | null;
  /** Whether a dispute about it is open. */
  disputed: boolean;
  /** Whether this node has signed it, and no peer is known to hold it. */
  unconfirmed?: boolean;
}

/** How far this node trusts somebody. */
export interface Trust {
  name: string;
  did: Did;
  /** From 0 to 1. */
  score: number;
  class: 'Isolated' | 'Known' | 'Partner' | 'Federated';
}

/** A currency of the network. */
export interface Currency {
  name: string;
  /** How people write it, if that is not its code: `€`. */
  shown?: string;
  /** Digits after the point. */
  decimals: number;
  /** Whether this node keeps its ledger. */
  isFollowed: boolean;
}

/**
 * What stewards can decide. `baseline` is what a member may owe at first, `cap` what it may owe at most. Default:
 * `decimals` 2, `baseline` `100`, `cap` `1000`.
 */
export type Proposal =
  | {
      kind: 'member';
      account: string;
      name: string;
      currency?: string;
      baseline?: string;
      cap?: string;
    }
  | { kind: 'grant'; accounts: readonly string[]; currency?: string; baseline: string; cap: string }
  | {
      kind: 'currency';
      name: string;
      shown?: string;
      decimals?: number;
      baseline?: string;
      cap?: string;
    }
  | { kind: 'replace'; replaces: string; account: string }
  | { kind: 'stewards'; stewards: readonly string[]; quorum: number }
  | { kind: 'ruling'; dispute: string; from: string; to: string; amount: string; reason: string };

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
  }): {
    id: RecordId;
    to: string;
    amount: string;
    currency: string;
    timestamp: number;
    /** Set if this key has a fork, so that the payee cannot spend the payment. */
    keyWarning?: string;
  };
  /** Every account that an entry names, and the `idle` members whom none names. */
  'ledger.balance'(params?: { currency?: string }): {
    currency: string;
    accounts: Account[];
    idle: Account[];
    sum: string;
  };
  /** Entries that name an account, by default the own one, oldest first. `cursor` is the next `after`. */
  'ledger.history'(params?: {
    account?: string;
    currency?: string;
    after?: string;
    /** At most 1 000, which is the default. */
    limit?: number;
  }): { account: string; currency: string; entries: Entry[]; cursor: RecordId | null };
  /** Gives back what an entry gave this node. */
  'ledger.refund'(params: { entry: string; memo?: string }): {
    id: RecordId;
    refunds: RecordId;
    to: string;
    amount: string;
    currency: string;
  };
  /** Files a dispute about an entry that names this node. */
  'ledger.dispute'(params: { entry: string; reason: string }): { id: RecordId; entry: RecordId };
  /** Every dispute. `open`, `settled` if the filer got everything back, `ruled` if the stewards decided, or `moot`. */
  'ledger.disputes'(params?: { currency?: string }): {
    id: RecordId;
    entry: RecordId;
    filer: string;
    reason: string;
    state: string;
  }[];

  /** Every currency of the network. */
  'currency.list'(): Currency[];
  /** Stores the ledger of a currency from now on. */
  'currency.follow'(params: { currency: string }): Currency;
  /** Stops storing this ledger. */
  'currency.leave'(params: { currency: string }): Currency;

  /** Whom this node trusts; with `who`, how far it trusts that person. */
  'trust.list'(params?: { who?: string }): Trust[];
  /** Says to others how far this node trusts somebody, from 0 to 1, for so many days (365). */
  'trust.attest'(params: { who: string; score: number; days?: number }): Trust & { id: RecordId };

  /** The stewards, and the proposals on which they have to vote. */
  'council.status'(): {
    stewards: string[];
    /** Votes that decide. */
    quorum: number;
    isSteward: boolean;
    open: { id: RecordId; by: string; gist: string; votes: string[] }[];
  };
  /** Proposes a decision, and votes for it. For stewards. `gist` is the decision in words. */
  'council.propose'(params: Proposal): { id: RecordId; gist: string; voted: boolean };
  /** Votes for an open proposal. For stewards. */
  'council.vote'(params: { id: string }): { id: RecordId; proposal: RecordId; gist: string };

  /** The topics of this node, ledgers included. Two nodes with one `fingerprint` hold the same records. */
  'gossip.topics'(): {
    topic: string;
    access: string;
    records: number;
    /** Records that wait for other records, which this node does not have. */
    waiting: number;
    fingerprint: string;
  }[];
  /**
   * Opens a topic for notes: for everybody, or only for some people (`allowed`). It keeps so many `records` for so many
   * `days`. Default: 10 000 records, 30 days.
   */
  'gossip.open'(params: {
    topic: string;
    allowed?: readonly string[];
    /** Accepts the private topic that this person opened for you. */
    by?: string;
    records?: number;
    days?: number;
  }): { topic: string; access: string };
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
    said: { id: RecordId; author: string; timestamp: number; text: string }[];
  };

  /** Who this node is, and at which `addresses` others reach it. */
  'network.status'(): {
    did: Did;
    name: string;
    network: { name: string; id: string };
    addresses: string[];
    /** Open links. */
    peers: number;
    records: number;
  };
  /** The peers with an open link. */
  'network.peers'(): { name: string; did: Did; address: string; roundTripMs: number | null }[];
  /** Dials `host:port` until it answers, and again if that link is lost. If `forget` is true, the node stops dialling it. */
  'network.dial'(params: {
    address: string;
    forget?: boolean;
  }): { dialling: string } | { forgotten: string };
}
