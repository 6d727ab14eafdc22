/** Grants as people speak of them: whom, how much, and for how long. */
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
import { formatAmount, parseAmount } from '../amounts.ts';
import { nameOf } from '../people.ts';
import { people, peopleIn, currency, currencyOf } from '../method.ts';
import { memberOf } from './member.ts';

/** Leases of one decision that its gist names; of the others it says how many. */
const LEASES_NAMED = 3;

const amount = z.string().max(64);
/** What a member may owe at first, and at most. */
export const limits = { baseline: amount.optional(), cap: amount.optional() };
type Limits = z.infer<z.ZodObject<typeof limits>>;

/** The same lease for each of these people. */
export const grantWish = z.strictObject({
  kind: z.literal('grant'),
  accounts: z.array(people).min(1, 'nobody is named').max(COUNCIL_GRANTS_MAX),
  currency,
  baseline: amount,
  cap: amount,
  /** The last number of their own chains in which it counts; no end unless told. */
  until: z.int().min(1).max(Number.MAX_SAFE_INTEGER).optional(),
  anyway: z.boolean().optional(),
});
export type GrantWish = z.infer<typeof grantWish>;

/** Minor units of a limit, 0 among them. */
const unitsOf = (
  name: 'baseline' | 'cap',
  typed: string,
  decimals: number,
): Outcome<number, 'amount_malformed'> => {
  if (/^0+([.]0+)?$/.test(typed)) return accepted(0);
  const amount = parseAmount(typed, decimals);
  if (!amount.ok) return refused(amount.status, `${name}: ${amount.reason}`);
  return amount.value <= BigInt(Number.MAX_SAFE_INTEGER)
    ? accepted(Number(amount.value))
    : refused('amount_malformed', `${name}: ${typed} is above the largest limit`);
};

/** Credit in a currency, from the limits that were typed. */
export const creditOf = (
  { name, decimals }: Currency,
  { baseline: first = '100', cap: most = '1000' }: Limits,
): Outcome<PromisedCredit, 'amount_malformed' | 'decision_invalid'> => {
  const baseline = unitsOf('baseline', first, decimals);
  if (!baseline.ok) return baseline;
  const cap = unitsOf('cap', most, decimals);
  if (!cap.ok) return cap;
  if (baseline.value > cap.value) {
    return refused('decision_invalid', `a baseline of ${first} ${name} is above the cap of ${most}: raise it with "cap AMOUNT"`); // prettier-ignore
  }
  if (cap.value === 0) return refused('decision_invalid', 'a cap of 0 lends nothing');
  return accepted({ currency: name, baseline: baseline.value, cap: cap.value });
};

export const grantDecisionOf = (node: Node, asked: GrantWish) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const credit = creditOf(found.value, asked);
  if (!credit.ok) return credit;
  const accounts = new Set<Did>();
  for (const each of peopleIn(node, asked.accounts, COUNCIL_GRANTS_MAX)) {
    const did = memberOf(node, each);
    if (!did.ok) return did;
    if (accounts.has(did.value)) return refused('person_twice', `${each} is named twice`);
    accounts.add(did.value);
  }
  const untilSequence = asked.until ?? Number.MAX_SAFE_INTEGER;
  const grants = [...accounts].map((account): Grant => ({
    account,
    ...credit.value,
    untilSequence,
  }));
  return accepted<Decision>({ kind: 'grant', grants });
};

/** What somebody with this credit may owe, in a few words. */
export const creditWords = (
  node: Node,
  { currency, baseline, cap }: PromisedCredit,
  added?: Currency,
): string => {
  const known = [...node.currencies(), ...(added ? [added] : [])];
  // A steward may name a currency that is none: then minor units are all there is to say.
  const decimals = known.find(({ name }) => name === currency)?.decimals ?? 0;
  const amount = (units: number): string => formatAmount(BigInt(units), decimals);
  return `${amount(baseline)} ${currency}, at most ${amount(cap)}`;
};

/** One lease in a few words. */
const leaseGist = (node: Node, grant: Grant): string => {
  const { account, untilSequence } = grant;
  const end = untilSequence === Number.MAX_SAFE_INTEGER ? '' : `, up to record ${untilSequence}`;
  return `${nameOf(account, node.network.genesis)} may owe ${creditWords(node, grant)}${end}`;
};

export const grantGist = (node: Node, { grants }: GrantDecision): string => {
  const named = grants.slice(0, LEASES_NAMED).map((grant) => leaseGist(node, grant));
  const others = grants.length - named.length;
  return [...named, ...(others > 0 ? [`and ${others} more`] : [])].join('; ');
};
