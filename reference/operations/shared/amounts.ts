/**
 * Converts amounts between the text that people use and the ledger's minor units: `10.5` hours at two decimals are
 * 1050.
 */
import { AMOUNT_MAX, type Credit } from '#contracts/ledger.ts';
import { accepted, refused, type Outcome } from '#contracts/outcome.ts';
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';

/** Matches amounts as people write them: `10,5`, `1.000,50` and `1,000.50`. */
const WRITTEN = [/^(\d+|\d{1,3}(?:[.'’\s]\d{3})+),(\d+)$/u, /^(\d{1,3}(?:[,'’\s]\d{3})+)\.(\d+)$/u];

/** PowerShell reads `1,05` as two numbers, and passes on `1,5`. The playground has no `process`. */
const mayLackZeros = (text: string): boolean =>
  typeof process !== 'undefined' && process.platform === 'win32' && text.includes(',');

/** Advice on how to type an amount that has a comma or thousands separators. `1,000` may mean 1 or 1000. */
const adviceFor = (text: string, decimals: number): string => {
  const [, whole, fraction] = WRITTEN.map((form) => form.exec(text)).find(Boolean) ?? [];
  const isClear = whole !== undefined && fraction!.length <= decimals && fraction!.length !== 3;
  if (isClear && !mayLackZeros(text)) {
    return `: type ${whole.replace(/\D/gu, '')}.${fraction}`;
  }
  return /^\d[\d.,'’\s]*\d$/u.test(text)
    ? '. Type thousands without a sign, and a point before the fraction'
    : '';
};

/** Reads what a person typed. Refuses signs, exponents, more digits than the currency has, zero and more than an i64. */
export const parseAmount = (
  text: string,
  decimals: number,
): Outcome<bigint, 'amount_malformed'> => {
  const match = /^(\d{1,20})(?:\.(\d+))?$/.exec(text);
  const fraction = match?.[2] ?? '';
  if (!match || fraction.length > decimals) {
    const example = decimals > 0 ? `10 or 10.${'5'.padEnd(decimals, '0')}` : '10';
    const digits = match ? `, with at most ${decimals} digits after the point` : '';
    return refused(
      'amount_malformed',
      `expected an amount such as ${example}${digits}, got ${asTyped(text)}${adviceFor(text, decimals)}`,
    );
  }
  const units = BigInt(match[1] + fraction.padEnd(decimals, '0'));
  if (units === 0n) return refused('amount_malformed', 'expected more than 0');
  if (units > AMOUNT_MAX) return refused('amount_malformed', `${text} is above the largest amount`);
  return accepted(units);
};

/** Formats minor units: 1050 at two decimals is `10.50`, or `+10.50` with `sign`. */
export const formatAmount = (units: bigint, decimals: number, sign = false): string => {
  const digits = (units < 0n ? -units : units).toString().padStart(decimals + 1, '0');
  const whole = digits.slice(0, digits.length - decimals);
  const fraction = decimals > 0 ? `.${digits.slice(-decimals)}` : '';
  const mark = units < 0n ? '-' : sign && units > 0n ? '+' : '';
  return `${mark}${whole}${fraction}`;
};

/**
 * The credit limit that people see: how far below zero the `shown` balance may fall. A ruling moves that balance, but
 * not the amount that the account may sign for, so the limit is computed from both.
 */
export const limitOf = ({ balance, limit }: Credit, shown: bigint): bigint => {
  const mayOwe = balance + limit - shown;
  return mayOwe > 0n ? mayOwe : 0n;
};
