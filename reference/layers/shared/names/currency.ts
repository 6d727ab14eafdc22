/**
 * Finds a currency from the way in which people write it: `hours`, €, Stück.
 *
 * Topics, JSON and files name a currency by a code of the letters A to Z, digits, _ and -. People may use another
 * spelling, and then both spellings find the currency.
 */
import { CURRENCY_PATTERN } from '#contracts/identifiers.ts';
import { foldedName, nameFault, normalName, plainName } from './names.ts';

/** The maximum length of a currency's displayed spelling (`shown`). */
export const CURRENCY_LENGTH_MAX = 32;

export interface Spelled {
  readonly name: string;
  readonly shown?: string;
}

/** The code for each sign that stands for one currency, or mostly for one. */
const SIGNS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '€': 'eur', '£': 'gbp', $: 'usd', '¥': 'jpy', '₹': 'inr', '₩': 'krw', '₽': 'rub', '₺': 'try', '₴': 'uah', '₪': 'ils',
    '₦': 'ngn', '₱': 'php', '₫': 'vnd', '฿': 'thb', '₵': 'ghs', '₡': 'crc', '₲': 'pyg', '₸': 'kzt', '₾': 'gel', '₮': 'mnt',
    '₭': 'lak', '₼': 'azn', '֏': 'amd', '៛': 'khr', '৳': 'bdt', '₿': 'btc', 元: 'cny', 円: 'jpy',
  }),
); // prettier-ignore

/**
 * Returns the code for a currency's text, and the text as `shown` if it differs: `{ name: 'eur', shown: '€' }`. Returns
 * undefined for several words, for an invalid or too long name, and for a word without Latin letters.
 */
export const currencyOfText = (text: string): Spelled | undefined => {
  const shown = normalName(text);
  if (CURRENCY_PATTERN.test(shown)) return { name: shown };
  const sign = SIGNS.get(shown.normalize('NFKC'));
  if (sign !== undefined) return { name: sign, shown: shown.normalize('NFKC') };
  const isWord = !shown.includes(' ') && nameFault(shown) === undefined;
  if (!isWord || shown.length > CURRENCY_LENGTH_MAX) return undefined;
  const name = plainName(shown)?.toLowerCase();
  return name === undefined ? undefined : { name, shown };
};

/** The currency that has one of these case-folded spellings, or undefined unless exactly one currency does. */
const onlyOneOf = <Named extends Spelled>(
  currencies: readonly Named[],
  typed: readonly string[],
): Named | undefined => {
  const found = currencies.filter(({ name, shown = name }) =>
    [name, shown].some((each) => typed.includes(foldedName(each))),
  );
  // A founding document may have both `hours` and `Hours`.
  return found.length === 1 ? found[0] : undefined;
};

/** The currency that a text names, by its code or by its displayed spelling, in upper or lower case. */
export const currencyNamed = <Named extends Spelled>(
  currencies: readonly Named[],
  text: string,
): Named | undefined => {
  const exact = currencies.find(({ name }) => name === text);
  if (exact) return exact;
  const typed = [text, currencyOfText(text)?.name ?? text].map(foldedName);
  return onlyOneOf(currencies, typed);
};

/** The regular English plurals that a word in lower case may have: hours, boxes, pennies. */
const pluralsOf = (word: string): readonly string[] => [
  word.replace(/(?<=.)$/, 's'),
  word.replace(/(?<=[osxz]|[cs]h)$/, 'es'),
  word.replace(/y$/, 'ies'),
];

/**
 * The currency that a person means: the one that the text names, or else the only one whose name is the text's plural.
 * The caller must not use it for documents or for the name of a new currency, where `hour` and `hours` are two
 * currencies.
 */
export const currencyMeant = <Named extends Spelled>(
  currencies: readonly Named[],
  text: string,
): Named | undefined => {
  const word = foldedName(text);
  return currencyNamed(currencies, text) ?? onlyOneOf(currencies, [word, ...pluralsOf(word)]);
};
