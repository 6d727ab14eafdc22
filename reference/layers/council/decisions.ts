/**
 * Checks whether a decision of the council is valid in itself, whatever the state of the ledger is. Stewards cannot
 * propose an invalid decision, and the chain does not certify one.
 */
import type { Decision, GrantDecision, Ruling } from '#contracts/certificates.ts';
import { AMOUNT_MAX } from '#contracts/ledger.ts';

const faultOfRuling = ({ accounts }: Ruling): string | undefined => {
  if (accounts.length < 2) return 'a ruling needs two lines or more';
  const amounts = accounts.map(({ debit, credit }) => BigInt(debit ?? credit ?? 0));
  if (amounts.some((amount) => amount <= 0n || amount > AMOUNT_MAX)) {
    return `amounts of a ruling are from 1 to ${AMOUNT_MAX}`;
  }
  const sum = accounts.reduce((total, { debit }, index) => {
    const amount = amounts[index]!;
    return debit === undefined ? total - amount : total + amount;
  }, 0n);
  return sum === 0n ? undefined : `debits of the ruling exceed its credits by ${sum}`;
};

const faultOfGrants = ({ grants }: GrantDecision): string | undefined => {
  if (grants.length === 0) return 'nothing is granted';
  const inverted = grants.find(({ baseline, cap }) => baseline > cap);
  if (inverted)
    return `a baseline of ${inverted.baseline} minor units is above the cap of ${inverted.cap}`;
  return grants.some(({ cap }) => cap === 0) ? 'a cap of 0 lends nothing' : undefined;
};

/** Why these stewards cannot decide with this quorum; undefined if they can. */
export const faultOfOffice = (
  stewards: readonly string[],
  quorum: number,
  votesMin: (stewards: number) => number,
): string | undefined => {
  if (stewards.length === 0) return 'this network has no stewards';
  if (new Set(stewards).size < stewards.length) return 'a steward is named twice';
  if (quorum > stewards.length)
    return `a quorum of ${quorum} is more than the number of stewards, ${stewards.length}`;
  const needed = votesMin(stewards.length);
  return quorum < needed
    ? `a quorum of ${quorum} of ${stewards.length} stewards is not safe: two certificates could get the same number. The smallest safe quorum is ${needed}`
    : undefined;
};

/** Why a decision can never be certified; undefined if it can. */
export const faultOf = (
  decision: Decision,
  votesMin: (stewards: number) => number,
): string | undefined => {
  switch (decision.kind) {
    case 'checkpoint':
      return undefined;
    case 'grant':
      return faultOfGrants(decision);
    case 'ruling':
      return faultOfRuling(decision);
    case 'stewards':
      return faultOfOffice(decision.stewards, decision.quorum, votesMin);
  }
};
