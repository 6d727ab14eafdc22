/**
 * Computes the grants that follow when a notice (a certificate that carries a fact) promises credit. The notice only
 * states the limits, and the council certifies the grants as its next step.
 *
 * A notice with names promises credit to the accounts that it names. A notice of a currency promises it to everybody
 * who had credit before, or the promise of it. An account that ever got credit in this currency gets no more. So the
 * grants result from accepted certificates only, and every node computes the same ones in the same order.
 */
import * as z from 'zod';
import {
  COUNCIL_GRANTS_MAX,
  type Certified,
  type GrantDecision,
  type PromisedCredit,
} from '#contracts/certificates.ts';
import type { Grant } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';

const units = z.int().min(0);

/** The schema of promised credit in a notice. It allows only limits with which a grant can be certified. */
export const promisedCredit = z
  .strictObject({ currency: z.string(), baseline: units, cap: units.min(1) })
  .refine(({ baseline, cap }) => baseline <= cap);

export interface CreditPromise {
  /** The certificate of the notice. */
  readonly id: Certified['id'];
  readonly number: number;
  readonly credit: PromisedCredit;
  /**
   * The newest keys of the accounts that get the credit. Undefined means everybody who had credit, or the promise of
   * it, before the notice.
   */
  readonly accounts: readonly Did[] | undefined;
}

/** The inputs from which the grants are computed. */
export interface CreditsOptions {
  readonly founding: readonly Grant[];
  readonly accepted: readonly Certified[];
  readonly promises: () => readonly CreditPromise[];
  /** The newest key of an account's member, after all replacements. */
  readonly newest: (account: Did) => Did;
}

/** Finds the members who have credit. It returns their newest keys. */
export interface Credits {
  /** Members who got credit in any currency, or were promised some, up to this certificate. */
  until(number: number): readonly Did[];
  /** Members who ever got credit in this currency. */
  in(currency: string): ReadonlySet<Did>;
}

export const createCredits = ({
  founding,
  accepted,
  promises,
  newest,
}: CreditsOptions): Credits => {
  const grantsUntil = (number: number): readonly Grant[] => [
    ...founding,
    ...accepted
      .slice(0, number)
      .flatMap(({ decision }) => (decision.kind === 'grant' ? decision.grants : [])),
  ];
  /** A cache for the current number of certificates, because a large network has many promises to check. */
  let known = { count: -1, byCurrency: new Map<string, Set<Did>>() };
  return {
    until: (number) => [
      ...grantsUntil(number).map(({ account }) => newest(account)),
      ...promises().flatMap((each) => (each.number < number ? (each.accounts ?? []) : [])),
    ],
    in(currency) {
      if (known.count !== accepted.length) {
        known = { count: accepted.length, byCurrency: new Map() };
        for (const grant of grantsUntil(accepted.length)) {
          known.byCurrency
            .getOrInsertComputed(grant.currency, () => new Set())
            .add(newest(grant.account));
        }
      }
      return known.byCurrency.get(currency) ?? new Set();
    },
  };
};

/** The next grants that a promise leads to; undefined if all of its accounts have got credit in its currency. */
export const grantsAfter = (
  credits: Credits,
  { number, credit, accounts }: CreditPromise,
): GrantDecision | undefined => {
  const lent = credits.in(credit.currency);
  const grants = [...new Set(accounts ?? credits.until(number))]
    .filter((account) => !lent.has(account))
    .toSorted()
    .slice(0, COUNCIL_GRANTS_MAX)
    .map((account): Grant => ({ account, ...credit, untilSequence: Number.MAX_SAFE_INTEGER }));
  return grants.length > 0 ? { kind: 'grant', grants } : undefined;
};
