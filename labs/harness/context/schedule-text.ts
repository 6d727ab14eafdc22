/**
 * The types of a class's schedule (due dates, weights and the penalty for late work), and its wording. The workbench
 * (the labs in a browser) shows it too, so this file uses nothing from Node.js.
 */

/** The share of its earned points that a late lab loses. */
export interface Penalty {
  /** The penalty for each 24 hours, or part of them. */
  readonly percentPerDay: number;
  /** The largest total penalty. The default is 100. */
  readonly percentMax?: number;
}

/** A lab that counts for the mark. */
export interface ScheduledLab {
  /** The lab's number. */
  readonly lab: string;
  /** The due time, in ISO 8601. */
  readonly due?: string;
  readonly weight: number;
}

/** `Mon, 1 Mar 2027, 23:59 CET`, by default in the time zone of this computer. */
export const timeText = (time: string, timeZone?: string): string =>
  new Intl.DateTimeFormat('en-GB', {
    weekday: 'short',
    day: 'numeric',
    month: 'short',
    year: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    timeZoneName: 'short',
    timeZone,
  }).format(new Date(time));

/** `lab 02 and 07, weight 2, due Mon, 1 Mar 2027, 23:59 CET`. Labs with equal dates and weights share a text. */
export const scheduleTexts = (schedule: readonly ScheduledLab[], timeZone?: string): string[] => {
  const isWeighted = schedule.some(({ weight }) => weight !== 1);
  const termsOf = ({ due, weight }: ScheduledLab): string =>
    (isWeighted ? `, weight ${weight}` : '') + (due ? `, due ${timeText(due, timeZone)}` : '');
  return [...new Set(schedule.map(termsOf))].map((terms) => {
    const labs = schedule.filter((each) => termsOf(each) === terms).map(({ lab }) => lab);
    return `lab ${new Intl.ListFormat('en-GB').format(labs)}${terms}`;
  });
};

/** The rule for late work, as a student reads it. */
export const penaltyText = ({ percentPerDay, percentMax = 100 }: Penalty): string => {
  const limit = percentMax < 100 ? `, and at most ${percentMax}%` : '';
  return `A lab that is handed in or changed after its date loses ${percentPerDay}% of its points for each started day${limit}.`;
};
