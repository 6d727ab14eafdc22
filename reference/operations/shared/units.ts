/** Names the currency in a node's answers: with its code for programs, and as people write it. */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { formatAmount } from './amounts.ts';

export interface Unit {
  readonly currency: string;
  /** The form in which people write the currency, if it differs from the code. */
  readonly shown?: string;
}

/** The fields of an answer that name its currency. */
export const unitOf = ({ name, shown }: Pick<Currency, 'name' | 'shown'>): Unit =>
  shown === undefined ? { currency: name } : { currency: name, shown };

/** The currency as people write it: `€` if the stewards have decided on that form, and otherwise the code, `eur`. */
export const unitText = ({ currency, shown = currency }: Unit): string => shown;

/** The amounts of an account as text, one for each currency in which the amount is not zero. */
export const amountsOf = (node: Node, unitsOf: (topic: Topic) => bigint): string =>
  node.network.genesis.currencies
    .map(({ name, decimals }) => [unitsOf(ledgerTopic(name)), name, decimals] as const)
    .filter(([units]) => units !== 0n)
    .map(([units, name, decimals]) => `${formatAmount(units, decimals)} ${name}`)
    .join(' and ');

/** Added currencies that this node does not follow: it has no accounts in them. */
export const notFollowed = (node: Pick<Node, 'currencies'>): readonly string[] =>
  node
    .currencies()
    .filter((each) => !each.isFounding && !each.isFollowed)
    .map(({ name }) => name);
