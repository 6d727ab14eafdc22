/** The types of the answers of the `ledger` and `currency` methods of `murmuration-kit/node`. */
import type { Did, RecordId } from '#contracts/identifiers.ts';

/** The currency of the amounts in an answer. */
export interface Unit {
  /** The code of the currency, such as `eur`. */
  currency: string;
  /** How people write the currency, such as `€`, if that differs from its code. */
  shown?: string;
}

/** A currency of the network. */
export interface Currency {
  name: string;
  /** How people write the currency, such as `€`, if that differs from its code. */
  shown?: string;
  /** The number of digits after the decimal point. */
  decimals: number;
  /**
   * Whether this node follows the currency, and so shows its ledger. It stores the ledger of a founding currency in any
   * case.
   */
  isFollowed: boolean;
  isFounding: boolean;
  /** The number of the certificate that added the currency. Null for a founding currency. */
  since: number | null;
  /** The reason why this node has not accepted the stewards' next decision about the currency, or null. */
  hindrance: string | null;
}

/** An account in one currency. */
export interface Account {
  name: string;
  did: Did;
  /** The balance with its sign, such as `+2.50` or `-2.50`. The balances of a currency add up to zero. */
  balance: string;
  /** How far the balance may fall below zero. */
  limit: string;
}

/** A number of entries in one currency. */
export interface EntryCount extends Unit {
  count: number;
}

/** A payment of a replaced key that is not in the balance which moved to the new key. */
export interface UnmovedPayment extends Unit {
  id: RecordId;
  /** The name of the member. `did` is the old key. */
  name: string;
  did: Did;
  to: string;
  amount: string;
  /** The command with which a steward moves the debt to the new key. */
  command: string | null;
  isSteward: boolean;
}

/** Problems that keep members from spending their credit, and that the stewards have to repair. */
export interface Obstacles {
  /** Keys with a fork. `state` is `undecided`, `decided` or `frozen`. */
  forks: { name: string; did: Did; currency: string; state: string }[];
  /** Credit that an account lacks, and the `command` with which a steward grants it. */
  shortfalls: (Unit & {
    name: string;
    did: Did;
    amount: string;
    cause: string;
    command: string | null;
  })[];
  unmoved: UnmovedPayment[];
}

/** The answer of `ledger.balance`. */
export interface Balances extends Unit, Obstacles {
  /** A warning if this node's key is no member's, so that peers give it no records. */
  notServed?: string;
  /** The accounts that appear in a ruling, or in an entry that counts. */
  accounts: Account[];
  /** The members who are not in `accounts`. */
  idle: Account[];
  sum: string;
  /** The other currencies, unless the call named one. */
  others: Unit[];
}

/** A payment that this node has signed, and that is durable here. */
export interface SignedPayment extends Unit {
  id: RecordId;
  to: string;
  amount: string;
  timestamp: number;
  /** The reason why `timestamp` is not the time of this computer, or null. */
  dated: string | null;
  /** The number of open links. */
  peers: number;
  isRunning: boolean;
  /** A warning if this key has a fork, so that the payee cannot spend the payment. */
  keyWarning?: string;
}

/** The present state of an entry (a payment), or of a ruling of the stewards. */
export interface FeedItem {
  id: RecordId;
  kind: 'entry' | 'ruling';
  /** The signer of the record. `sequence` is the record's number in the chain of that key. */
  author: string;
  sequence: number;
  /** The time of signing, in milliseconds since 1970, by the clock of the author. */
  timestamp: number;
  /** The payer, who owes more afterwards. */
  from: string;
  /** The payee, who has provided something. */
  to: string;
  /** The amount in the record, whether it counts or not. For your bookkeeping, use `change`. */
  amount: string;
  /**
   * The item's present effect on the requested account, such as `+2.50` or `-2.50`. It is `0.00` if the item does not
   * count.
   */
  change: string;
  /**
   * One line for each account in the record. Identify a person by `did`: a name can change, and the feed does not
   * repeat the item then.
   */
  lines: { name: string; did: Did; change: string }[];
  /** The memo of an entry, or the reason of a ruling. */
  memo: string | null;
  /** Either `accepted`, or the status that shows why the entry is invalid. `reason` explains it for people. */
  status: string;
  reason: string;
  /**
   * An accepted entry changes balances if this is `stands`. If its author has signed two entries with one number, one
   * of them and all later entries have the value `fork`, until the stewards choose a branch. An `unlinked` entry
   * belongs to no chain.
   */
  standing: string;
  /**
   * Whether a checkpoint of the stewards covers the entry, so that no fork can displace it any more. A branch that the
   * stewards have not chosen never becomes settled. A ruling is always settled.
   */
  settled: boolean;
  /** The entry that this one refunds. */
  refunds: RecordId | null;
}

/** The answer of `ledger.feed`. */
export interface FeedPage extends Unit {
  /** As in `Balances`. */
  notServed?: string;
  account: string;
  /** The new and changed items. Each replaces an earlier item with the same id. */
  items: FeedItem[];
  /**
   * The ids of displaced entries that the node has deleted. The caller must delete them after it has applied `items`.
   * The list may have ids that you never saw.
   */
  removed: RecordId[];
  /** The value of `after` for the next call. Store it together with the items that you have applied. */
  cursor: string;
  /** Whether to call again at once, even if there were no items. */
  more: boolean;
}

/** An entry or ruling in the history of an account. */
export interface Entry extends FeedItem {
  /** The probable time of signing, if `timestamp` is wrong. */
  estimate: number | null;
  /** The balance of the account after this entry. */
  balance: string | null;
  /** One line for each account in the record. `balance` is null for accounts other than the requested one. */
  lines: { name: string; did: Did; change: string; balance: string | null }[];
  /** The certificate that grants the credit which this entry needs. */
  certificate: RecordId | null;
  /** Whether a dispute about the entry is open. */
  disputed: boolean;
  /** Whether the account of its author is frozen. */
  frozen: boolean;
  /** Whether it is an `UnmovedPayment`. */
  unmoved: boolean;
  /** Whether this node has signed the entry, and no peer is known to store it. */
  unconfirmed: boolean;
}

/** The answer of `ledger.history`. */
export interface HistoryPage extends Unit {
  account: string;
  did: Did | null;
  /** The present balance, which does not depend on the page. */
  balance: string | null;
  entries: Entry[];
  rulings: Entry[];
  /** The value of `after` for the next page. Null on the last page. */
  cursor: RecordId | null;
  /** The number of this node's payments that no peer is known to store, for each currency. */
  unconfirmed: EntryCount[];
  /**
   * The other currencies in which the account has entries, unless the call named a currency. `idle` has those in which
   * it has only a balance.
   */
  others: EntryCount[];
  idle: (Unit & { balance: string })[];
  isSteward: boolean;
  /** As in `Balances`. */
  notServed?: string;
}

/** A dispute about an entry. */
export interface Dispute extends Unit {
  id: RecordId;
  entry: RecordId;
  filer: string;
  isOwn: boolean;
  reason: string;
  /**
   * The state: `open`, `settled` if everything was refunded, `ruled` if the stewards decided, or `moot` if the entry
   * does not count because of a fork.
   */
  state: string;
  /** Whether the dispute is a real objection. False if it only carries a decision of the stewards. */
  isObjection: boolean;
  timestamp: number;
  estimate: number | null;
  /** The amount that the entry took from the filer. `due` is the same, but at least one minor unit. */
  owed: string;
  due: string;
  /** The amount that the entries in `refunds` gave back to the filer. */
  returned: string;
  refunds: RecordId[];
  /** The amount that the entry gave the filer. `givenBack` is the amount that the filer has paid back. */
  gave: string;
  givenBack: string;
}
