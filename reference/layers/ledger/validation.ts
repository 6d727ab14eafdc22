/**
 * Judgement: the verdict of a record, from what it says and from what its author had seen.
 *
 * A record that lacks nothing gets the same verdict on every node, because the verdict does not depend on
 * what else is held, what time it is, or who delivered the record. Picture a judge in a village who asks only
 * what the payer could have known when signing: what it had spent on its own chain, and what others had given it.
 */
import { AMOUNT_MAX, type LedgerStatus, type Verdict } from '#contracts/ledger.ts';
import { isLinked } from './chain.ts';
import { disputedBy } from './disputes.ts';
import type { Evidence } from './validation-context.ts';
import { ACCEPTED } from './stored-entry.ts';

/** The verdict of a record: the first status that applies, in the order of LEDGER_STATUSES. */
export const judge = (evidence: Evidence): Verdict =>
  refusal('duplicate', addedBefore(evidence)) ??
  refusal('empty', tooFewLines(evidence)) ??
  refusal('amount_not_positive', amountTooLow(evidence)) ??
  refusal('overflow', amountTooHigh(evidence)) ??
  refusal('unbalanced', unequalSides(evidence)) ??
  refusal('unauthorised', chargesAnother(evidence) ?? evidence.objection()) ??
  refusal('pending', lacksSomething(evidence)) ??
  refusal('sequence_conflict', breaksChain(evidence)) ??
  refusal('timestamp_conflict', datedTooEarly(evidence)) ??
  refusal('over_limit', owesTooMuch(evidence)) ??
  ACCEPTED;

const refusal = (status: LedgerStatus, reason: string | undefined): Verdict | undefined =>
  reason === undefined ? undefined : { status, reason };

/** Looks for one fault. Gives the numbers behind it, for people; undefined if the record is free of it. */
type Rule = (evidence: Evidence) => string | undefined;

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
  // Who owes nothing more by this record is not asked, however deep a loser's fork has put it.
  if (net >= 0n) return undefined;
  const { balance, limit, provided } = credit();
  if (balance + net >= -limit) return undefined;
  return `balance would be ${balance + net}, limit ${limit} after ${provided} provided`;
};

/** Gives all verdicts of one ledger. */
export interface Judge {
  /** The verdict that a record would get now. Changes nothing. */
  judge(evidence: Evidence): Verdict;
  /** The verdict of a record that is added now. Called once for each record, after all that it links to. */
  add(evidence: Evidence): Verdict;
}

/** The judge of the reference. It remembers nothing, because the evidence holds all that it needs. */
export const referenceJudge: Judge = { judge, add: judge };
