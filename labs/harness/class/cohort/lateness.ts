/** When a student handed in, and how late that was. A date that the teacher has given wins over the platform's. */
import type { ClassFile } from '../../context/class-file.ts';
import type { Entrant } from './entrants.ts';
import { moodleTime } from './worksheet.ts';

const MINUTE_MS = 60_000;
const MINUTES_IN = { year: 525_600, day: 1440, hour: 60, min: 1, sec: 1 / 60 };

export interface Lateness {
  /** ISO 8601. Never from Moodle's worksheet, whose times have no zone. */
  readonly handedIn: string | undefined;
  /** 0 if the work was in time, or if nothing shows how late it was. */
  readonly lateMinutes: number;
  /** The teacher's dates decide, so the platform's mark for late work does not count. */
  readonly isOverruled: boolean;
}

/** The minutes in Moodle's `2 hours 5 mins late`; 0 in other languages. */
const minutesIn = (text: string): number =>
  [...(text.endsWith(' late') ? text : '').matchAll(/(\d+) (year|day|hour|min|sec)/g)].reduce(
    (sum, [, count, unit]) => sum + Number(count) * MINUTES_IN[unit as keyof typeof MINUTES_IN],
    0,
  );

const latest = (times: readonly string[]): string | undefined => times.toSorted().at(-1);

/** The end of a student's longest extension in the table of decisions. */
export const extensionOf = ({ decisions = [] }: Entrant): string | undefined =>
  latest(decisions.flatMap(({ due }) => due ?? []));

export const latenessOf = (entrant: Entrant, classFile: ClassFile | undefined): Lateness => {
  const { student, own, taken } = entrant;
  const { worksheet } = student;
  const received =
    student.handedIn ?? latest(own.flatMap(({ delivery }) => delivery.handedIn ?? []));
  const handedIn = received ?? taken.submission.handedIn;
  // Moodle gives a reopened attempt the time at which the teacher reopened it.
  if (worksheet?.state === 'reopened') return { handedIn, lateMinutes: 0, isOverruled: true };

  const ownDue = extensionOf(entrant) ?? student.due;
  const due = ownDue ?? moodleTime(worksheet?.extension) ?? classFile?.due;
  const minutesAfterDue = (time: string | undefined): number =>
    time && due ? (Date.parse(time) - Date.parse(due)) / MINUTE_MS : 0;
  const time = received ?? (own.length > 0 ? moodleTime(worksheet?.submitted) : undefined);
  const isOverruled = Boolean((ownDue ?? student.handedIn) && time && due);
  const reported = ownDue ? 0 : minutesIn(student.late ?? '');
  const minutes = isOverruled ? minutesAfterDue(time) : reported || minutesAfterDue(handedIn);
  return { handedIn, lateMinutes: Math.max(0, Math.ceil(minutes)), isOverruled };
};
