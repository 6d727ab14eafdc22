/**
 * Turns: schedules that begin alike. Somebody who goes back and does something else takes another turn from there,
 * and the first one stays as it was.
 */
export type Turn = readonly string[];

export interface Turns {
  /** At least one. */
  readonly all: readonly Turn[];
  readonly current: number;
}

/** Turns that are kept: the oldest one goes first. */
const TURNS_MAX = 9;

export const begin = (steps: Turn): Turns => ({ all: [steps], current: 0 });

export const turnOf = ({ all, current }: Turns): Turn => all[current]!;

/** The turn that is seen, with other steps. */
export const change = ({ all, current }: Turns, steps: Turn): Turns => ({
  all: all.with(current, steps),
  current,
});

/** Another turn, which is seen from now on. */
export const branch = ({ all, current }: Turns, steps: Turn): Turns => {
  const oldest = current === 0 ? 1 : 0;
  const kept = all.length < TURNS_MAX ? all : all.toSpliced(oldest, 1);
  return { all: [...kept, steps], current: kept.length };
};

/** Whether messages wait for a decision after these steps. */
const isHolding = (steps: Turn): boolean =>
  steps.findLast((step) => ['hold', 'release', 'heal', 'slow'].includes(step)) === 'hold';

/**
 * Does something after the first `from` steps: at the end of the turn, or as the beginning of another one. From then
 * on messages wait, also if they did not before: that belongs to a play, and nobody has to ask for it.
 */
export const act = (turns: Turns, from: number, ...steps: Turn): Turns => {
  const turn = turnOf(turns);
  const before = turn.slice(0, from);
  const next = [...before, ...(isHolding(before) ? [] : ['hold']), ...steps];
  return from >= turn.length ? change(turns, next) : branch(turns, next);
};

/** Leaves out `count` steps from this place on. */
export const leaveOut = (turns: Turns, place: number, count = 1): Turns =>
  change(turns, turnOf(turns).toSpliced(place, count));

export const choose = ({ all }: Turns, current: number): Turns => ({ all, current });

/** The place of the first step in which two turns differ; undefined if they are equal. */
export const firstDifference = (left: Turn, right: Turn): number | undefined => {
  const length = Math.max(left.length, right.length);
  for (let place = 0; place < length; place++) {
    if (left[place] !== right[place]) return place;
  }
  return undefined;
};
