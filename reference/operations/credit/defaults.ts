/**
 * The default baseline and cap (initial and highest credit limit) of a proposal in which the steward types none. They
 * never give extra credit.
 */
import type { Currency } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { creditLinesIn, highest, min, NO_END, termsOf, validAt, type Terms } from './leases.ts';

/** The limits of a new currency, in whole units. */
export const BASELINE_DEFAULT = 100n;
export const CAP_DEFAULT = 1_000n;

export const defaultTerms = ({ decimals }: Currency): Terms => {
  const unit = 10n ** BigInt(decimals);
  return { baseline: BASELINE_DEFAULT * unit, cap: CAP_DEFAULT * unit, untilSequence: NO_END };
};

const lower = (one: Terms, other: Terms): Terms => ({
  baseline: min(one.baseline, other.baseline),
  cap: min(one.cap, other.cap),
  untilSequence: NO_END,
});

/** The lowest limits with which a currency was founded or added, and at most those of a new currency. */
export const newcomerTerms = (node: Node, currency: Currency): Terms => {
  const { since } = node.currencies().find(({ name }) => name === currency.name)!;
  const adding = since === undefined ? undefined : node.council.certificates()[since - 1];
  const fact = adding && node.council.noticeIn(adding.proposal.body.decision)?.fact;
  return [...node.network.genesis.grants, ...(fact && 'credit' in fact ? [fact.credit] : [])]
    .filter((each) => each.currency === currency.name)
    .map(termsOf)
    .reduce(lower, defaultTerms(currency));
};

/** Returns a function that gives the present limits of an account, for a new grant with this end. */
export const presentTermsIn = (
  node: Node,
  currency: Currency,
  untilSequence: number,
): ((account: Did) => Terms) => {
  const lineOf = creditLinesIn(node, currency.name);
  const newcomer = newcomerTerms(node, currency);
  return (account) => {
    const { leases, provided, sequence } = lineOf(account);
    // A grant with an end is renewed only by typing an end.
    const present = validAt(leases, untilSequence === NO_END ? NO_END : sequence);
    if (present.length > 0) return highest(present, provided);
    const isNew = !node.council.wasLent(account, currency.name);
    return isNew ? newcomer : lower(newcomer, highest(leases, provided));
  };
};
