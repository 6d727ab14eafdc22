/**
 * The data of the live page and of the playground, as JSON: what running nodes report about people, payments and links.
 * Every list has a limit, so the size does not grow with the ledger. Times are milliseconds since 1970.
 */
import type { Counters, Entry } from '../recording.ts';

/** What a page asks for. */
export interface Wish {
  /** The code of a currency. If it is missing or not followed, the answer is about the first currency. */
  readonly currency?: string;
  /** Selects the people whose name or DID contains this text, in any letter case. */
  readonly find?: string;
  /** Whether the answer has the tables of `details`. */
  readonly details?: boolean;
}

/** The first items of a list, and the length of the whole list. */
export interface Some<Item> {
  readonly items: readonly Item[];
  readonly count: number;
}

/** One account. Amounts are texts, as the commands print them. */
export interface Person {
  readonly name: string;
  readonly did: string;
  /** The balance with its sign: `+7.00`, `-5.00`, `0.00`. */
  readonly balance: string;
  /** How much the account may owe: `20.00`. */
  readonly limit: string;
}

/** An entry of the ledger, or a ruling of the stewards (the members who make final decisions). */
export interface ShownPayment {
  readonly id: string;
  /** The name of the entry, such as `ann#3`. A ruling has none. */
  readonly entry?: Entry;
  /** The names of the accounts whose balance falls, and of those whose balance rises. */
  readonly from: string;
  readonly to: string;
  readonly amount: string;
  readonly atMs: number;
  readonly memo?: string;
  /** Whether it changes balances. */
  readonly counts: boolean;
  /** Whether the stewards have certified it. */
  readonly isFinal: boolean;
  /** Set if the node has signed it, and no peer is known to hold it. */
  readonly isUnconfirmed?: true;
  /** What is unusual about it: `disputed`, `does not count: over limit`. */
  readonly note?: string;
}

/** A payment by or to the member whose page it is. */
export interface OwnPayment extends ShownPayment {
  /** What it adds to her balance if it counts, with its sign. */
  readonly change: string;
  /** The state of the refund. It is set only for a payment that she has received, and that is not itself a refund. */
  readonly refund?: 'possible' | 'partial' | 'made';
}

/** The account of the member whose page it is, in the currency of the overview. */
export interface OwnAccount {
  /** An id that differs for each key and each cooperative. */
  readonly id: string;
  /** The largest amount that her node would sign now. */
  readonly spendable: string;
  /** Why that is less than her balance and her grants promise, if it is. */
  readonly shortfall?: string;
  /** Her payments, newest first. */
  readonly payments: readonly OwnPayment[];
}

/** The records of ledgers that an open link has carried in one direction. */
export interface Carried {
  readonly count: number;
  readonly last?: Entry;
}

/** A link of a node. The operator has closed a `cut` link. A `lost` link has ended for another reason. */
export interface Link {
  readonly name: string;
  readonly state: 'open' | 'cut' | 'lost';
  /** Both counts begin at 0 each time the link opens, and are 0 while it is not open. */
  readonly sent: Carried;
  readonly received: Carried;
}

/** Something that needs attention: whole sentences, and the command that helps. */
export interface Notice {
  readonly text: string;
  readonly command?: string;
}

/** A text, or a time that the page shows in the time zone of its reader. */
export type SceneCell = string | { readonly atMs: number };

/** A table behind "Details". */
export interface Table {
  readonly title: string;
  readonly headings: readonly string[];
  readonly rows: Some<readonly SceneCell[]>;
}

/** What one node reports. */
export interface Overview {
  /** The member whose node it is. */
  readonly name: string;
  /** The name of the cooperative. */
  readonly network: string;
  /** The currencies that the node follows: the code, and how people write it. */
  readonly currencies: readonly { readonly code: string; readonly unit: string }[];
  /** The code of the currency of `balance`, `people`, `sum`, `payments`, `clock` and `fingerprint`. */
  readonly currency: string;
  /** The balance of the member, with its sign. */
  readonly balance: string;
  /** Members and accounts, sorted by name so that a payment does not change the order. */
  readonly people: Some<Person>;
  /** The number of people before `find` chose among them. */
  readonly peopleCount: number;
  readonly sum: string;
  /** The payments, newest first. */
  readonly payments: Some<ShownPayment>;
  /**
   * A notice about this node's payments, in all currencies, that no peer is known to hold. It is missing if there are
   * none.
   */
  readonly unconfirmed?: Notice;
  /** The version vector of the ledger, by name. It is empty if the ledger has more than 7 authors. */
  readonly clock: Counters;
  /** A hash that is equal on two nodes if they hold the same records of the ledger. */
  readonly fingerprint: string;
  /** Links that are cut or lost come first if the list is shortened. */
  readonly links: Some<Link>;
  /**
   * The layers by the learner and those of the reference. It is set only if the node runs layers that a learner wrote.
   */
  readonly layers?: { readonly yours: readonly string[]; readonly reference: readonly string[] };
  /** The notices, the most urgent first. */
  readonly attention: readonly Notice[];
  /** The commands that print the whole lists. */
  readonly commands?: { readonly people: string; readonly payments: string };
  readonly details?: readonly Table[];
}

/** Everything on a page. The page of a node has one overview. The demo and the playground have one for each node. */
export interface Scene {
  readonly nodes: readonly Overview[];
  /** Whether the page may ask for an `Act`. */
  readonly canAct: boolean;
  /** The member's account. It is set only on the page of a node. */
  readonly account?: OwnAccount;
}

/**
 * An action of a visitor on the nodes of the demo or of the playground. `cut` separates `side` from all other nodes.
 */
export type Act =
  | { readonly act: 'pay'; readonly from: string; readonly to: string; readonly amount: string }
  | { readonly act: 'cut'; readonly side: readonly string[] }
  | { readonly act: 'heal' };

/** The result of an act. */
export type Acted = { readonly ok: true } | { readonly ok: false; readonly reason: string };
