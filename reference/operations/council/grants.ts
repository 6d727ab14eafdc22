/** Converts a steward's request for a grant of credit to a decision: for whom, how much, and for how long. */
import * as z from 'zod';
import {
  COUNCIL_GRANTS_MAX,
  type Decision,
  type GrantDecision,
  type PromisedCredit,
} from '#contracts/certificates.ts';
import type { Currency, Grant } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { defaultTerms, presentTermsIn } from '../credit/defaults.ts';
import { NO_END, termsOf, type Terms } from '../credit/leases.ts';
import { limitChanges, limitLines } from '../credit/limit-changes.ts';
import { parseAmount } from '../shared/amounts.ts';
import { people, currency, currencyOf } from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { keysIn, memberOf } from './member.ts';

const amount = z.string().max(64);
/** What a member may owe at first, and at most. */
export const limits = { baseline: amount.optional(), cap: amount.optional() };
type Limits = z.infer<z.ZodObject<typeof limits>>;

/** The request for a grant to each of these people. */
export const grantWish = z.strictObject({
  kind: z.literal('grant'),
  accounts: z.array(people).min(1, 'nobody is named').max(COUNCIL_GRANTS_MAX),
  currency,
  ...limits,
  /** The last sequence number in each account's chain for which the grant counts. By default, it has no end. */
  until: z.int().min(1).max(Number.MAX_SAFE_INTEGER).optional(),
  anyway: z.boolean().optional(),
});
export type GrantWish = z.infer<typeof grantWish>;

/** Parses a limit to minor units. Unlike other amounts, it may be 0. */
const unitsOf = (
  name: 'baseline' | 'cap',
  typed: string | undefined,
  decimals: number,
): Outcome<number | undefined, 'amount_malformed'> => {
  if (typed === undefined) return accepted(undefined);
  if (/^0+([.]0+)?$/.test(typed)) return accepted(0);
  const amount = parseAmount(typed, decimals);
  if (!amount.ok) return refused(amount.status, `${name}: ${amount.reason}`);
  return amount.value <= BigInt(Number.MAX_SAFE_INTEGER)
    ? accepted(Number(amount.value))
    : refused('amount_malformed', `${name}: ${typed} is above the largest limit`);
};

/**
 * The credit in a currency, from the typed limits. A missing limit is taken from `present`, and adjusted so that the
 * baseline is not above the cap.
 */
export const creditOf = (
  currency: Currency,
  typed: Limits,
  present: Terms = defaultTerms(currency),
): Outcome<PromisedCredit, 'amount_malformed' | 'decision_invalid'> => {
  const { name, decimals } = currency;
  const first = unitsOf('baseline', typed.baseline, decimals);
  if (!first.ok) return first;
  const most = unitsOf('cap', typed.cap, decimals);
  if (!most.ok) return most;
  const cap = most.value ?? Math.max(Number(present.cap), first.value ?? 0);
  const baseline = first.value ?? Math.min(Number(present.baseline), cap);
  if (baseline > cap) {
    return refused(
      'decision_invalid',
      `a baseline of ${typed.baseline} ${name} is above the cap of ${typed.cap}: raise it with "cap AMOUNT"`,
    );
  }
  if (cap === 0) {
    const way = typed.cap === undefined ? ': add "baseline AMOUNT"' : '';
    return refused('decision_invalid', `a cap of 0 lends nothing${way}`);
  }
  return accepted({ currency: name, baseline, cap });
};

export const grantDecisionOf = (node: Node, asked: GrantWish) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const accounts = new Set<Did>();
  for (const each of keysIn(node, asked.accounts, COUNCIL_GRANTS_MAX)) {
    const did = memberOf(node, each);
    if (!did.ok) return did;
    if (accounts.has(did.value)) return refused('person_twice', `${each} is named twice`);
    accounts.add(did.value);
  }
  const untilSequence = asked.until ?? NO_END;
  const presentOf = presentTermsIn(node, found.value, untilSequence);
  const grants: Grant[] = [];
  for (const account of accounts) {
    const credit = creditOf(found.value, asked, presentOf(account));
    if (!credit.ok) return credit;
    grants.push({ account, ...credit.value, untilSequence });
  }
  return accepted<Decision>({ kind: 'grant', grants });
};

/** The limits before and after the grants of `grantDecisionOf`, and a warning if some of them change nothing. */
export const grantLimitLines = (node: Node, { grants }: GrantDecision): readonly string[] => {
  const { genesis } = node.network;
  const changes = limitChanges(
    node,
    genesis.currencies.find(({ name }) => name === grants[0]!.currency)!,
    grants.map((each) => ({
      account: each.account,
      name: nameOf(each.account, genesis),
      terms: termsOf(each),
    })),
  );
  const lines = limitLines(changes);
  const unchanged = changes.flatMap(({ name, isRaised }) => (isRaised ? [] : name));
  const warning = `warning: this grant changes nothing for ${someOf(unchanged)}. The highest grant that has not ended counts, and nobody can lower a limit`;
  return unchanged.length > 0 ? [...lines, warning] : lines;
};
