/** Counts the payments of this node that no peer is known to hold, and makes the sentence that reports them. */
import { ledgerTopic } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { unitOf, unitText, type Unit } from '../shared/units.ts';

export type Unconfirmed = Unit & { readonly count: number };

/** The currencies that have such payments. */
export const unconfirmedOf = (node: Node) =>
  node
    .currencies()
    .map((each) => ({ ...unitOf(each), count: node.unconfirmed(ledgerTopic(each.name)).size }))
    .filter(({ count }) => count > 0);

/** The counts as text: `no peer is known to hold 2 of your payments in hours, and 1 in kWh`. */
export const unconfirmedText = (all: readonly Unconfirmed[]): string => {
  const parts = all.map(
    (each, place) => `${each.count}${place === 0 ? ' of your payments' : ''} in ${unitText(each)}`,
  );
  return `no peer is known to hold ${parts.join(', and ')}`;
};

/** The sentence and the command that helps. There are no lines if all payments are confirmed. */
export const unconfirmedLines = (all: readonly Unconfirmed[]): readonly string[] =>
  all.length === 0
    ? []
    : [`unconfirmed: ${unconfirmedText(all)}`, 'to send and confirm: npm run node sync'];
