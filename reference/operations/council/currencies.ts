/** The stewards' proposal of a currency: adds one after the founding, or changes how one is written. */
import * as z from 'zod';
import type { Node } from '#contracts/node.ts';
import { refused } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { currencyNamed, currencyOfText } from '#reference/layers/shared/names/currency.ts';
import { formatAmount } from '../shared/amounts.ts';
import { ok } from '../shared/method.ts';
import { creditOf, limits } from './grants.ts';
import { announce } from './notices.ts';

const DECIMALS_DEFAULT = 2;

/** `name` is what people say: `eur` or `€`. */
export const currencyWish = z.strictObject({
  kind: z.literal('currency'),
  name: z.string().max(64),
  decimals: z.int().min(0).max(8).optional(),
  shown: z.string().max(64).optional(),
  ...limits,
  anyway: z.boolean().optional(),
});

export const addCurrency = async (node: Node, asked: z.infer<typeof currencyWish>) => {
  const typed = [asked.name, ...(asked.shown === undefined ? [] : [asked.shown])];
  const [named, written] = typed.map(currencyOfText);
  if (!named || (asked.shown !== undefined && !written)) {
    return refused(
      'currency_malformed',
      `expected a currency such as hours, eur or €, got ${typed.map(asTyped).join(' and ')}`,
    );
  }
  const known = currencyNamed(node.currencies(), asked.name);
  const shown = written ? (written.shown ?? written.name) : named.shown;
  const currency = {
    name: known?.name ?? named.name,
    decimals: asked.decimals ?? known?.decimals ?? DECIMALS_DEFAULT,
    ...(shown !== undefined && { shown }),
  };
  const credit = creditOf(currency, asked);
  if (!credit.ok) return credit;
  // Members have credit in a currency that exists, so only its spelling is new.
  const promise = known ? {} : { credit: credit.value };
  const proposed = await announce(node, { currency, ...promise });
  if (!proposed.ok) return proposed;
  const { fact: _, ...answer } = proposed.value;
  const text = (units: number): string => formatAmount(BigInt(units), currency.decimals);
  const change = `limit of each member in ${shown ?? currency.name}: before ${text(0)}, after ${text(credit.value.baseline)} (cap ${text(credit.value.cap)})`;
  return ok({ ...answer, limits: known ? [] : [change] });
};
