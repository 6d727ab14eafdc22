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

/**
 * Adds the offset of a zone to a time in ISO 8601, unless the time has one.
 *
 * @param timeZone A name such as `Europe/Berlin`, or an offset such as `+01:00`.
 */
export const inZone = (time: string, timeZone: string): string =>
  offsetOf(time)
    ? time
    : Temporal.PlainDateTime.from(time)
        .toZonedDateTime(timeZone)
        .toString({ timeZoneName: 'never' })
        .replace('+00:00', 'Z');
