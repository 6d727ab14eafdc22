/**
 * Reads the notices (certificates that carry a fact) in which the stewards add a currency, or set how people write one.
 *
 * The notice is `{"currency": {"name": "eur", "decimals": 2, "shown": "€"}, "credit": {...}}`. If `name` is a currency
 * that exists with the same decimals, only `shown` counts. With `credit`, grants for all members follow
 * (`promises.ts`).
 *
 * Nodes with different Unicode versions may disagree on whether two values of `shown` are the same. So only the
 * currency code, `name`, decides which currencies exist. The stewards' nodes compare `shown` with the other currencies
 * before they vote.
 */
import * as z from 'zod';
import type { CurrencyAdded } from '#contracts/certificates.ts';
import type { Currency } from '#contracts/genesis.ts';
import { CURRENCY_PATTERN } from '#contracts/identifiers.ts';
import { CURRENCY_LENGTH_MAX } from '#reference/layers/shared/names/currency.ts';
import { foldedName } from '#reference/layers/shared/names/names.ts';
import type { Noticed, NoticeKind } from './notices.ts';
import { promisedCredit } from './promises.ts';

/** The maximum number of currencies in a network, including the founding ones. */
export const CURRENCIES_MAX = 64;

const notice = z
  .strictObject({
    currency: z.strictObject({
      name: z.string().regex(CURRENCY_PATTERN),
      decimals: z.int().min(0).max(8),
      shown: z.exactOptional(z.string().min(1).max(CURRENCY_LENGTH_MAX)),
    }),
    credit: z.exactOptional(promisedCredit),
  })
  .refine(({ currency, credit }) => credit === undefined || credit.currency === currency.name);

/** Every text that people may type for a currency. */
const spellingsOf = ({ name, shown = name }: Currency): readonly string[] =>
  [name, shown].map(foldedName);

/** The other currency that people would find under a spelling of this one. */
export const mistakenFor = (
  currency: Currency,
  currencies: readonly Currency[],
): Currency | undefined =>
  currencies.find(
    (other) =>
      other.name !== currency.name &&
      spellingsOf(currency).some((each) => spellingsOf(other).includes(each)),
  );

/** The rules for a currency notice. Two codes may not differ only in case, and a currency's decimals never change. */
export const currencyKind: NoticeKind<CurrencyAdded> = {
  read: (body) => notice.safeParse(body).data,
  contradicts: ({ currency: later }, { currency: earlier }) =>
    later.name === earlier.name
      ? later.decimals !== earlier.decimals
      : later.name.toLowerCase() === earlier.name.toLowerCase(),
};

/** The founding currencies, then the added ones in the order of their certificates. */
export const currenciesAfter = (
  founding: readonly Currency[],
  notices: readonly Noticed<CurrencyAdded>[],
): readonly Currency[] => {
  const currencies = new Map(founding.map((each) => [each.name, each]));
  for (const { currency } of notices.map(({ fact }) => fact)) {
    const known = currencies.get(currency.name);
    if (known || currencies.size < CURRENCIES_MAX) {
      currencies.set(currency.name, { ...known, ...currency });
    }
  }
  return [...currencies.values()];
};
