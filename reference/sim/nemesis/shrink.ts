/**
 * Shrinks the plan of a failing simulation: leaves actions out to find a smaller plan that still fails.
 *
 * This is delta debugging (Zeller and Hildebrandt, IEEE TSE 2002), with complements only. It leaves out halves, then
 * quarters, down to single actions, and drops what the failure does not need. A run is a function of seed and plan, so
 * a plan that failed once always fails. The result is small, but may not be the smallest.
 */

export interface Shrunk {
  /** The sorted numbers of the actions that could not be left out. The first action has the number 1. */
  readonly numbers: readonly number[];
  readonly runs: number;
}

/** Shrinks a plan of `count` actions. `fails` runs the actions with the given numbers, at most `runsMax` times. */
export const shrink = async (
  count: number,
  fails: (numbers: ReadonlySet<number>) => Promise<boolean>,
  runsMax: number,
): Promise<Shrunk> => {
  let needed = Array.from({ length: count }, (_, index) => index + 1);
  let runs = 0;
  let chunk = Math.ceil(needed.length / 2);
  while (chunk >= 1 && needed.length > 0) {
    let wasSmaller = false;
    for (let from = 0; from < needed.length && runs < runsMax;) {
      const rest = [...needed.slice(0, from), ...needed.slice(from + chunk)];
      runs += 1;
      if (await fails(new Set(rest))) {
        needed = rest;
        wasSmaller = true;
      } else from += chunk;
    }
    if (runs >= runsMax || (chunk === 1 && !wasSmaller)) break;
    chunk = chunk === 1 ? 1 : Math.ceil(chunk / 2);
  }
  return { numbers: needed, runs };
};
