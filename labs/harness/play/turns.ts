/**
 * The turns of the `play` page. A turn is one list of steps that the learner has tried. If the learner goes back and
 * does something else, a new turn branches off at that step, and the first one stays as it was.
 */
export type Turn = readonly string[];

export interface Turns {
  /** The turns. There is at least one. */
  readonly all: readonly Turn[];
  readonly current: number;
}

/** The most turns that are kept. To make room, the oldest turn other than the current one is dropped. */
const TURNS_MAX = 9;

/** Whether the input of a check is a schedule. In other inputs, the check itself plays the peers. */
export const hasSteps = (input: unknown): boolean => 'steps' in new Object(input);

export const begin = (steps: Turn): Turns => ({ all: [steps], current: 0 });

export const turnOf = ({ all, current }: Turns): Turn => all[current]!;

/** Replaces the steps of the current turn. */
export const change = ({ all, current }: Turns, steps: Turn): Turns => ({
  all: all.with(current, steps),
  current,
});

/** Adds a turn, and makes it the current one. */
export const branch = ({ all, current }: Turns, steps: Turn): Turns => {
  const oldest = current === 0 ? 1 : 0;
  const kept = all.length < TURNS_MAX ? all : all.toSpliced(oldest, 1);
  return { all: [...kept, steps], current: kept.length };
};

/** Whether messages wait for a decision after these steps. */
const isHolding = (steps: Turn): boolean =>
  steps.findLast((step) => ['hold', 'release', 'heal', 'slow'].includes(step)) === 'hold';

/** Does something after the first `from` steps: at the end of the turn, or as the beginning of another one. */
export const extend = (turns: Turns, from: number, ...steps: Turn): Turns => {
  const turn = turnOf(turns);
  const next = [...turn.slice(0, from), ...steps];
  return from >= turn.length ? change(turns, next) : branch(turns, next);
};

/**
 * Works like `extend`, but first adds `hold` if messages do not wait already. On the page, the learner need not ask for
 * that.
 */
export const act = (turns: Turns, from: number, ...steps: Turn): Turns =>
  extend(turns, from, ...(isHolding(turnOf(turns).slice(0, from)) ? [] : ['hold']), ...steps);

/** Removes `count` steps, beginning at the index `place`. */
export const leaveOut = (turns: Turns, place: number, count = 1): Turns =>
  change(turns, turnOf(turns).toSpliced(place, count));

export const choose = ({ all }: Turns, current: number): Turns => ({ all, current });

/** The index of the first step in which two turns differ; undefined if they are equal. */
export const firstDifference = (left: Turn, right: Turn): number | undefined => {
  const length = Math.max(left.length, right.length);
  for (let place = 0; place < length; place++) {
    if (left[place] !== right[place]) return place;
  }
  return undefined;
};
