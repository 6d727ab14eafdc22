/** Parses the period that a person types after a command: `from 2026-12-01 to 2026-12-31`. Days are in UTC. */
import { Fault } from '#contracts/faults.ts';
import type { ParsedArgs, OptionSpec } from '#reference/terminal/words.ts';

export const periodWords: OptionSpec = {
  from: { value: 'DAY', summary: 'the first day, such as 2026-12-01 (UTC)' },
  to: { value: 'DAY', summary: 'the last day, which is included' },
};

const DAY_MS = 86_400_000;

/** The first moment of a day, in milliseconds since 1970. Throws Fault `usage`. */
const dayAfter = (word: string, text: string): number => {
  if (!/^\d{4}-\d\d-\d\d$/.test(text)) {
    throw new Fault(
      'usage',
      `${word}: expected a day such as 2026-12-31 (year-month-day), got "${text}"`,
    );
  }
  const start = Date.parse(`${text}T00:00:00Z`);
  if (Number.isNaN(start) || !new Date(start).toISOString().startsWith(text)) {
    throw new Fault('usage', `${word}: there is no day ${text}`);
  }
  return start;
};

/**
 * The period that was typed. `from` is its first moment, and `until` the first moment after it. Throws Fault `usage`.
 */
export const periodOf = ({
  values,
}: Pick<ParsedArgs, 'values'>): { readonly from?: number; readonly until?: number } => {
  const [from, to] = ['from', 'to'].map((word) => {
    const text = values.get(word);
    return text === undefined ? undefined : dayAfter(word, text);
  });
  if (from !== undefined && to !== undefined && to < from) {
    throw new Fault(
      'usage',
      `"to" is a day before "from": ${values.get('to')} is earlier than ${values.get('from')}`,
    );
  }
  return {
    ...(from === undefined ? {} : { from }),
    ...(to === undefined ? {} : { until: to + DAY_MS }),
  };
};

/** The period as text, as far as it was typed: ` from 2026-12-01 to 2026-12-31`. */
export const periodText = ({ values }: ParsedArgs): string =>
  ['from', 'to'].map((word) => (values.has(word) ? ` ${word} ${values.get(word)}` : '')).join('');
