/**
 * Computes the spellings that a spreadsheet may give a memo when it opens a list of payments and saves it again: `007`
 * becomes `7`, and `3/4` becomes `03/04/26`. Nobody can tell whether that has happened, so a shared spelling is only a
 * reason to ask the person.
 */
import { datesIn } from './dates.ts';

/** A spreadsheet may have turned one memo into another if a `whole` key of one is among the keys of the other. */
interface Spellings {
  /** What the memo may mean. `1,250` means 1.25 or 1250. */
  readonly whole: readonly string[];
  /**
   * What may be left if the spreadsheet drops details. `5.4%` and `5.1%` may both become `5%`, but neither becomes the
   * other.
   */
  readonly lossy: readonly string[];
}

/** No number or date is longer. */
const VALUE_LENGTH_MAX = 64;
/** A spreadsheet keeps this many digits of a number. */
const DIGITS_MAX = 15;
/** This many decimals are enough for a time, which a spreadsheet stores as a fraction of a day. */
const DECIMALS_MAX = 7;

/** Normalises what autocorrection changes: case, dashes, quotation marks, and the language of a truth value. */
const folded = (memo: string): string =>
  memo
    .normalize('NFKC')
    .toLowerCase()
    .replace(/\p{Default_Ignorable_Code_Point}|\p{Quotation_Mark}/gu, '')
    .replace(/\p{Dash}+/gu, '-')
    .replaceAll('⁄', '/')
    .replace(/^(?:wahr|vrai|verdadero|vero)$/, 'true')
    .replace(/^(?:falsch|faux|falso)$/, 'false')
    .trim();

/**
 * The forms of a number with a decimal point and with a decimal comma. The groups are the whole part, the fraction and
 * the exponent.
 */
const NUMBER_FORMS = [
  /^(\d*(?:,\d{3})*)(?:\.(\d*))?(e[+-]?\d+)?$/,
  /^(\d*(?:\.\d{3})*)(?:,(\d*))?(e[+-]?\d+)?$/,
];
/** Matches a negative number: `-7`, `7-` or `(7)`. */
const NEGATIVE = /^-(.*)$|^(.*)-$|^\((.*)\)$/;

/** The numbers that a text may mean, with all their digits. */
const numbersIn = (text: string): readonly string[] => {
  const bare = text.replace(/[\s\p{Sc}]|^\+|%$/gu, '');
  const negated = NEGATIVE.exec(bare)?.slice(1).join('');
  return NUMBER_FORMS.flatMap((form) => {
    const [, whole = '', fraction = '', exponent = ''] = form.exec(negated ?? bare) ?? [];
    if (whole + fraction === '') return [];
    const digits = `${whole.replace(/\D/g, '').replace(/^0+/, '') || 0}${fraction && `.${fraction}`}`;
    return [`${negated === undefined ? '' : '-'}${digits}${exponent}`];
  });
};

const valueKey = (value: number | string): string =>
  typeof value === 'string' ? value : `number ${Number(value.toFixed(DECIMALS_MAX))}`;

const ofNumber = (text: string, digits: string): Spellings => {
  const value = Number(digits);
  if (/^\d+$/.test(digits) && digits.length > DIGITS_MAX) {
    const [cut, rounded] = [
      digits.slice(0, DIGITS_MAX).padEnd(digits.length, '0'),
      value.toPrecision(DIGITS_MAX),
    ];
    return { whole: [`number ${digits}`], lossy: [`number ${cut}`, valueKey(Number(rounded))] };
  }
  const scale = text.endsWith('%') ? 100 : 1;
  // A number may be shown with two decimals. A percentage or a price may also be shown with none.
  const steps = /[%\p{Sc}]/u.test(text) ? [1, 100] : [100];
  const rounded = steps.map(
    (step) => Math.round(Number((value * step).toFixed(DECIMALS_MAX))) / step,
  );
  return { whole: [valueKey(value / scale)], lossy: rounded.map((each) => valueKey(each / scale)) };
};

/** `1 2/4` is saved as `1 1/2`, and `2 5/17` with a denominator of one digit. */
const ofFraction = (text: string): Spellings => {
  const [, whole, numerator, denominator] = /^(?:(\d+) )?(\d+)\/(\d+)$/.exec(text) ?? [];
  if (numerator === undefined) return { whole: [], lossy: [] };
  const value = Number(whole ?? 0) + Number(numerator) / Number(denominator);
  if (whole === undefined) return { whole: [], lossy: [valueKey(value)] };
  const near = [2, 3, 4, 5, 6, 7, 8, 9].map((parts) => Math.round(value * parts) / parts);
  const [nearest] = near.toSorted((one, other) => Math.abs(one - value) - Math.abs(other - value));
  return { whole: [valueKey(value)], lossy: [valueKey(nearest!)] };
};

const ofValue = (text: string): readonly Spellings[] => {
  if (text.length > VALUE_LENGTH_MAX) return [];
  const dates = datesIn(text);
  return [
    ...numbersIn(text).map((digits) => ofNumber(text, digits)),
    ofFraction(text),
    { whole: dates.whole.map(valueKey), lossy: dates.lossy.map(valueKey) },
  ];
};

/** A formula is saved as its result, which may be any text. `- eggs` is a formula too, and its result is an error such as `#NAME?`. */
const ofFormula = (text: string): Spellings => ({
  whole: [
    ...(text.startsWith('=') ? ['formula'] : []),
    ...(/^#[\p{L}¿¡/0]+[?!]$|^err:\d+$/u.test(text) ? ['error'] : []),
  ],
  lossy: ['formula', ...(/^[=+@-]/.test(text) ? ['error'] : [])],
});

/** Matches what a wrong encoding makes of a letter such as `ö`: `?`, `�`, `Ã¶` or `√∂`. */
const MISREAD = /[?\uFFFD√]|[Â-ô][\u00A0-¿\u0152-\u2122]/u;

const ofEncoding = (memo: string): Spellings => {
  const ascii = memo.replace(/[^!-~ ]/gu, '?').replace(/\?[? ]*/g, '?');
  const keys = ascii.includes('?') ? [`ascii ${ascii}`] : [];
  return MISREAD.test(memo) ? { whole: keys, lossy: [] } : { whole: [], lossy: keys };
};

/** The spellings of a memo. The caller must have removed invisible characters from `memo`. */
const spellingsOf = (memo: string): Spellings => {
  const text = folded(memo);
  const all = [...ofValue(text), ofFormula(text), ofEncoding(memo)];
  return {
    whole: [...new Set([`text ${text}`, ...all.flatMap(({ whole }) => whole)])],
    lossy: [...new Set(all.flatMap(({ lossy }) => lossy))],
  };
};

const SEPARATORS = [' ', '.', '/', '-'];
/** Matches a date whose order is unknown, such as `05/09/27`. The groups are its first number and its separator. */
const UNORDERED_DATE = /^\D*(\d\d?)([ ./-]) ?(?:\d\d?|\p{L}+)[ ./-]+\d+$/u;

const keysIn = (
  forms: readonly string[],
  whole: readonly string[],
  lossy: readonly string[],
): readonly string[] =>
  forms.flatMap((form) => [
    ...whole.map((key) => `${form} whole ${key}`),
    ...lossy.map((key) => `${form} lossy ${key}`),
  ]);

/**
 * The keys under which a payment with this memo is indexed. Without `mayBeReordered`, a date matches one with the same
 * separator only if both begin with the same number. The caller must have removed invisible characters from `memo`.
 */
export const paymentKeys = (memo: string, mayBeReordered: boolean): readonly string[] => {
  const { whole, lossy } = spellingsOf(memo);
  const [, first, separator] = (mayBeReordered ? null : UNORDERED_DATE.exec(memo)) ?? [];
  return keysIn(separator ? [separator, `${Number(first)}${separator}`] : ['any'], whole, lossy);
};

/** The keys with which a line searches among `paymentKeys`. Two lossy spellings do not match each other. */
export const lineKeys = (memo: string): readonly string[] => {
  const { whole, lossy } = spellingsOf(memo);
  const [, first, separator] = UNORDERED_DATE.exec(memo) ?? [];
  const forms = SEPARATORS.map((each) => (each === separator ? `${Number(first)}${each}` : each));
  return keysIn(['any', ...forms], [...whole, ...lossy], whole);
};
