/**
 * Parses a day or a time in a teacher's table (the class list or `decisions.csv`), either as it was typed or as a
 * spreadsheet has rewritten it on saving.
 */
import { asTyped } from '#reference/layers/shared/names/as-typed.ts';
import { DAY_ZERO_MS, daysIn } from '#reference/operations/payments/list/dates.ts';
import { visible } from '#reference/terminal/printable.ts';
import { listed } from '../../context/layout.ts';
import { readDue } from '../handout/due.ts';

const MINUTE_MS = 60_000;
const DAY_MINUTES = 1440;
/** No class used the kit before this year, so `18/03/27` cannot be a day in 2018. */
const FIRST_YEAR = 2026;

/** Matches `23:59`, `23.59.00` or `11:59 pm` after a day. */
const TIME = /(?:,? |(?<=\d)t)(\d\d?)[:.](\d\d)(?:[:.]\d\d)?(?: ?([ap])\.? ?m\.?)?$/;
const KEPT = 'A spreadsheet leaves the form with a T alone';

const twoDigits = (count: number): string => String(count).padStart(2, '0');

/** Whether `readDue` reads this text. */
export const isReadable = (text: string): boolean => {
  try {
    readDue(text);
    return true;
  } catch {
    return false;
  }
};

/** A cell that has lost its format shows a count of days, with the time as its fraction: `46454.9993`. */
const serialMeanings = (text: string): readonly string[] => {
  const days = Number(text.replace(',', '.'));
  // The fraction is rounded, so it can be a little less than the minute that was typed.
  const date = new Date(DAY_ZERO_MS + Math.floor(days * DAY_MINUTES + 0.01) * MINUTE_MS);
  const [day = '', time = ''] = date.toISOString().split('T');
  if (date.getUTCFullYear() < FIRST_YEAR) return [];
  return [Number.isInteger(days) ? day : `${day}T${time.slice(0, 5)}`];
};

/** The days that a text without a time can mean. With dots or the name of a month, spreadsheets write the day first. */
const dayMeanings = (text: string): readonly string[] => {
  const hasWholeYear = /\d{4}/.test(text);
  const isDayFirst = /^\d\d?(?:\.|\W*\p{L})/u.test(text);
  return daysIn(text).flatMap(({ y, m, d }) => {
    if (y === undefined || m === undefined || d === undefined) return [];
    const year = hasWholeYear ? y : 2000 + (y % 100);
    if (!hasWholeYear && year < FIRST_YEAR) return [];
    if (isDayFirst && d !== Number.parseInt(text, 10)) return [];
    return [`${year}-${twoDigits(m)}-${twoDigits(d)}`];
  });
};

/**
 * Returns all possible meanings of a text, each as `2027-03-08` or `2027-03-08T23:59`. The text must be in lower case.
 */
const meaningsOf = (text: string): readonly string[] => {
  if (/^[45]\d{4}(?:[.,]\d+)?$/.test(text)) return serialMeanings(text);
  const [time = '', hour, minute, half] = TIME.exec(text) ?? [];
  const hours = half ? (Number(hour) % 12) + (half === 'p' ? 12 : 0) : Number(hour);
  const ending = time && `T${twoDigits(hours)}:${minute}`;
  const days = dayMeanings(text.slice(0, text.length - time.length));
  return [...new Set(days)].map((day) => day + ending).filter(isReadable);
};

/**
 * The cell in a form that `readDue` reads. A cell that has such a form stays as it is. Throws an Error that says what
 * to type if the cell has no meaning, or several.
 */
export const savedDay = (cell: string): string => {
  if (isReadable(cell)) return cell;
  const meanings = meaningsOf(visible(cell).toLowerCase());
  if (meanings.length === 1) return meanings[0]!;
  if (meanings.length === 0) {
    throw new Error(
      `expected a day such as 2027-03-01, or a time such as 2027-03-01T23:59+01:00, got ${cell}. If a spreadsheet has rewritten it, type it like 2027-03-01T23:59. ${KEPT}`,
    );
  }
  const toType = meanings.map((each) => (each.includes('T') ? each : `${each}T23:59`)).sort();
  throw new Error(
    `${asTyped(cell)} can mean ${listed(toType)}. A spreadsheet has probably rewritten the day on saving. Type the one that you mean. ${KEPT}`,
  );
};
