/** Parses a due date that a teacher has typed, and places a time without a zone in the zone of a class. */
import { Fault } from '#contracts/faults.ts';

const TYPED = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(?::\d\d)?)?(?: ?(Z|UTC|[+-]\d\d:?\d\d))?$/i;

/**
 * Returns the time as ISO 8601, with an offset only if one was typed: `2027-03-01T23:59:00`. A day without a time ends
 * at 23:59. Throws Fault `usage`.
 */
export const readDue = (text: string, word = 'due'): string => {
  const [, day = '', time = '23:59', zone = ''] = TYPED.exec(text) ?? [];
  const offset = /^(?:Z|UTC)$/i.test(zone) ? 'Z' : zone.replace(/^(.\d\d)(\d\d)$/, '$1:$2');
  const date = new Date(`${day}T${time}Z`);
  // JavaScript accepts 30 February, and turns it into a day in March.
  const isReal = new Date(`${day}T00:00Z`).toJSON()?.startsWith(day) ?? false;
  if (day === '' || !isReal || Number.isNaN(Date.parse(`${day}T${time}${offset}`))) {
    throw new Fault(
      'usage',
      `${word}: expected a day such as 2027-03-01, or a time such as 2027-03-01T23:59+01:00, got ${text}`,
    );
  }
  return date.toISOString().replace('.000Z', offset);
};

/** The offset at the end of a time in ISO 8601, such as `+01:00` or `Z`; undefined if the time has no zone. */
export const offsetOf = (time: string): string | undefined =>
  /(?:Z|[+-]\d\d:\d\d)$/.exec(time)?.[0];

const DAY_MS = 86_400_000;
/** Making a format is slow, so each zone has one. */
const formats = new Map<string | undefined, Intl.DateTimeFormat>();

/**
 * The offset of a zone at a moment, such as `+01:00` or `Z`. Temporal would give it too, but some builds of Node.js 26
 * lack Temporal.
 */
export const offsetIn = (timeZone: string | undefined, timeMs: number): string => {
  const format = formats.getOrInsertComputed(
    timeZone,
    () => new Intl.DateTimeFormat('en', { timeZone, timeZoneName: 'longOffset' }),
  );
  return offsetOf(format.format(timeMs))?.replace('+00:00', 'Z') ?? 'Z';
};

/**
 * Adds the offset of a zone to a time in ISO 8601, unless the time has one. A time that a change of the clocks skips or
 * repeats gets the offset from before the change.
 *
 * @param timeZone A name such as `Europe/Berlin`, an offset such as `+01:00`, or undefined for this computer's.
 */
export const inZone = (time: string, timeZone: string | undefined): string => {
  if (offsetOf(time)) return time;
  const nearby = [-DAY_MS, DAY_MS].map((ms) => offsetIn(timeZone, Date.parse(`${time}Z`) + ms));
  const fitting = nearby.find((offset) => offsetIn(timeZone, Date.parse(time + offset)) === offset);
  return time + (fitting ?? nearby[0]!);
};
