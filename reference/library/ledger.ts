/**
 * `murmuration-kit/ledger`: a mutual-credit ledger, whose accounts may owe up to a limit. It needs no central server.
 *
 * All copies of the ledger that have the same records have the same balances, whatever the order of arrival. All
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
import { create } from '#reference/layers/ledger/ledger.ts';
import { copyJson, copyRecord } from './copy.ts';
import { isDid, type EntryBody, type SignedRecord } from './records.ts';

/** The ledger's decision about a record. */
export interface Verdict {
  /**
   * The result for the record.
   *
   * - `accepted`: the payment counts in the balances.
   * - `over_limit`: the account would owe more than its limit.
   * - `pending`: a record that this record depends on is missing.
   * - `forked`: the payment does not count, because its author signed two records with the same sequence.
   *
   * Every other status names a defect of the record.
   */
  readonly status: Exclude<LedgerStatus, 'duplicate'> | 'forked';
  /** An explanation for people, with the relevant numbers. */
  readonly reason: string;
}

/**
 * Records that one author signed with the same sequence. They prove equivocation, such as an attempt to spend twice.
 */
export interface Fork {
  readonly author: Did;
  /** The ids of the conflicting records, sorted. There are at least two, and at most one of them counts. */
  readonly records: readonly RecordId[];
}

/** The balances that follow from a set of signed records. */
export interface Ledger {
  /**
   * Adds a record. The caller must have got it from `open`, `write` or a replica, because the signature is not checked
   * again. Never throws. Adding a record twice, or a record of another topic, changes nothing.
   */
  add(record: SignedRecord): void;
  /** Removes a record. Pass this function as the option `forget` of a replica. */
  forget(id: RecordId): void;
  /** The balance, in the smallest unit of the currency. If it is negative, the account owes that amount. */
  balance(account: Did): bigint;
  /** The balance of every account that ever paid or was paid. Their sum is 0. */
  balances(): ReadonlyMap<Did, bigint>;
  /** Whether a payment counts in the balances. If it does not, `verdict` shows why. */
  counts(id: RecordId): boolean;
  /**
   * The verdict about a record. Undefined if the record was not added. A verdict is final, with two exceptions:
   *
   * - `pending` ends when the missing record arrives.
   * - A newly detected fork can turn `accepted` into `forked`.
   */
  verdict(id: RecordId): Verdict | undefined;
  /** All detected forks. */
  forks(): readonly Fork[];
}

/** The options of `createLedger`. All copies of a ledger must use the same options. */
export interface LedgerOptions {
  /** The topic of the ledger's records: `ledger:` and a currency, such as `ledger:hours`. */
  readonly topic: string;
  /** How much each account may owe, by DID, in the smallest unit of the currency. Other accounts may owe nothing. */
  readonly limits: { readonly [account: string]: number };
}

const FORKED: Verdict = {
  status: 'forked',
  reason:
    'its author signed two records with the same number, and this one is not on the branch that counts',
};

/**
 * Makes a ledger without records. Throws a RangeError if `topic` is not a ledger topic, or if `limits` has a key that
 * is not a DID or a value that is negative or not a whole number.
 */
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
    // `duplicate` is only the result of a second `add`, and never the verdict about a record.
    const own = layer.verdict(id) as Verdict | undefined;
    return own?.status === 'accepted' && layer.standing(id) !== 'stands' ? FORKED : own;
  };
  return {
    add(record) {
      if (record.topic === topic) layer.add(copyRecord(record) as LayerRecord);
    },
    forget: layer.forget,
    balance: (account) => layer.balance(topic, account),
    balances: () => layer.balances(topic),
    counts: (id) => verdict(id)?.status === 'accepted',
    verdict: (id) => copyJson(verdict(id)),
    forks: () =>
      layer.conflicts(topic).map(({ author, children }) => ({ author, records: children })),
  };
};

/** One payment. */
export interface Payment {
  /** The account whose balance falls. This account must sign the record. */
  readonly from: Did;
  readonly to: Did;
  /** The amount, in the smallest unit of the currency. It must be at least 1. */
  readonly amount: number | bigint;
  /** A note about the payment, with up to 4 KiB of text. */
  readonly memo?: string | undefined;
}

/**
 * Makes the body of an `icn/entry/1` record for a payment. Throws a RangeError if the amount is not a whole number from
 * 1 to `2^63 - 1`, or if `from` equals `to`.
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
