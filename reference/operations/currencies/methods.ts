/** The node's `currency` methods: list the currencies of the network, and follow or leave one. */
import * as z from 'zod';
import type { CurrencyView } from '#contracts/currencies.ts';
import type { Node } from '#contracts/node.ts';
import { currencyMeant } from '#reference/layers/shared/names/currency.ts';
import { change, method, none, ok } from '../shared/method.ts';

const viewOf = ({
  name,
  shown,
  decimals,
  isFounding,
  since,
  isFollowed,
  hindrance,
}: CurrencyView) => ({
  name,
  ...(shown !== undefined && { shown }),
  decimals,
  isFounding,
  since: since ?? null,
  isFollowed,
  /** Why the next decision of the stewards about this currency is not accepted here. */
  hindrance: hindrance ?? null,
});

const one = z.strictObject({ currency: z.string().max(64) });

const follows =
  (isFollowed: boolean) =>
  async (node: Node, { currency }: z.infer<typeof one>) => {
    const found = currencyMeant(node.currencies(), currency);
    const followed = await node.follow(found?.name ?? currency, isFollowed);
    return followed.ok ? ok(viewOf({ ...found!, isFollowed })) : followed;
  };

export const currencyMethods = {
  'currency.list': method('lists the currencies of the network', none, (node) =>
    ok(node.currencies().map(viewOf)),
  ),
  'currency.follow': change('follows a currency from now on', one, follows(true)),
  'currency.leave': change('leaves a currency', one, follows(false)),
};
