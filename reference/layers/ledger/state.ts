/**
 * The data structures of the incremental ledger. The functions of the other files in this folder work on them.
 *
 * The bodies of records stay in the record store. The ledger keeps only what it needs to validate later records: the
 * position of a record in its author's chain, its amounts, and its causal history. Each record is one row in a table of
 * columns (shared/columns/columns.ts), and the number of that row identifies it here.
 */
import type { Verdict } from '#contracts/ledger.ts';
import type { Did, RecordId, Topic } from '#contracts/identifiers.ts';
import { Column, Lists } from '#reference/layers/shared/columns/columns.ts';
import { Ids } from '#reference/layers/shared/columns/ids.ts';
import type { Limits } from './limits.ts';

/** The records of one ledger, their balances, and the credit limits. */
export interface LedgerState {
  readonly rows: Rows;
  readonly topics: Map<Topic, TopicState>;
  /** The number of chains in all topics, and so the length of a frontier vector. */
  chainsCount: number;
  readonly limits: Limits;
}

/** The number of a record that has its final verdict. Rows count from 1, in the order of insertion. */
export type Row = number;
/** The row of a record that is part of its author's chain, or ROOT. */
export type LinkedRow = Row;
/** The row before the first record of every chain. Its sequence is 0. */
export const ROOT: LinkedRow = 0;
/** The value in `Rows.previous` for a record that is not part of a chain. */
export const UNLINKED = -1;

/** The last row that stands (no fork excludes it) in a chain, negated if a fork ends the chain there (frontier.ts). */
export type Frontier = number;

/** An amount in minor units. It is a `number` where that is exact, because a `bigint` takes four times the memory. */
export type Amount = number | bigint;

export const compact = (amount: bigint): Amount => {
  const number = Number(amount);
  return Number.isSafeInteger(number) ? number : amount;
};

/** Adds two amounts exactly, also beyond the safe range of `number`. */
export const plus = (one: Amount, other: Amount): Amount =>
  typeof one === 'number' && typeof other === 'number' && Number.isSafeInteger(one + other)
    ? one + other
    : compact(BigInt(one) + BigInt(other));

/** The table of all records that have their final verdict. */
export interface Rows {
  readonly ids: Ids<RecordId>;
  readonly timestamps: Column<Float64Array>;
  /** The verdicts of the refused records. A row that is not in this map is accepted. */
  readonly verdicts: Map<Row, Verdict>;
  /** The row of `previous`, ROOT for a first record, or UNLINKED. */
  readonly previous: Column<Int32Array>;
  /** The frontier vector of each record: its causal history and the record itself, as one frontier for each chain. */
  readonly vectors: Lists;
  /** The number of the newest certificate that the record or one of its ancestors names, or 0. */
  readonly certificateNumbers: Column<Int32Array>;
  /**
   * The nets (see `Net`) of all records, also of those that do not count (refused, or excluded by a fork). The nets of
   * a row begin at its value in `netStarts`.
   */
  readonly netAccounts: Account[];
  readonly netAmounts: Amount[];
  readonly netStarts: Column<Int32Array>;

  // The remaining columns are derived from those above (`indexRow` in insert.ts).
  /** The branch of each row, or undefined if the record is not part of a chain. */
  readonly branches: (Branch | undefined)[];
  readonly sequences: Column<Int32Array>;
  /** The sum of the author's own nets in the accepted records up to and including this row. It is never positive. */
  readonly spent: Amount[];
}

/** Makes a state without records. Row 0 is ROOT. */
export const createState = (limits: Limits): LedgerState => {
  const rows: Rows = {
    ids: new Ids(),
    timestamps: new Column(Float64Array, [0]),
    verdicts: new Map(),
    previous: new Column(Int32Array, [UNLINKED]),
    vectors: new Lists(),
    certificateNumbers: new Column(Int32Array, [0]),
    netAccounts: [],
    netAmounts: [],
    netStarts: new Column(Int32Array, [0, 0]),
    branches: [undefined],
    sequences: new Column(Int32Array, [0]),
    spent: [0],
  };
  rows.vectors.push([]);
  return { rows, topics: new Map(), chainsCount: 0, limits };
};

/** Accounts and chains of one topic. */
export interface TopicState {
  readonly accounts: Map<Did, Account>;
  readonly chains: Map<Did, Chain>;
}

/** Debits minus credits of one account in one record, in minor units. */
export interface Net {
  readonly account: Account;
  readonly amount: bigint;
}

/** One account in one topic. */
export interface Account {
  readonly topic: Topic;
  readonly did: Did;
  balance: bigint;
  /** How many counting records and rulings name this account. */
  mentions: number;
  /** The sum of the account's nets in rulings of the stewards. `rulings` is the number of these rulings. */
  ruled: bigint;
  rulings: number;
  /** The records that name this account, whether they count or not, in the order of insertion. */
  history: Row[];
  /** The chains that have paid to this account, and their running totals (receipts.ts). */
  readonly payers: Set<Chain>;
  readonly receipts: Map<Branch, Receipts>;
}

/** The payments of one branch to one account: the sequence of each payment, and the total up to it. */
export interface Receipts {
  readonly sequences: number[];
  readonly totals: Amount[];
}

/** The records of one author in one topic: a path if the author is honest, a tree if not. */
export interface Chain {
  /** The index of this chain in every frontier vector. */
  readonly index: number;
  readonly topic: Topic;
  readonly author: Did;
  /** The branch that begins with ROOT. */
  readonly trunk: Branch;
  /** The other branches, by the row that they fork from, in the order of insertion. */
  readonly sides: Map<LinkedRow, readonly Branch[]>;
  /** The rows with two or more children. */
  readonly forks: Set<LinkedRow>;
  /** The frontier of the chain, given all stored records. */
  frontier: Frontier;
  /** The rows that stand by a rule from the options (fork-choice.ts). Undefined without such a rule or a fork. */
  standingRows: ReadonlySet<LinkedRow> | undefined;
  /** The last row that a checkpoint covers (settlement.ts), or ROOT. */
  settled: LinkedRow;
}

/** A path in a chain. Where a row has several children, the branch continues with the one that was inserted first. */
export interface Branch {
  readonly chain: Chain;
  /** The sequence of its first row. */
  readonly from: number;
  /** The row that it forks from, and the branch of that row. The trunk has ROOT and null. */
  readonly fork: LinkedRow;
  readonly parent: Branch | null;
  readonly rows: LinkedRow[];
}
