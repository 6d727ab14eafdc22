/** Summarises the entries of one payer in words: `2.00 hours to Célia and 5.00 hours to Bruno (3 payments)`. */
import type { Currency } from '#contracts/genesis.ts';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { netsOf, type SignedRecord } from '#contracts/records.ts';
import { formatAmount } from '../shared/amounts.ts';
import { nameOf } from '../shared/people.ts';
import { unitOf, unitText } from '../shared/units.ts';

/** If there are more payees, the others get one sum. */
const PAYEES_MAX = 5;

/** The accounts whose balance a record raises, each with the amount in minor units. */
export const paidBy = ({ body }: SignedRecord): readonly (readonly [Did, bigint])[] =>
  'accounts' in body ? [...netsOf(body.accounts)].filter(([, net]) => net > 0n) : [];

interface Total {
  readonly payee: Did;
  readonly amount: bigint;
  readonly count: number;
}

/**
 * One phrase for each payee. The member of this node comes first, and then the largest amounts, so that a long list
 * never hides what the reader herself gains or loses.
 */
export const paymentPhrases = (
  node: Node,
  currency: Currency,
  records: readonly SignedRecord[],
): readonly string[] => {
  const totals = new Map<Did, Total>();
  for (const [payee, paid] of records.flatMap(paidBy)) {
    const { amount = 0n, count = 0 } = totals.get(payee) ?? {};
    totals.set(payee, { payee, amount: amount + paid, count: count + 1 });
  }
  const own = node.council.keysOf(node.did);
  const isOwn = ({ payee }: Total): number => Number(own.includes(payee));
  const sorted = [...totals.values()].sort(
    (a, b) => isOwn(b) - isOwn(a) || Number(b.amount - a.amount),
  );
  const named = sorted.length > PAYEES_MAX ? sorted.slice(0, PAYEES_MAX - 1) : sorted;
  const others = sorted.slice(named.length);
  const phrase = (amount: bigint, whom: string): string =>
    `${formatAmount(amount, currency.decimals)} ${unitText(unitOf(currency))} to ${whom}`;
  const rest = others.reduce((sum, { amount }) => sum + amount, 0n);
  return [
    ...named.map(({ payee, amount, count }) => {
      const name = nameOf(payee, node.network.genesis);
      return phrase(amount, count > 1 ? `${name} (${count} payments)` : name);
    }),
    ...(others.length > 0 ? [phrase(rest, `${others.length} others`)] : []),
  ];
};
