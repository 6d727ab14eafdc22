/** `ledger.feed`: the entries and rulings of one account, in the order of their arrival, for programs that follow it. */
import * as z from 'zod';
import type { Did } from '#contracts/identifiers.ts';
import type { Node } from '#contracts/node.ts';
import { notServedView } from '../joining/not-served.ts';
import { formatAmount } from '../shared/amounts.ts';
import { FEED_STEPS_MAX } from '../shared/limits.ts';
import { currency, currencyOf, ok, person, who } from '../shared/method.ts';
import { nameOf } from '../shared/people.ts';
import { unitOf } from '../shared/units.ts';
import { bookingOf, bookingOfRuling, bookingView, isCounting, type Booking } from './journal.ts';

export const feedParams = z.strictObject({
  account: person.optional(),
  currency,
  /** The `cursor` of an earlier answer. */
  after: z.string().nullish(),
});

const itemView = (node: Node, decimals: number, booking: Booking, accounts: readonly Did[]) => {
  const changeOf = (dids: readonly Did[]): string => {
    const net = dids.reduce((sum, did) => sum + (booking.nets.get(did) ?? 0n), 0n);
    return formatAmount(isCounting(booking) ? net : 0n, decimals, true);
  };
  const lines = [...booking.nets].map(([did, amount]) => ({ did, amount }));
  return {
    ...bookingView(node, decimals, { ...booking, lines }),
    change: changeOf(accounts),
    lines: lines.map(({ did }) => ({
      name: nameOf(did, node.network.genesis),
      did,
      change: changeOf([did]),
    })),
  };
};

/** Returns one page of the feed. As in the history, an account includes the keys that it replaces. */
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
  const page = await node.feed({ topic, accounts, after: asked.after ?? undefined, stepsMax });
  if (!page.ok) return page;
  const items = page.value.items
    .map((item) => ('ruling' in item ? bookingOfRuling(item) : bookingOf(item, null)))
    .map((booking) => itemView(node, decimals, booking, accounts));
  return ok({
    account: nameOf(account.value, node.network.genesis),
    ...unitOf(found.value),
    ...page.value,
    items,
    ...notServedView(node),
  });
};
