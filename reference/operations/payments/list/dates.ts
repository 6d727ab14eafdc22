/**
 * Finds the dates and times that a spreadsheet may read in a cell of a list of payments. That depends on the
 * spreadsheet's language, so there are often several.
 */

/** A number counts days as spreadsheets do, with the time as its fraction. A text is a day without a year. */
type Moment = number | string;

export interface Dates {
  readonly whole: readonly Moment[];
  /** The same moments without their year, seconds or time. */
  readonly lossy: readonly Moment[];
}

const DAY_SECONDS = 86_400;
/** The day from which spreadsheets count. */
export const DAY_ZERO_MS = Date.UTC(1899, 11, 30);
const LANGUAGES = 'en de de-AT fr es it pt nl sv da nb fi pl cs hu ro tr el ru uk id'.split(' ');
/** Filler words, as in `3rd of May` and `3 de mayo`. */
const FILLERS = ['st', 'nd', 'rd', 'th', 'of', 'de'];

/** The number of each month by its names. Weekdays and fillers have 0. */
const readNames = (): ReadonlyMap<string, number> => {
  const namesOf = (options: Intl.DateTimeFormatOptions, dates: readonly number[]) =>
    LANGUAGES.flatMap((language) => {
      const { format } = new Intl.DateTimeFormat(language, { ...options, timeZone: 'UTC' });
      return dates.flatMap((date, index) => {
        const name = format(date).toLowerCase().replace('.', '');
        return [name, name.slice(0, 3)].map(
          (each) => [each, options.month ? index + 1 : 0] as const,
        );
      });
    });
  const months = Array.from({ length: 12 }, (_, month) => Date.UTC(2000, month));
  const week = Array.from({ length: 7 }, (_, day) => Date.UTC(2000, 0, day));
  return new Map([
    ...FILLERS.map((word) => [word, 0] as const),
    ...(['long', 'short'] as const).flatMap((weekday) => namesOf({ weekday }, week)),
    // Where two languages disagree, the first one wins.
    ...(['long', 'short'] as const).flatMap((month) => namesOf({ month }, months).toReversed()),
    ['sept', 9],
    ['mrz', 3],
  ]);
};

/** The names are read at first use, because that takes a moment. */
let names: ReadonlyMap<string, number> | undefined;

type Field = 'y' | 'm' | 'd';
type Day = { readonly [Name in Field]?: number };

/** The day that some words mean in an order such as `dmy`. The list is empty if they are not valid in that order. */
const dayIn = (words: readonly string[], order: string): readonly Day[] => {
  const day: { [Name in Field]?: number } = {};
  for (const [at, word] of words.entries()) {
    const field = order[at] as Field;
    const value = /^\d/.test(word) ? Number(word) : field === 'm' ? names?.get(word) : undefined;
    const isYear = field === 'y';
    if (value === undefined || (word.length > 2 && !isYear && /^\d/.test(word))) return [];
    if (isYear ? word.length === 3 : value < 1 || value > (field === 'm' ? 12 : 31)) return [];
    day[field] = isYear && word.length < 3 ? value + (value < 30 ? 2000 : 1900) : value;
  }
  return [day];
};

/** Every day that a text in lower case can mean, in any order of its parts. A day may be one that its month lacks. */
export const daysIn = (text: string): readonly Day[] => {
  const all = text.match(/\d+|[\p{L}\p{M}]+/gu) ?? [];
  const numbers = all.filter((word) => /^\d{1,4}$/.test(word)).length;
  if (numbers === 0 || all.length > 6 || /[^\p{L}\p{M}\d ,./-]/u.test(text)) return [];
  if (numbers < all.length) names ??= readNames();
  const words = all.filter((word) => names?.get(word) !== 0);
  if (words.length === 3) {
    const orders = words[0]!.length === 4 && numbers === 3 ? ['ymd'] : ['dmy', 'mdy', 'ymd'];
    return orders.flatMap((order) => dayIn(words, order));
  }
  if (words.length !== 2) return [];
  // Where people write 3.4., the day comes first.
  const orders = /^\d+\. ?\d+\.?$/.test(text) ? ['dm', 'my'] : ['dm', 'md', 'my'];
  const isYearFirst = words[0]!.length === 4 || numbers === 1;
  return [...orders, ...(isYearFirst ? ['ym'] : [])].flatMap((order) => dayIn(words, order));
};

/** Matches a time such as `14:30`, `2:30:15.5 pm` or `2 pm`, alone or after a date. */
const TIME =
  /(?:^|[ t])(\d{1,4})(?=:| ?[ap]\.?m)(?::(\d\d?)?)?(?::(\d\d?))?(?:[.,]\d+)? ?(?:([ap])\.?m\.?|z)?$/;

const momentOf = ({ y, m = 1, d = 1 }: Day, seconds: number): Moment =>
  y === undefined
    ? `${m}-${d} ${seconds}`
    : ((Date.UTC(y, m - 1, d) - DAY_ZERO_MS) / 1_000 + seconds) / DAY_SECONDS;

/** `text` is in lower case. */
export const datesIn = (text: string): Dates => {
  // A cell that has lost its format shows the count of days: 46085.
  if (/^[45]\d{4}$/.test(text)) {
    const date = new Date(DAY_ZERO_MS + Number(text) * DAY_SECONDS * 1_000);
    return { whole: [], lossy: [momentOf({ m: date.getUTCMonth() + 1, d: date.getUTCDate() }, 0)] };
  }
  const [time = '', hour = 0, minute = 0, second = 0, half] = TIME.exec(text) ?? [];
  const hours = half ? (Number(hour) % 12) + (half === 'p' ? 12 : 0) : Number(hour);
  const minutes = hours * 60 + Number(minute);
  const seconds = minutes * 60 + Number(second);
  if (time !== '' && time === text) {
    return { whole: [seconds / DAY_SECONDS], lossy: [(minutes * 60) / DAY_SECONDS] };
  }
  const days = daysIn(text.slice(0, text.length - time.length).replace(/[年月日]/gu, ' '));
  const shortened = (day: Day): readonly Moment[] => {
    const { y: _, ...yearless } = day;
    const forms = day.d === undefined ? [] : [day, yearless];
    return forms.flatMap((form) => [seconds, minutes * 60, 0].map((each) => momentOf(form, each)));
  };
  return { whole: days.map((day) => momentOf(day, seconds)), lossy: days.flatMap(shortened) };
};
