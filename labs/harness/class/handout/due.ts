/** Parses a due date that a teacher has typed. */
import { Fault } from '#contracts/faults.ts';

const TYPED = /^(\d{4}-\d\d-\d\d)(?:[T ](\d\d:\d\d)(?::\d\d)?)?(?: ?(Z|UTC|[+-]\d\d:?\d\d))?$/i;

/**
 * Returns the time in UTC, as ISO 8601: `2027-03-01T23:59:00Z`.
 *
 * A day without a time ends at 23:59, and a time without a zone is in the zone of this computer. Throws Fault `usage`.
 */
export const readDue = (text: string, word = 'due'): string => {
  const [, day = '', time = '23:59', zone = ''] = TYPED.exec(text) ?? [];
  const offset = /^(?:Z|UTC)$/i.test(zone) ? 'Z' : zone.replace(/^(.\d\d)(\d\d)$/, '$1:$2');
  const date = new Date(`${day}T${time}${offset}`);
  // JavaScript accepts 30 February, and turns it into a day in March.
  const isReal = new Date(`${day}T00:00Z`).toJSON()?.startsWith(day) ?? false;
  if (day === '' || !isReal || Number.isNaN(date.getTime())) {
    throw new Fault(
      'usage',
      `${word}: expected a day such as 2027-03-01, or a time such as 2027-03-01T23:59+01:00, got ${text}`,
    );
  }
  return date.toISOString().replace('.000Z', 'Z');
};
