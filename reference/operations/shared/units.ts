/** The currency of an answer: its code for programs, and how people write it. */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Topic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { formatAmount } from './amounts.ts';

export interface Unit {
  readonly currency: string;
  /** Only where people write it in another way than the code. */
  readonly shown?: string;
}

/** The fields of an answer that name its currency. */
export const unitOf = ({ name, shown }: Pick<Currency, 'name' | 'shown'>): Unit =>
  shown === undefined ? { currency: name } : { currency: name, shown };

/** `€` where the stewards decided that, else `eur`. */
export const unitText = ({ currency, shown = currency }: Unit): string => shown;

/** Amounts of an account, one for each currency in which there is something. */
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
