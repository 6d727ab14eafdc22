/**
 * Parses the options of `node init` that give the currencies of a new cooperative, and the credit of its members in
 * each.
 */
import type { PromisedCredit } from '#contracts/certificates.ts';
import { Fault } from '#contracts/faults.ts';
import type { Currency } from '#contracts/genesis.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { currencyNamed, currencyOfText } from '#reference/layers/shared/names/currency.ts';
import { creditOf } from '#reference/operations/council/grants.ts';
import { BASELINE_DEFAULT, CAP_DEFAULT } from '#reference/operations/credit/defaults.ts';
import { listed, listedByCommas, quotesAdvice } from '#reference/terminal/lists.ts';

export interface FoundingCurrency extends Currency {
  /** What every member may owe. */
  readonly credit: PromisedCredit;
}

/**
 * Whether a text may be meant as one name, like `time credits`. It is then not split at its spaces, because a founding
 * cannot be undone. `hours €` are two names.
 */
const mayBeOneName = (text: string): boolean => /\p{L} +[\p{L}\p{N}]/u.test(text);

/** `1 500` may be meant as one amount. */
const mayBeOneAmount = (text: string): boolean => /^\d{1,3}(?: \d{3})+(?:\.\d+)?$/.test(text);

const readNames = (text: string): readonly Omit<Currency, 'decimals'>[] => {
  const names: Omit<Currency, 'decimals'>[] = [];
  for (const typed of mayBeOneName(text) ? listedByCommas(text) : listed(text)) {
    const currency = currencyOfText(typed);
    if (!currency) {
      const advice = typed === text && mayBeOneName(text) ? `. ${quotesAdvice(text)}` : '';
      throw new Fault(
        'usage',
        `currency: expected letters from A to Z, digits, _ or -, or a sign such as €, got ${asTyped(typed)}${advice}`,
      );
    }
    if (currencyNamed(names, currency.name)) {
      throw new Fault('usage', `currency: ${asTyped(typed)} is named twice`);
    }
    names.push(currency);
  }
  return names;
};

/** Reads `currency hours,€ decimals 2,0 baseline 100 cap 1000`. One value holds for all currencies. */
export const readCurrencies = (words: ReadonlyMap<string, string>): readonly FoundingCurrency[] => {
  const names = readNames(words.get('currency') ?? 'hours');
  const valuesOf = (word: string, byDefault: string): ((index: number) => string) => {
    const text = words.get(word) ?? byDefault;
    const values = names.length === 1 ? listedByCommas(text) : listed(text);
    if (values.length > 1 && mayBeOneAmount(text)) {
      throw new Fault(
        'usage',
        `${word}: if ${asTyped(text)} is one number, type it without spaces. ${quotesAdvice(text)}`,
      );
    }
    if (values.length === 1) return () => values[0]!;
    if (values.length === names.length) return (index) => values[index]!;
    throw new Fault(
      'usage',
      `${word}: expected one value, or one for each currency (${names.map(({ name }) => name).join(', ')}), got ${asTyped(text)}. A fraction begins with a point: 10.5`,
    );
  };
  const digits = valuesOf('decimals', '2');
  const baselines = valuesOf('baseline', String(BASELINE_DEFAULT));
  const caps = valuesOf('cap', String(CAP_DEFAULT));
  return names.map((currency, index) => {
    if (!/^[0-8]$/.test(digits(index))) {
      throw new Fault('usage', `decimals: expected 0 to 8, got ${asTyped(digits(index))}`);
    }
    const decimals = Number(digits(index));
    const credit = creditOf(
      { ...currency, decimals },
      { baseline: baselines(index), cap: caps(index) },
    );
    if (!credit.ok) throw new Fault('usage', credit.reason);
    return { ...currency, decimals, credit: credit.value };
  });
};
