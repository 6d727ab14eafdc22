/** Shrinking for lab 15 (Raft): lists the smaller schedules that the grader tries in place of a failing one. */
import type { Schedule } from '#labs/harness/raft-world/run.ts';

interface Cut {
  readonly from: number;
  readonly length: number;
}

/** A schedule remembers the cut that made it. */
type Shrunk = Schedule & { readonly cut?: Cut };

/** Lists long cuts first, and cuts of one length from the end, because most steps there come after the failure. */
const cutsOf = (count: number): readonly Cut[] =>
  [16, 4, 2, 1].flatMap((length) =>
    Array.from({ length: Math.floor(count / length) }, (_, place) => ({
      from: count - (place + 1) * length,
      length,
    })),
  );

/**
 * Lists smaller schedules. The grader tries a limited number of them, in order. A schedule for Raft needs many of its
 * steps, so the list continues after the last cut that succeeded, and has the earlier cuts at its end.
 */
export const smaller = (schedule: Shrunk): readonly Shrunk[] => {
  const { steps, goal, cut: last } = schedule;
  const isAhead = ({ from, length }: Cut): boolean =>
    !last || length < last.length || (length === last.length && from < last.from);
  const cuts = cutsOf(steps.length);
  const shorter = [...cuts.filter(isAhead), ...cuts.filter((cut) => !isAhead(cut)).reverse()].map(
    (cut) => ({
      ...schedule,
      steps: steps.toSpliced(cut.from, cut.length),
      cut,
    }),
  );
  if (!goal) return shorter;
  const aimless = { ...schedule, goal: undefined };
  return last ? [...shorter, aimless] : [aimless, { ...schedule, steps: [] }, ...shorter];
};
