/** Describes how a proposal changes credit limits, for the steward who proposes it. */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { someOf } from '#reference/terminal/printable.ts';
import { formatAmount, limitOf } from '../shared/amounts.ts';
import { unitOf, unitText } from '../shared/units.ts';
import {
  creditLinesIn,
  highest,
  limitUnder,
  max,
  raisesLimit,
  validAt,
  type Terms,
} from './leases.ts';

export interface Granted {
  readonly account: Did;
  readonly name: string;
  readonly terms: Terms;
}

export interface LimitChange {
  readonly name: string;
  /** The limits before and after, in words. */
  readonly change: string;
  /** Whether the limit is higher now, or can become so. */
  readonly isRaised: boolean;
}

/** Call this before the proposal, which a single steward certifies at once. */
export const limitChanges = (
  node: Node,
  currency: Currency,
  granted: readonly Granted[],
): readonly LimitChange[] => {
  const topic = ledgerTopic(currency.name);
  const lineOf = creditLinesIn(node, currency.name);
  const balances = node.balances(topic);
  const text = (units: bigint): string => formatAmount(units, currency.decimals);
  return granted.map(({ account, name, terms }) => {
    const line = lineOf(account);
    const { balance } = node.credit(topic, account);
    const shown = balances.get(account) ?? 0n;
    const limitsText = (all: readonly Terms[]): string => {
      const valid = validAt(all, line.sequence);
      const limit = limitUnder(highest(valid, line.provided), line.provided);
      const cap = valid.map((each) => each.cap).reduce(max, 0n);
      const mayOwe = `, shown as "may owe ${text(limitOf({ balance, limit }, shown))}"`;
      return `${text(limit)} (cap ${text(cap)}${shown === balance ? '' : mayOwe})`;
    };
    const change = `in ${unitText(unitOf(currency))}: before ${limitsText(line.leases)}, after ${limitsText([...line.leases, terms])}`;
    return { name, change, isRaised: raisesLimit(line, terms) };
  });
};

/** One line for all accounts that have the same numbers. */
export const limitLines = (changes: readonly LimitChange[]): readonly string[] => {
  const names = new Map(changes.map(({ change }): [string, string[]] => [change, []]));
  for (const { name, change } of changes) names.get(change)!.push(name);
  return [...names].map(([change, all]) => `limit of ${someOf(all)} ${change}`);
};
