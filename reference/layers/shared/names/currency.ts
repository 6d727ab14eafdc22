/**
 * Currencies as people write them: `hours`, €, Stück.
 *
 * Topics, JSON and files name a currency by a code of the letters A to Z, digits, _ and -. People may write it
 * otherwise, and then both spellings find it.
 */
import { CURRENCY_PATTERN } from '#contracts/identifiers.ts';
import { foldedName, nameFault, normalName, plainName } from './names.ts';

/** Letters of what people see. */
export const CURRENCY_LENGTH_MAX = 32;

export interface Spelled {
  readonly name: string;
  readonly shown?: string;
}

/** Signs that stand for one currency, or mostly for one. */
const SIGNS: ReadonlyMap<string, string> = new Map(
  Object.entries({
    '€': 'eur', '£': 'gbp', $: 'usd', '¥': 'jpy', '₹': 'inr', '₩': 'krw', '₽': 'rub', '₺': 'try', '₴': 'uah', '₪': 'ils',
    '₦': 'ngn', '₱': 'php', '₫': 'vnd', '฿': 'thb', '₵': 'ghs', '₡': 'crc', '₲': 'pyg', '₸': 'kzt', '₾': 'gel', '₮': 'mnt',
    '₭': 'lak', '₼': 'azn', '֏': 'amd', '៛': 'khr', '৳': 'bdt', '₿': 'btc', 元: 'cny', 円: 'jpy',
  }),
); // prettier-ignore

/**
 * The code of a currency, and how people write it if that is something else: `{ name: 'eur', shown: '€' }`. Undefined
 * for several words, and for a word without letters from A to Z.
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

/** The currency with one of these folded spellings, unless several have one. */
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

/** The currency that a text names, in any case, by its code or as people write it. */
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
 * The currency that a person means: the named one, or else the only one with this singular. It is not for documents or
 * for the name of a new currency, where `hour` and `hours` are two currencies.
 */
export const currencyMeant = <Named extends Spelled>(
  currencies: readonly Named[],
  text: string,
): Named | undefined => {
  const word = foldedName(text);
  return currencyNamed(currencies, text) ?? onlyOneOf(currencies, [word, ...pluralsOf(word)]);
};
