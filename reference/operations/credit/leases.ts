/**
 * The grants of credit that accounts hold (leases), and the credit limits that follow from them. All amounts are minor
 * units.
 */
import { PROVIDED_PER_LIMIT_UNIT, type Grant } from '#contracts/genesis.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';

/** The `untilSequence` of a grant without an end. */
export const NO_END = Number.MAX_SAFE_INTEGER;

/** The numbers of a grant. */
export interface Terms {
  readonly baseline: bigint;
  readonly cap: bigint;
  readonly untilSequence: number;
}

/** A grant, with the number and the date of its certificate. Both are 0 for a founding grant. */
export interface Lease extends Terms {
  readonly certificate: number;
  readonly atMs: number;
}

/** What the limit of an account depends on. */
export interface CreditLine {
  /** The grants of the account, oldest first, including those that have ended. */
  readonly leases: readonly Lease[];
  /** What the account has provided, as verdicts count it. */
  readonly provided: bigint;
  /** The number of the account's next record. */
  readonly sequence: number;
}

export const NO_CREDIT: Terms = { baseline: 0n, cap: 0n, untilSequence: NO_END };

export const min = (one: bigint, other: bigint): bigint => (one < other ? one : other);
export const max = (one: bigint, other: bigint): bigint => (one > other ? one : other);

export const termsOf = ({
  baseline,
  cap,
  untilSequence = NO_END,
}: Pick<Grant, 'baseline' | 'cap'> & Partial<Grant>): Terms => ({
  baseline: BigInt(baseline),
  cap: BigInt(cap),
  untilSequence,
});

export const limitUnder = ({ baseline, cap }: Terms, provided: bigint): bigint =>
  min(baseline + provided / PROVIDED_PER_LIMIT_UNIT, cap);

/** The terms with the highest limit. Among equal limits the higher cap wins, and then the later end. */
export const highest = (all: readonly Terms[], provided: bigint): Terms =>
  all.toSorted(
    (one, other) =>
      Number(limitUnder(other, provided) - limitUnder(one, provided)) ||
      Number(other.cap - one.cap) ||
      other.untilSequence - one.untilSequence,
  )[0] ?? NO_CREDIT;

/** The grants that are valid for the record with this sequence number. */
export const validAt = <Each extends Terms>(all: readonly Each[], sequence: number): Each[] =>
  all.filter(({ untilSequence }) => untilSequence >= sequence);

/** Whether a new grant raises the limit of any future record. */
export const raisesLimit = ({ leases, provided, sequence }: CreditLine, terms: Terms): boolean => {
  // No limit grows faster than the new one, so its lead is largest when it reaches its cap.
  const atCap = max(provided, (terms.cap - terms.baseline) * PROVIDED_PER_LIMIT_UNIT);
  const rival = highest(validAt(leases, terms.untilSequence), atCap);
  return terms.untilSequence >= sequence && terms.cap > limitUnder(rival, atCap);
};

/** Reads the grants in a currency once, and returns a function that gives the credit line of an account. */
export const creditLinesIn = (node: Node, currency: string): ((account: Did) => CreditLine) => {
  const leases = new Map<Did, Lease[]>();
  const add = (grants: readonly Grant[], certificate: number, atMs: number): void => {
    for (const grant of grants.filter((each) => each.currency === currency)) {
      leases.getOrInsert(grant.account, []).push({ ...termsOf(grant), certificate, atMs });
    }
  };
  add(node.network.genesis.grants, 0, 0);
  for (const { proposal } of node.council.certificates()) {
    const { decision, number } = proposal.body;
    if (decision.kind === 'grant') add(decision.grants, number, proposal.timestamp);
  }
  const topic = ledgerTopic(currency);
  const clock = node.knowledge(topic).clock();
  return (account) => ({
    leases: leases.get(account) ?? [],
    provided: node.provided(topic, account),
    sequence: (clock.get(account) ?? 0) + 1,
  });
};
