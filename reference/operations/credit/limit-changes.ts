/** What a proposal does to limits, for the steward who types it. */
import type { Currency } from '#contracts/genesis.ts';
import { ledgerTopic, type Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { formatAmount, limitOf } from '../amounts.ts';
import { someOf } from '../people.ts';
import { unitOf, unitText } from '../units.ts';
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

/**
 * The limits before and after, with one line for accounts that have the same numbers, and the names of those whose
 * limit never changes. Call it before the proposal, which a single steward certifies at once.
 */
export const limitChanges = (
  node: Node,
  currency: Currency,
  granted: readonly Granted[],
): { readonly lines: readonly string[]; readonly unchanged: readonly string[] } => {
  const topic = ledgerTopic(currency.name);
  const lineOf = creditLinesIn(node, currency.name);
  const balances = node.balances(topic);
  const text = (units: bigint): string => formatAmount(units, currency.decimals);
  const names = new Map<string, string[]>();
  const unchanged: string[] = [];
  for (const { account, name, terms } of granted) {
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
    const change = `before ${limitsText(line.leases)}, after ${limitsText([...line.leases, terms])}`;
    if (!names.has(change)) names.set(change, []);
    names.get(change)!.push(name);
    if (!raisesLimit(line, terms)) unchanged.push(name);
  }
  const unit = unitText(unitOf(currency));
  const lines = [...names].map(([change, all]) => `limit of ${someOf(all)} in ${unit}: ${change}`);
  return { lines, unchanged };
};
