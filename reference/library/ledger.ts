/**
 * `murmuration-kit/ledger`: accounts that may owe up to a limit, without a server that decides.
 *
 * Every copy of the ledger that has the same records has the same balances, whatever the order in which they came. All
 * amounts are whole numbers of the smallest unit of the currency, such as cents.
 */
import {
  currencyIn,
  LEDGER_TOPIC_PATTERN,
  type Did,
  type RecordId,
} from '#contracts/identifiers.ts';
import { AMOUNT_MAX, type LedgerStatus } from '#contracts/ledger.ts';
import type { SignedRecord as LayerRecord } from '#contracts/records.ts';
import { create } from '#reference/ledger/ledger.ts';
import { isDid, type EntryBody, type SignedRecord } from './records.ts';

/** What the ledger decided about a record. */
export interface Verdict {
  /**
   * `accepted`: the payment counts in the balances. `over_limit`: the account would owe more than its limit. `pending`:
   * a record that this one names is not here. `forked`: the payment does not count any more, because its author signed two
   * records with one number. The others say what is wrong with the record.
   */
  readonly status: Exclude<LedgerStatus, 'duplicate'> | 'forked';
  /** For people: the numbers behind the status. */
  readonly reason: string;
}

/** Records that one author signed with one number: the proof that the author tried to spend twice. */
export interface Fork {
  readonly author: Did;
  /** Sorted; at least two. At most one of them counts. */
  readonly records: readonly RecordId[];
}

/** The balances that follow from a set of signed records. */
export interface Ledger {
  /**
   * Adds a record that `open`, `write` or a replica gave: its signature is not checked again. Never throws. To add a record
   * twice, or one of another topic, changes nothing.
   */
  add(record: SignedRecord): void;
  /** For the option `forget` of a replica. */
  forget(id: RecordId): void;
  /** In the smallest unit of the currency. Above 0: others owe this account. Below 0: the account owes. */
  balance(account: Did): bigint;
  /** The balance of every account that ever paid or was paid. Their sum is 0. */
  balances(): ReadonlyMap<Did, bigint>;
  /** Whether a payment counts in the balances. If it does not, `verdict` shows why. */
  counts(id: RecordId): boolean;
  /**
   * Undefined if the record was not added. A verdict is final, with two exceptions: `pending` ends when the missing record
   * comes, and a fork that comes to light can turn `accepted` into `forked`.
   */
  verdict(id: RecordId): Verdict | undefined;
  /** Every fork that came to light. */
  forks(): readonly Fork[];
}

/** What `createLedger` needs to know. All copies of a ledger need the same. */
export interface LedgerOptions {
  /** `ledger:` and a currency, such as `ledger:hours`. */
  readonly topic: string;
  /** How much each account may owe, by its DID, in the smallest unit of the currency. Other accounts may owe nothing. */
  readonly limits: { readonly [account: string]: number };
}

const FORKED: Verdict = {
  status: 'forked',
  reason:
    'its author signed two records with the same number, and this one is not on the branch that counts',
};

/** A ledger without records. Throws a RangeError if `topic` is no ledger, or if a limit is negative or not whole. */
export const createLedger = ({ topic, limits }: LedgerOptions): Ledger => {
  if (!LEDGER_TOPIC_PATTERN.test(topic)) {
    throw new RangeError(
      `topic: expected ledger: and a currency, such as ledger:hours, got ${topic}`,
    );
  }
  const grants = Object.entries(limits).map(([account, limit]) => {
    if (!isDid(account)) throw new RangeError(`limits: expected DIDs, got ${account}`);
    if (!Number.isSafeInteger(limit) || limit < 0) {
      throw new RangeError(`limits: expected a whole number for ${account}, got ${limit}`);
    }
    const untilSequence = Number.MAX_SAFE_INTEGER;
    return { account, currency: currencyIn(topic), baseline: limit, cap: limit, untilSequence };
  });
  const layer = create({
    genesis: {
      kind: 'icn/genesis/1',
      name: '',
      stewards: [],
      quorum: 1,
      currencies: [],
      grants,
      trust: [],
      names: {},
    },
  });
  const verdict = (id: RecordId): Verdict | undefined => {
    // `duplicate` is an answer to a second `add`, and no verdict about a record.
    const own = layer.verdict(id) as Verdict | undefined;
    return own?.status === 'accepted' && layer.standing(id) !== 'stands' ? FORKED : own;
  };
  return {
    add(record) {
      if (record.topic === topic) layer.add(record as LayerRecord);
    },
    forget: layer.forget,
    balance: (account) => layer.balance(topic, account),
    balances: () => layer.balances(topic),
    counts: (id) => verdict(id)?.status === 'accepted',
    verdict,
    forks: () =>
      layer.conflicts(topic).map(({ author, children }) => ({ author, records: children })),
  };
};

/** One payment. */
export interface Payment {
  /** The balance of this account falls. Only the account itself can sign that. */
  readonly from: Did;
  readonly to: Did;
  /** At least 1, in the smallest unit of the currency. */
  readonly amount: number | bigint;
  /** Up to 4 KiB of text. */
  readonly memo?: string | undefined;
}

/**
 * The body of an `icn/entry/1` record that pays somebody. Throws a RangeError if the amount is not whole, is below 1 or has
 * more than 63 bits, and if somebody would pay themselves.
 */
export const payment = ({ from, to, amount, memo }: Payment): EntryBody => {
  const whole = BigInt(amount);
  if (whole < 1n || whole > AMOUNT_MAX) {
    throw new RangeError(`amount: expected a whole number from 1 to ${AMOUNT_MAX}, got ${amount}`);
  }
  if (from === to) throw new RangeError(`from and to: expected two accounts, got ${from} twice`);
  const text = String(whole);
  return {
    accounts: [
      { account: to, debit: text },
      { account: from, credit: text },
    ],
    ...(memo !== undefined && { memo }),
  };
};
