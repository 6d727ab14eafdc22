/** `ledger.feed`: the entries and rulings of one account, in the order of their arrival, for programs that follow it. */
import * as z from 'zod';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { formatAmount } from '../amounts.ts';
import { FEED_STEPS_MAX } from '../limits.ts';
import { currency, currencyOf, ok, person, who } from '../method.ts';
import { nameOf } from '../people.ts';
import { unitOf } from '../units.ts';
import { bookingOf, bookingOfRuling, bookingView, isCounting, type Booking } from './journal.ts';

export const feedParams = z.strictObject({
  account: person.optional(),
  currency,
  /** The `cursor` of an earlier answer. */
  after: z.string().optional(),
});

const changeBy = (booking: Booking, accounts: readonly Did[]): bigint =>
  isCounting(booking) ? accounts.reduce((sum, did) => sum + (booking.nets.get(did) ?? 0n), 0n) : 0n;

/** As in the history, an account includes the keys that it replaces. */
export const feed = async (
  node: Node,
  asked: z.infer<typeof feedParams>,
  stepsMax = FEED_STEPS_MAX,
) => {
  const found = currencyOf(node, asked.currency);
  if (!found.ok) return found;
  const { topic, decimals } = found.value;
  const account = asked.account === undefined ? ok(node.did) : who(node, asked.account);
  if (!account.ok) return account;
  const accounts = node.council.keysOf(account.value);
  const page = await node.feed({ topic, accounts, after: asked.after, stepsMax });
  if (!page.ok) return page;
  const items = page.value.items.map((item) => {
    const booking = 'ruling' in item ? bookingOfRuling(item) : bookingOf(item, null);
    const lines = [...booking.nets].map(([did, amount]) => ({ did, amount }));
    const change = formatAmount(changeBy(booking, accounts), decimals, true);
    return { ...bookingView(node, decimals, { ...booking, lines }), change };
  });
  return ok({
    account: nameOf(account.value, node.network.genesis),
    ...unitOf(found.value),
    ...page.value,
    items,
  });
};
