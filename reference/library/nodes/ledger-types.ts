/** What the methods of ledgers and currencies answer. */
import type { Did, RecordId } from '#contracts/identifiers.ts';

/** The currency of the amounts in an answer. */
export interface Unit {
  /** Its code, such as `eur`. */
  currency: string;
  /** How people write it, if that is not its code: `€`. */
  shown?: string;
}

/** A currency of the network. */
export interface Currency {
  name: string;
  /** How people write it, if that is not its code: `€`. */
  shown?: string;
  /** Digits after the point. */
  decimals: number;
  /** Whether this node shows its ledger. It stores a founding currency in any case. */
  isFollowed: boolean;
  isFounding: boolean;
  /** The number of the certificate that added it. */
  since: number | null;
  /** Why this node has not accepted the next decision about it. */
  hindrance: string | null;
}

/** An account in one currency. */
export interface Account {
  name: string;
  did: Did;
  /** With its sign: `+2.50`, `-2.50`. The balances of a currency add up to zero. */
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
  /** The member, and the old key. */
  name: string;
  did: Did;
  to: string;
  amount: string;
  /** What a steward types to move the debt. */
  command: string | null;
  isSteward: boolean;
}

/** What the stewards have to repair, because it keeps members from spending their credit. */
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
  /** Every account that a counting entry or a ruling names. */
  accounts: Account[];
  /** The other members. */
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
  /** Why `timestamp` is not the time of this computer. */
  dated: string | null;
  /** Open links. */
  peers: number;
  isRunning: boolean;
  /** Set if this key has a fork, so that the payee cannot spend the payment. */
  keyWarning?: string;
}

/** The present state of an entry, in which somebody acknowledged a debt, or of a ruling of the stewards. */
export interface FeedItem {
  id: RecordId;
  kind: 'entry' | 'ruling';
  /** Who signed it, and its number in the chain of that key. */
  author: string;
  sequence: number;
  /** When it was signed, by the clock of its author. Milliseconds since 1970. */
  timestamp: number;
  /** Who owes more after it. */
  from: string;
  /** Who provided something. */
  to: string;
  /** What the record says, whether it counts or not. Book `change`. */
  amount: string;
  /** What it changes now for the account that was asked for: `+2.50`, `-2.50`, or `0.00` if it does not count. */
  change: string;
  /** Each account that it names. Know a person by `did`: a name can change, and the item does not come again for that. */
  lines: { name: string; did: Did; change: string }[];
  /** Of a ruling: its reason. */
  memo: string | null;
  /** `accepted`, or why the entry is invalid; `reason` says the same for people. */
  status: string;
  reason: string;
  /**
   * An accepted entry changes balances if it `stands`. If its author has signed two entries with one number, one of them
   * and all later entries are a `fork`, until the stewards choose a branch. An `unlinked` entry fits no chain.
   */
  standing: string;
  /**
   * Whether a checkpoint of the stewards covers it, so that no fork can displace it any more. A branch that the stewards
   * have not chosen never becomes settled. A ruling always is.
   */
  settled: boolean;
  /** The entry that this one gives back. */
  refunds: RecordId | null;
}

/** The answer of `ledger.feed`. */
export interface FeedPage extends Unit {
  account: string;
  /** Each one replaces an earlier item with its id. */
  items: FeedItem[];
  /**
   * The ids of displaced entries that the node has deleted. Delete them after you have booked `items`. The list may have
   * ids that you never saw.
   */
  removed: RecordId[];
  /** The next `after`. Store it together with what you have booked. */
  cursor: string;
  /** Whether to ask again at once, also if there were no items. */
  more: boolean;
}

/** An entry or ruling in the history of an account. */
export interface Entry extends FeedItem {
  /** The probable time of signing, if `timestamp` is wrong. */
  estimate: number | null;
  /** The balance of the account after it. */
  balance: string | null;
  /** Each account that it names. Other accounts have no `balance` here. */
  lines: { name: string; did: Did; change: string; balance: string | null }[];
  /** The certificate with the credit that it needs. */
  certificate: RecordId | null;
  /** Whether a dispute about it is open. */
  disputed: boolean;
  /** Whether the account of its author is frozen. */
  frozen: boolean;
  /** Whether it is an `UnmovedPayment`. */
  unmoved: boolean;
  /** Whether this node has signed it, and no peer is known to hold it. */
  unconfirmed: boolean;
}

/** The answer of `ledger.history`. */
export interface HistoryPage extends Unit {
  account: string;
  did: Did | null;
  /** The present balance, whatever the page. */
  balance: string | null;
  entries: Entry[];
  rulings: Entry[];
  /** The `after` of the next page; null on the last one. */
  cursor: RecordId | null;
  /** Own payments that no peer is known to hold. */
  unconfirmed: EntryCount[];
  /** Unless the call named a currency: the others in which the account has entries, and those with only a balance. */
  others: EntryCount[];
  idle: (Unit & { balance: string })[];
  isSteward: boolean;
}

/** A dispute about an entry. */
export interface Dispute extends Unit {
  id: RecordId;
  entry: RecordId;
  filer: string;
  isOwn: boolean;
  reason: string;
  /** `open`, `settled` if everything was given back, `ruled` if the stewards decided, or `moot`. */
  state: string;
  /** False if it only carries a decision of the stewards. */
  isObjection: boolean;
  timestamp: number;
  estimate: number | null;
  /** What the entry took from the filer. `due` is the same, but at least the smallest amount. */
  owed: string;
  due: string;
  /** What the entries in `refunds` gave back to the filer. */
  returned: string;
  refunds: RecordId[];
  /** What the entry gave the filer, and what the filer has paid back. */
  gave: string;
  givenBack: string;
}
