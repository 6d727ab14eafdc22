/**
 * Validation in the incremental ledger: computes the verdict of a record from its own lines and its causal history.
 * `verdictOf` in plain/ledger.ts has the same rules without the reasons.
 *
 * A record whose ancestors have all arrived gets the same verdict on every node. The verdict depends only on what the
 * author could know when it signed, and not on other records, on the time, or on who delivered the record.
 */
import { AMOUNT_MAX, type LedgerStatus, type Verdict } from '#contracts/ledger.ts';
import { isLinked } from './chain.ts';
import { disputedBy } from './disputes.ts';
import type { ValidationContext } from './validation-context.ts';
import { ACCEPTED } from './stored-entry.ts';

/** The verdict of a record: the first status that applies, in the order of LEDGER_STATUSES. */
export const validate = (context: ValidationContext): Verdict =>
  refusal('duplicate', addedBefore(context)) ??
  refusal('empty', tooFewLines(context)) ??
  refusal('amount_not_positive', amountTooLow(context)) ??
  refusal('overflow', amountTooHigh(context)) ??
  refusal('unbalanced', unequalSides(context)) ??
  refusal('unauthorised', chargesAnother(context) ?? context.objection()) ??
  refusal('pending', lacksSomething(context)) ??
  refusal('sequence_conflict', breaksChain(context)) ??
  refusal('timestamp_conflict', datedTooEarly(context)) ??
  refusal('over_limit', owesTooMuch(context)) ??
  ACCEPTED;

const refusal = (status: LedgerStatus, reason: string | undefined): Verdict | undefined =>
  reason === undefined ? undefined : { status, reason };

/** Checks one rule. Returns a human-readable reason if the record breaks it, and otherwise undefined. */
type Rule = (context: ValidationContext) => string | undefined;

const addedBefore: Rule = ({ isKnown, record }) =>
  isKnown ? `${record.id} was added before` : undefined;

const tooFewLines: Rule = ({ record, form: { amounts } }) =>
  amounts.length < 2 && disputedBy(record) === undefined
    ? `${amounts.length} lines, at least 2 needed`
    : undefined;

const amountTooLow: Rule = ({ form }) => {
  const low = form.amounts.find((amount) => amount <= 0n);
  return low === undefined ? undefined : `an amount of ${low}`;
};

const amountTooHigh: Rule = ({ form }) => {
  const high = form.amounts.find((amount) => amount > AMOUNT_MAX);
  return high === undefined ? undefined : `an amount of ${high}, at most ${AMOUNT_MAX} allowed`;
};

const unequalSides: Rule = ({ form }) => {
  let sum = 0n;
  for (const net of form.nets.values()) sum += net;
  return sum === 0n ? undefined : `debits exceed credits by ${sum}`;
};

const chargesAnother: Rule = ({ record: { author }, form }) => {
  for (const [account, net] of form.nets) {
    if (net < 0n && account !== author)
      return `${account} would fall by ${-net}, signed by ${author}`;
  }
  return undefined;
};

const lacksSomething: Rule = ({ missing }) =>
  missing === undefined ? undefined : `waits for ${missing}`;

const breaksChain: Rule = ({ record, previous }) => {
  if (isLinked(record, previous)) return undefined;
  const { sequence, author, topic } = record;
  const expected = `record ${sequence - 1} of ${author} in ${topic}`;
  const came = record.previous === null ? 'no previous' : `${record.previous}, which is not`;
  return `expected ${expected}, came ${came}`;
};

const datedTooEarly: Rule = ({ record, previous }) =>
  previous && record.timestamp < previous.timestamp
    ? `dated ${record.timestamp}, its previous ${previous.timestamp}`
    : undefined;

const owesTooMuch: Rule = ({ record, form, credit }) => {
  const net = form.nets.get(record.author) ?? 0n;
  // A record that costs its author nothing is within the limit, even if the author already owes more.
  if (net >= 0n) return undefined;
  const { balance, limit, provided } = credit();
  if (balance + net >= -limit) return undefined;
  return `balance would be ${balance + net}, limit ${limit} after ${provided} provided`;
};

/** The source of all verdicts of one ledger. */
export interface Validator {
  /** The verdict that a record would get now. Changes nothing. */
  judge(context: ValidationContext): Verdict;
  /** The verdict of a record that is added now. The caller must call it once for each record, after its ancestors. */
  add(context: ValidationContext): Verdict;
}

/** The validator of the reference. It needs no state, because the context has everything. */
export const referenceValidator: Validator = { judge: validate, add: validate };
